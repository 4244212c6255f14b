---
bugfixes:
  - >-
    A delegated task reaches the host that it names when a connection variable is a template of ``inventory_hostname``,
    such as ``ansible_host``, the port, the user, the key or the sudo password, or when the interpreter is a template of
    the host's variables. It used to reach the delegating host, so ``rolling_restart.yml`` could restart one ZooKeeper
    server three times and report success. If your inventory has such a template, run ``rolling_restart.yml`` and
    ``backup.yml`` again.
  - >-
    A connection variable that is a template of ``inventory_hostname`` is rejected in extra variables, in the variables
    of a play, and as ``ansible_become_user``. Move it to the inventory, and set ``ansible_become_user`` to ``root``.
