---
results:
  _status_report: the full report; defined after main.yml
