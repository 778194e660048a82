---
bugfixes:
  - configure - if a task with a loop fails, the error gives the reason instead of "One or more items failed".
