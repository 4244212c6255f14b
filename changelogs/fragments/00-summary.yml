---
release_summary: >-
  This release keeps secrets out of task results and benchmark manifests. If you use Ansible Vault, AWX or URLs with a
  login, read the security fixes, and rotate what has leaked. An outage of OpenWhisk no longer lets λFS report a lost
  write as done, a spare can replace a dead host, and experiments continue through a night. The first ``site.yml``
  restarts nginx and the NameNodes once. The release is tested against an emulated AWS and on containers, and has not
  run on real AWS.
