---
# A container image to run this collection from, for AWX, ansible-navigator and ansible-runner:
#   ansible-builder build --tag lambdafs-ee
# The base image has Python 3.15 and a package of Helm. The Python packages have the versions of requirements.txt.
version: 3
images:
  base_image:
    name: fedora:45
dependencies:
  python_interpreter:
    package_system: python3
  ansible_core:
    package_pip: ansible-core==2.22.1
  ansible_runner:
    package_pip: ansible-runner==2.4.3
  galaxy: requirements.yml
  python: requirements.in
  system: bindep.txt
additional_build_files:
  - src: requirements.txt
    dest: locks
additional_build_steps:
  prepend_builder:
    - COPY _build/locks/requirements.txt /tmp/requirements.txt
    # Without hashes, which pip takes for all packages or for none, and without the collections of PyPI's ansible
    - RUN sed -nE '/^ansible(-core)?==/d; s/^([^ =]+==[^\\]+) .$/\1/p' /tmp/requirements.txt > /tmp/constraints.txt
    - ENV PIP_CONSTRAINT=/tmp/constraints.txt
