---
- name: Deploy OpenWhisk
  block:
    - name: Run the OpenWhisk preflight checks unless they already ran
      ansible.builtin.include_tasks:
        file: preflight.yml
        apply:
          tags: [openwhisk, preflight, install, configure, service, health, namenodes]
      when: _eks_openwhisk_capacity is not defined
      tags: [openwhisk, preflight, install, configure, service, health, namenodes]

    - name: Load the OpenWhisk credentials
      ansible.builtin.import_tasks: inspect.yml
      tags: [openwhisk, install, configure, service, health, namenodes]

    - name: Install OpenWhisk
      tags: [openwhisk, install]
      block:
        - name: Record the Kubernetes cluster
          lambdafs.cluster.vm_files:
            files:
              - path: "{{ __eks_openwhisk_dir }}"
                state: directory
                mode: "0700"
              - "{{ __eks_openwhisk_identified.record | combine({'mode': '0600'}) }}"
          when: not __lambdafs_on_aws

        - name: Save the OpenWhisk credentials on the control node
          lambdafs.cluster.vm_files:
            files:
              - path: "{{ __eks_openwhisk_dir }}"
                state: directory
                mode: "0700"
              - path: "{{ __eks_openwhisk_keys_file }}"
                content: "{{ __eks_openwhisk_keys | to_json(sort_keys=true) }}\n"
                mode: "0600"
                secret: true
          no_log: true

        - name: Create the TLS certificate
          ansible.builtin.import_tasks: certificate.yml

        - name: Inspect the cluster
          ansible.builtin.import_tasks: inspect_cluster.yml

        - name: Create the node labels, namespace and Secrets that the release needs
          ansible.builtin.include_tasks: prepare.yml
          when:
            - __eks_openwhisk_has_cluster
            - >-
              __eks_openwhisk_cluster.unlabeled_nodes | length > 0 or not __eks_openwhisk_cluster.has_configuration
              or __eks_openwhisk_tls_differs

        - name: Install or upgrade OpenWhisk
          ansible.builtin.import_tasks: chart.yml

        - name: Initialize an empty database, and restart the pods that need it
          ansible.builtin.include_tasks: after_release.yml
          when:
            - __eks_openwhisk_has_cluster
            - >-
              _eks_openwhisk_release is changed or __eks_openwhisk_cluster.needs_recovery or __eks_openwhisk_iam is skipped
              or __eks_openwhisk_has_old_invokers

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
