---
# Runs on the control node; queries once, without waiting or retrying
- name: Read the OpenWhisk certificate
  ansible.builtin.import_tasks: inspect_certificate.yml

- name: Identify the Kubernetes cluster
  ansible.builtin.import_tasks: identify.yml

- name: Query OpenWhisk
  when: __eks_openwhisk_has_cluster
  block:
    - name: List the Helm release
      ansible.builtin.import_tasks: list_release.yml

    - name: Read the OpenWhisk API key
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: Secret
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        name: "{{ lambdafs_openwhisk_release }}-whisk.auth"
      register: __eks_openwhisk_secret
      no_log: true

    - name: Read the Service of the OpenWhisk API
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: Service
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        name: "{{ __eks_openwhisk_service }}"
      register: __eks_openwhisk_balancer

    - name: List the Kubernetes nodes to detect a stopped deployment
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: Node
      register: _eks_openwhisk_status_nodes

    - name: Count the NameNodes of each deployment
      lambdafs.cluster._openwhisk_namenodes_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: "{{ lambdafs_openwhisk_namespace }}"
        release: "{{ lambdafs_openwhisk_release }}"
        prefix: "{{ eks_openwhisk_namenode_prefix }}"
        timeout: 30
      register: _eks_openwhisk_namenodes

    - name: List the registered NameNode deployments
      lambdafs.cluster.whisk_deployments_info:
        api_host: "{{ eks_openwhisk_api_host or _eks_openwhisk_found_host }}"
        auth: "{{ __eks_openwhisk_secret.resources[0].data.system | b64decode }}"
        ca_file: "{{ __eks_openwhisk_ca }}"
        prefix: "{{ eks_openwhisk_namenode_prefix }}"
        request_timeout: 15
      register: _eks_openwhisk_registered
      connection: "{{ __eks_openwhisk_client_connection }}"
      delegate_to: "{{ eks_openwhisk_client }}"
      ignore_unreachable: true # the next task turns it into a failure, which a caller can rescue
      when: __eks_openwhisk_secret.resources | length > 0 and _eks_openwhisk_status_nodes.resources | length > 0

    - name: Check that the host that calls the OpenWhisk API was reachable
      ansible.builtin.assert:
        that: _eks_openwhisk_registered is not unreachable
        fail_msg: >-
          {{ eks_openwhisk_client }}, from which the API is called, is unreachable:
          {{ _eks_openwhisk_registered.msg | default('') }}
        quiet: true
