---
bugfixes:
  - >-
    ndb_mgmd - when its VM shuts down, a management server waits for the data nodes that stop with it. Since 0.3.0 the script
    that waits had crashed, so stopping all VMs at once could lose the last commits. Run ``site.yml`` before the next stop; it
    replaces the script and restarts nothing. Shutting down that VM alone now takes 30 seconds longer.
