---
security_fixes:
  - >-
    A deployment keeps the digests of its NameNodes' images. ``site.yml`` followed a moved tag, such as that of
    ``scusemua/java8action:latest``, and so ran a third party's new image with the database password. It now reports the
    new image. To switch to it, run ``playbooks/upgrade.yml``.
