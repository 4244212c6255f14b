---
release_summary: >-
  This release fixes losses of data and access in 0.7.0. On your own machines, ``teardown.yml`` could delete backups, your other
  files and ``authorized_keys``, so upgrade before you run it. With ``ansible_become_user`` in the inventory, ``site.yml`` could
  lock you out. With ``-v``, playbooks printed secrets, so rotate those in output that you have kept or shared. The entries for
  teardown and driver_vm under Bugfixes say how to recover.
bugfixes:
  - >-
    teardown - on your own machines, it deleted backups in ``/var/lib/lambdafs`` and reported that they stay. It now deletes
    only what the deployment has recorded on the host. Do not tear down with 0.7.0 or older, and if you have, check that your
    backups exist.
  - >-
    teardown - your files in the deployment's directories, such as results or a dump, and archives that you unpacked, stay and
    are named. If an earlier teardown deleted some, restore them from your own copy.
  - >-
    teardown - with ``driver_vm_ssh_key`` set to your login key, it deleted ``authorized_keys``. Only lines that the deployment
    has added are removed or rewritten. If you are locked out, add your key again from the console or as another user.
  - >-
    driver_vm - with ``ansible_become_user`` in the inventory, ``authorized_keys`` became root's, and SSH failed. A replaced
    file now keeps its owner. If you are locked out, run ``chown -R USER ~USER/.ssh`` from the console or as another user.
  - >-
    teardown - it keeps the state directory and OpenWhisk of a live deployment when it is run against replaced machines, or
    against others with the same addresses and host keys.
  - >-
    teardown - it keeps the state directory while a recorded host or OpenWhisk remains. ``confirm_lost_hosts`` declares hosts
    gone; do not delete ``hosts.json``.
