---
inputs:
  _status_vm_check: the result of _vm_check on each VM
results:
  _status_report: the full report; defined after main.yml
