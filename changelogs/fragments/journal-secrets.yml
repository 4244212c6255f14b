---
security_fixes:
  - >-
    With ansible-core up to 2.21, the drivers' private SSH key and OpenWhisk's system key were written to the drivers'
    systemd journal, which root and the groups ``adm`` and ``systemd-journal`` can read. They no longer are. If others have
    such access, clear that journal, and rotate the SSH key with ``renew.yml -e renew_now=ssh_key``.
