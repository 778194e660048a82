minor_changes:
  - docs - ``docs/proof.md`` says what was tested and measured on exactly this version, and what was not. ``make proof`` repeats it.
