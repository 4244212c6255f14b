---
minor_changes:
  - changes - an output for terminals that has a line for each stage and each change, and says which task takes long; the
    checkout's ansible.cfg chooses it, ``-v`` or ``ANSIBLE_STDOUT_CALLBACK=default`` brings everything back.
