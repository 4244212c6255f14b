---
minor_changes:
  - >-
    ``scripts/draw.py RESULTS --publish DIR`` writes a copy of an experiment's results that has only what is known to be
    harmless, and draws the report from that copy. ``omitted.txt`` names each omission. It works for the results of every
    release.
  - >-
    ``repeat/settings.yml`` has the tuning that was in effect, including its defaults, so a later default does not change a
    repeat.
breaking_changes:
  - >-
    An experiment's file is rejected if ``workload_extra``, the axis or a variant's ``properties`` have a secret, because the
    results stored it. Move it to ``driver_vm_properties`` or ``file_system_namenode_properties``.
security_fixes:
  - >-
    Results stored the values of ``ssl.keystore.pass`` and of Hadoop's other sensitive keys, and ``repeat/settings.yml`` had
    paths and names of users. Change such a secret if you have shared results, and share copies from ``draw.py --publish``
    instead. A build that has such a property gets a new ID, so its runs are measured again.
bugfixes:
  - >-
    ``repeat/settings.yml`` no longer omits numbers of 12 digits such as ``-XX:MaxDirectMemorySize=107374182400``.
