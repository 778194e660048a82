---
# Contradictions for the figure contradictions_found. Their author has read docs/continuity.md, but not the checks or their tests.
#
# - name: what is wrong, in a sentence
#   check: a check of docs/continuity.md
#   plan: example                  # docs/continuity.example.yml (the default), or a file of plans/ without .yml
#   edits:                         # optional; each old text is exactly once in the plan
#     - {old: "a text", new: "another text"}
#   facts:                         # optional; merged into facts.yml. Lists are replaced, and null removes an entry of evidence
#     evidence: {host: {days_ago: 11}}
#   line: "another text"           # exactly once in the edited plan; it begins in the line that a finding must name. Or a line number
#
# Put each text in quotes, also dates.
# A case is found if this check names this line, as its own line or with "see line", and the verdict is not passed.
[]
