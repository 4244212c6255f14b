---
security_fixes:
  - Up to 0.8.0, task results had secrets from settings such as ``zookeeper_extra_settings``, ``driver_vm_environment``,
    ``eks_openwhisk_values``, Java options and URLs, also from Ansible Vault. AWX stored them at any verbosity, and ``-v`` printed
    them. A benchmark's ``manifest.json``, an experiment's files, exported software and the hosts' journals could have them too.
    **Check the manifests and results that you have published, AWX's stored jobs and any output that you have kept, and rotate
    the secrets that you find.** Now no task returns a secret, and results are redacted by value; ``docs/security.md`` lists the
    exceptions.
minor_changes:
  - experiment - a secret in Java options or Hadoop's properties no longer identifies a run. If you have one from Ansible Vault
    there, or a URL with a login in a property, the next run of an experiment starts a new series, and keeps the earlier tables.
