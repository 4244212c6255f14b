---
bugfixes:
  - >-
    Own machines - a run with another ``ansible_user`` no longer takes ``hdfs`` and the drivers' SSH key away from the first
    login. It is rejected, unless ``site.yml`` gets ``-e confirm_new_login=LOGIN``.
  - >-
    site.yml - a jar that a teardown has kept is no longer adopted. A file in an installation directory that differs from the
    archive fails the run by name, and ZooKeeper and NDB no longer count as installed because one of their files exists. On
    your own machines, your own ``BasicTest.jar`` or ``kubectl`` fails the run too, instead of being overwritten.
  - Own machines - the error for sudo's ``requiretty`` names that rule, and the remedy without pipelining.
security_fixes:
  - >-
    Own machines - the login's primary group could read the NDB password in ``ndb-config.properties``. ``site.yml`` restricts
    the file to the login and root. If that group has other members, rotate the password with ``renew.yml``.
