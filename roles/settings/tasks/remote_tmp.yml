---
# With pipelining, the first module that needs this directory would create it and print a warning
- name: Create Ansible's temporary directory
  lambdafs.cluster._vm_files:
    files:
      - path: ~/.ansible/tmp
        state: directory
        mode: "0700"
        force: false
