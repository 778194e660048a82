---
minor_changes:
  - lab - ``lab_monitoring`` can be added to a lab that exists, because all labs of a release have the same image.
