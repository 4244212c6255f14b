---
namespace: lambdafs
name: cluster
version: 0.11.0
readme: README.md
authors:
  - lambdafs.cluster developers
description: Deploy, verify and operate λFS and HopsFS on AWS or your own machines
license_file: COPYING
tags:
  - aws
  - cloud
  - hopsfs
  - storage
  - zookeeper
dependencies:
  amazon.aws: ">=12.0.0,<13.0.0"
  ansible.mysql: ">=5.0.0,<6.0.0"
  ansible.posix: ">=2.0.0,<3.0.0"
  ansible.utils: ">=6.0.0,<7.0.0"
  community.aws: ">=12.0.0,<13.0.0"
  community.crypto: ">=3.0.0,<4.0.0"
  community.general: ">=14.0.0,<15.0.0"
  kubernetes.core: ">=6.6.0,<7.0.0"
# Excluded from the tarball: the lab, the tests that need it, and the tools of this repository with their output
build_ignore:
  - .ansible
  - .ansible-lint
  - .ansible-lint-ignore
  - .cache
  - .ci
  - .config
  - .git*
  - .mypy_cache
  - .pytest_cache
  - .ruff_cache
  - .venv
  - .yamllint
  - "*.pyc"
  - "*.retry"
  - __pycache__
  - "*/__pycache__"
  - Makefile
  - bench
  - build
  - changelogs/fragments
  - collections
  - docs/pictures
  # The user's settings and secrets, and the link to them
  - group_vars/all
  - inventory/group_vars/all/01-all
  - hosts.yml
  - inventory/own*/group_vars
  - inventory/own*/host*
  - inventory/lab
  - lab
  - molecule
  - pyproject.toml
  - requirements-dev.*
  - tests/durations.toml
  - tests/e2e
  - tests/ndb
  - tests/openwhisk
  - tests/repository.py
  - tests/shards.toml
  - tests/unit
  - tools
