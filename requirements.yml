---
# For users of Ansible Galaxy and AWX: the collections of galaxy.yml. PyPI's `ansible` package carries them all.
collections:
  - name: amazon.aws
    version: ">=12.0.0,<13.0.0"
  - name: ansible.mysql
    version: ">=5.0.0,<6.0.0"
  - name: ansible.posix
    version: ">=2.0.0,<3.0.0"
  - name: ansible.utils
    version: ">=6.0.0,<7.0.0"
  - name: community.aws
    version: ">=12.0.0,<13.0.0"
  - name: community.crypto
    version: ">=3.0.0,<4.0.0"
  - name: community.general
    version: ">=14.0.0,<15.0.0"
  - name: kubernetes.core
    version: ">=6.6.0,<7.0.0"
