---
- name: Deploy OpenWhisk
  block:
    - name: Run the OpenWhisk preflight checks unless they already passed
      ansible.builtin.include_tasks:
        file: preflight.yml
        apply:
          tags: [openwhisk, preflight, install, configure, service, health, namenodes]
      when: _eks_openwhisk_capacity is not defined or _eks_openwhisk_capacity is failed
      tags: [openwhisk, preflight, install, configure, service, health, namenodes]

    - name: Load the OpenWhisk credentials
      ansible.builtin.import_tasks: inspect.yml
      tags: [openwhisk, install, configure, service, health, namenodes]

    - name: Install OpenWhisk
      ansible.builtin.import_tasks: install.yml
      tags: [openwhisk, install]

    - name: Update the queue in a run that has skipped the installation
      ansible.builtin.include_tasks:
        file: update_queue.yml
        apply:
          tags: [service, namenodes]
      when: __eks_openwhisk_has_cluster and _eks_openwhisk_release is not defined
      tags: [service, namenodes]

    - name: Find the host name of the OpenWhisk API
      ansible.builtin.import_tasks: api_host.yml
      tags: [openwhisk, install, configure, service, health, namenodes]

    - name: End the role unless the self-signed certificate lacks the IP address of the API
      ansible.builtin.meta: end_role
      when: >-
        __eks_openwhisk_api_address | length == 0 or _eks_openwhisk_own_certificate
        or __eks_openwhisk_certificate_path is not file or __eks_openwhisk_api_address is subset(__eks_openwhisk_certified)
      tags: [openwhisk, install]

    - name: Add the IP address of the API to the certificate
      ansible.builtin.include_tasks:
        file: certify_address.yml
        apply:
          tags: [openwhisk, install]
      tags: [openwhisk, install]
