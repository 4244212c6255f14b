---
bugfixes:
  - Downloads and repository checks on a host use the proxy in its APT configuration or ``/etc/environment``. APT gets the
    latter also where sudo does not pass it on.
  - Preflight reports what keeps APT from installing, in APT's own words. A failing source that no package needs
    is only a warning.
  - An NDB archive may be a ``.tar.xz``, and the URL of any archive may have a query. Hosts get the decompressor that they need.
  - A directory setting may name a link to a directory. Preflight rejects a link without a target.
security_fixes:
  - A failed download on a host names its setting instead of its URL, which may hold credentials or come from Ansible Vault.
