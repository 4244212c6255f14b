---
bugfixes:
  - >-
    If one host had ``ansible_connection=local`` and others had no ``ansible_connection``, tasks for those others could run
    on the control node. Each task now reaches the host that it names.
  - >-
    The public roles no longer set connection variables for hosts that they do not use, and no longer fail because of them.
    A later play could log in to such a host as another user.
