---
- name: The release was installed once, after its certificate
  hosts: localhost
  gather_facts: false
  environment: "{{ lab_environment }}"
  vars:
    kubeconfig: "{{ lambdafs_state_dir }}/kubeconfig"
    certificate: "{{ lookup('ansible.builtin.file', lambdafs_state_dir ~ '/openwhisk/tls.crt', rstrip=false) }}"
  tasks:
    - name: Read the release
      kubernetes.core.k8s_info:
        kubeconfig: "{{ kubeconfig }}"
        kind: Secret
        namespace: openwhisk
        label_selectors: [owner=helm, name=owdev]
      register: revisions
      no_log: true

    - name: Check that no later run created a revision
      ansible.builtin.assert:
        that: >-
          revisions.resources | map(attribute='metadata.labels') | map(attribute='version') | sort == ['1', '2']
        fail_msg: >-
          Found revisions {{ revisions.resources | map(attribute='metadata.labels') | map(attribute='version') | sort }},
          expected 1, which initializes the database, and 2, which does not

    - name: Read the certificate in the cluster
      kubernetes.core.k8s_info:
        kubeconfig: "{{ kubeconfig }}"
        kind: Secret
        namespace: openwhisk
        name: owdev-nginx
      register: secret
      no_log: true

    - name: Check that the certificate matches the control node's and predates the release
      ansible.builtin.assert:
        that:
          - secret.resources[0].data['tls.crt'] | b64decode == certificate
          - secret.resources[0].metadata.labels is not defined # a chart would have labelled it
          - secret.resources[0].metadata.creationTimestamp <= installed
      vars:
        installed: "{{ revisions.resources | map(attribute='metadata.creationTimestamp') | min }}"

    - name: Look up the load balancer's certificate in IAM
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python | dirname }}/aws"
          - iam
          - list-server-certificates
          - --query=ServerCertificateMetadataList[].Arn
        chdir: "{{ lambdafs_state_dir }}"
      register: certificates
      changed_when: false

    - name: Read the service of the API
      kubernetes.core.k8s_info:
        kubeconfig: "{{ kubeconfig }}"
        kind: Service
        namespace: openwhisk
        name: owdev-nginx
      register: service

    - name: Check that the load balancer uses the one certificate of the account
      ansible.builtin.assert:
        that: >-
          certificates.stdout | from_json
          == [service.resources[0].metadata.annotations['service.beta.kubernetes.io/aws-load-balancer-ssl-cert']]

    - name: Read the configuration of nginx
      kubernetes.core.k8s_info:
        kubeconfig: "{{ kubeconfig }}"
        kind: ConfigMap
        namespace: openwhisk
        name: owdev-nginx
      register: nginx

    - name: Check that nginx does not serve the API gateway
      ansible.builtin.assert:
        that: nginx.resources[0].data['nginx.conf'] is search('location /v2 [^}]*return 404;')

    - name: Read pods and claims
      kubernetes.core.k8s_info:
        kubeconfig: "{{ kubeconfig }}"
        kind: "{{ item }}"
        namespace: openwhisk
      loop: [Pod, PersistentVolumeClaim]
      register: objects

    - name: Check that invokers run, and that each claim has its volume
      ansible.builtin.assert:
        that:
          - invokers | length == 2
          - invokers | map(attribute='status.phase') | unique == ['Running']
          - objects.results[1].resources | map(attribute='status.phase') | unique == ['Bound']
      vars:
        invokers: "{{ objects.results[0].resources | selectattr('metadata.name', 'match', 'owdev-invoker-') }}"

    - name: Read the configuration of the NameNodes
      kubernetes.core.k8s_info:
        kubeconfig: "{{ kubeconfig }}"
        kind: Secret
        namespace: openwhisk
        name: owdev-namenode-config
      register: configuration
      no_log: true

    - name: Read the image pre-puller
      kubernetes.core.k8s_info:
        kubeconfig: "{{ kubeconfig }}"
        api_version: apps/v1
        kind: DaemonSet
        namespace: openwhisk
        name: owdev-runtime-images
      register: images

    - name: Check that the configuration was there before the first action, and that every invoker node has the images
      ansible.builtin.assert:
        that:
          - configuration.resources[0].metadata.creationTimestamp <= installed
          - images.resources[0].status.numberReady == 2
      vars:
        installed: "{{ revisions.resources | map(attribute='metadata.creationTimestamp') | min }}"
