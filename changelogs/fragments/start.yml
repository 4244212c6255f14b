---
bugfixes:
  - Starting several instances right after a change of instance type no longer fails with an empty "Unable to start instances".
