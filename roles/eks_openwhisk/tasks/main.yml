---
- name: Deploy OpenWhisk
  block:
    - name: Run the OpenWhisk preflight checks unless they already ran
      ansible.builtin.include_tasks:
        file: preflight.yml
        apply:
          tags: [openwhisk, preflight, install, configure, service, health]
      when: _eks_openwhisk_capacity is not defined
      tags: [openwhisk, preflight, install, configure, service, health]

    - name: Load the OpenWhisk credentials
      ansible.builtin.import_tasks: inspect.yml
      tags: [openwhisk, install, configure, service, health, namenodes]

    - name: Install OpenWhisk
      ansible.builtin.import_tasks: install.yml
      tags: [openwhisk, install]

    - name: Find the host name of the OpenWhisk API
      ansible.builtin.import_tasks: api_host.yml
      tags: [openwhisk, install, configure, service, health, namenodes]
