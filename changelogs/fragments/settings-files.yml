minor_changes:
  - Settings and Vault files are read from the checkout's ``group_vars/all/``, which Git ignores. The quick start writes
    ``group_vars/all/settings.yml``, so ``git pull`` no longer refuses. ``group_vars/all.yml`` still works.
bugfixes:
  - A directory ``group_vars/all`` next to an inventory hid ``all.yml``, so playbooks addressed another deployment. Playbooks
    and the inventory now reject a hidden settings file, and no advice leads to one.
  - A settings file that is passed with ``-e @``, as advised, is no longer rejected as misplaced.
