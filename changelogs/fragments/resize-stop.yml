---
minor_changes:
  - If an NDB data node cannot start with new parameters, the run reports its error and restores the previous parameters.
  - ndb_config - the option ``resize_to_mib`` checks the configuration against an instance type.
  - ndb_start_wait - with the option ``unit``, the wait ends when the data node keeps exiting.
  - deployment_sizing - the option ``pending`` names settings that keep their recorded value.
bugfixes:
  - A ``DataMemory`` that is too small for the data is rejected, also if it is computed from an instance type. Lowering it needs a
    started data node, or ``ndb_mgmd_confirm_restart=system``.
  - A new instance type of data nodes is checked against their running configuration, and for stopped ones against the saved copy.
  - A rejected instance type or volume setting is no longer remembered. Neither is an unconfirmed instance type, so pass it
    again with ``confirm_resize``.
  - A volume that EC2 cannot modify yet no longer blocks ``site.yml`` and ``start.yml``. They do everything else, and then
    fail with the time to retry.
  - "``stop.yml`` stops instances whose ``Component`` tag was edited or removed, and fails if an instance still runs."
