---
removed_features:
  - >-
    Only the names that the manual lists as public remain. Internal modules and filters begin with an underscore, the parts of
    playbooks are in ``playbooks/plays``, and the aliases of entry points and of ``module_utils`` are gone. Call the public names;
    instead of ``playbooks/ndb.yml``, run ``site.yml --tags ndb``.
breaking_changes:
  - >-
    An inventory of your own machines in the checkout's root is rejected. Move it to ``inventory/own``, and
    pass ``-i inventory/own``.
  - >-
    Settings in ``playbooks/group_vars`` are rejected, and so are paths that use ``playbook_dir`` or exist only below
    ``playbooks``. Move the settings to ``group_vars/all/settings.yml``, and make the paths absolute.
  - A bundle's ``SHA256SUMS`` in UTF-16 is rejected. Save it as UTF-8.
