---
minor_changes:
  - Tasks that use a filter of the collection need less CPU time on the control node.
  - lab - with ``lab_compile_once``, the hosts keep the compiled code of Ansible's modules, so that tests end sooner.
