---
# A container image to run this collection from, for AWX, ansible-navigator and ansible-runner:
#   ansible-builder build --context build/image --tag lambdafs-ee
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
  python: requirements-libraries.in
  system: bindep.txt
  # What other collections require for plugins that this one does not use
  exclude:
    python:
      - aiobotocore # accepts few versions of botocore
      - jsonschema
      - textfsm
      - ttp
      - xmltodict
    system:
      - cryptsetup
      - kubernetes-client
      - python3-cryptography # the lock has a newer one
      - python3-openssl
additional_build_files:
  - src: requirements.txt
    dest: locks
additional_build_steps:
  # Every stage starts from the base, so the constraints apply to each run of pip
  prepend_base:
    - COPY _build/locks/requirements.txt /etc/lambdafs/requirements.txt
    # Without hashes, which pip takes for all packages or for none
    - RUN sed -nE 's/^([^ =]+==[^\\]+) .$/\1/p' /etc/lambdafs/requirements.txt > /etc/lambdafs/constraints.txt
    - ENV PIP_CONSTRAINT=/etc/lambdafs/constraints.txt
    # ansible-core 2.22.1 imports DSA, and cryptography 51 warns about that in every job
    - ENV PYTHONWARNINGS=ignore:DSA
