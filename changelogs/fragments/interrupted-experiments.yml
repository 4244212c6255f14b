---
minor_changes:
  - >-
    ``experiment.yml --tags abandon`` removes the VMs, files, programs and settings of an interrupted experiment, and keeps
    its results.
  - >-
    ``experiment.yml`` starts faster, sets up only the system that it measures next, and skips the first scaling if it adds no
    VM.
  - The callback ``changes`` names a play only if it prints something, or has run for five seconds.
bugfixes:
  - >-
    An interrupted experiment left the metadata caches on, which return stale data, until a complete ``site.yml``. Ctrl-C, a
    closed terminal or an error now turns them off; after a kill, the next playbook that changes the deployment does.
    ``status.yml`` names such a cache, and ``verify.yml`` fails.
  - >-
    ``verify.yml`` fails if λFS's NameNodes still cache metadata although ``lambdafs_namenode_cache`` is off, as after
    ``scale.yml``. If you have that setting on, the next ``site.yml`` restarts the NameNodes once.
  - >-
    The message about an unfinished experiment names only VMs that it has added, another experiment no longer claims to continue
    it, and the command that ``benchmark.yml`` prints no longer has that benchmark's variables.
