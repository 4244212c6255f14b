---
security_fixes:
  - >-
    Up to 0.8.0, task results had secrets from settings such as ``zookeeper_extra_settings``, ``driver_vm_environment``,
    ``eks_openwhisk_values``, Java options and URLs, also from Ansible Vault. AWX stored them at any verbosity, and ``-v``
    printed them. A benchmark's ``manifest.json``, an experiment's files, exported software and the hosts' journals could have
    them too. **Check the manifests and results that you have published, AWX's stored jobs and any output that you have kept,
    and rotate the secrets that you find.** Now no task returns a secret, and results are redacted by value;
    ``docs/security.md`` lists the exceptions.
  - >-
    Own machines - the login's primary group could read the NDB password in ``ndb-config.properties``. ``site.yml`` restricts
    the file to the login and root. If that group has other members, rotate the password with ``renew.yml``.
