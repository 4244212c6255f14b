---
bugfixes:
  - >-
    ``status.yml`` no longer calls NDB healthy when it is out of ``DataMemory`` or API slots, and warns from 80 %. It and
    ``verify.yml`` name the setting to change.
  - >-
    NDB's management server can write its cluster log, which the validation of ``config.ini`` had created for root.
    ``site.yml`` restarts the management servers once to repair that.
