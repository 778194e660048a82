---
security_fixes:
  - >-
    status, drill_summary, exercise, training, availability_report and the operations' metrics - verify the signature of evidence. Without
    a trusted signature, evidence is ``unknown``, with the reason and without figures. Trusted keys are those in
    ``resilience_evidence_allowed_signers``, or else the public half of ``resilience_evidence_key``.
  - >-
    evidence - the signature also covers files named ``SHA256SUMS`` or ``SHA256SUMS.sig`` in subfolders. Links and device files make the
    verification fail.
