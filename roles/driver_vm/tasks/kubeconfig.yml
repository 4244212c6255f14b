---
# The driver gets the token of a service account that can only read OpenWhisk's namespace, so it needs no AWS credentials
- name: Give the driver access to OpenWhisk's namespace
  when: lambdafs_eks | bool and __lambdafs_kubeconfig is exists
  vars:
    __driver_vm_account: &account
      name: "{{ lambdafs_openwhisk_release }}-driver"
      namespace: "{{ lambdafs_openwhisk_namespace }}"
    __driver_vm_token: "{{ (__driver_vm_token_secret.resources | first | default({})).data | default({}) }}"
  block:
    - name: Check whether the driver has kubectl
      ansible.builtin.command:
        argv: [kubectl, version, --client]
      become: false
      register: __driver_vm_kubectl_version
      check_mode: false
      changed_when: false
      failed_when: false # a missing kubectl is downloaded below

    - name: Install kubectl from the Kubernetes releases
      when: __driver_vm_kubectl_version.rc != 0 and driver_vm_kubectl is falsy
      block:
        - name: Read the driver's architecture
          ansible.builtin.command:
            argv: [dpkg, --print-architecture]
          register: __driver_vm_arch
          check_mode: false
          changed_when: false

        - name: Read the version of Kubernetes
          kubernetes.core.k8s_cluster_info:
            kubeconfig: "{{ __lambdafs_kubeconfig }}"
          register: __driver_vm_cluster
          delegate_to: localhost
          connection: local
          become: false

        - name: Download kubectl and verify its published checksum
          lambdafs.cluster._download:
            url: "{{ __driver_vm_kubectl_url }}"
            setting: driver_vm_kubectl_releases
            checksum_suffix: .sha256
            dest: /usr/local/bin/kubectl
            owner: root
            group: root
            mode: "0755"
          vars:
            # The cluster's minor version, whose patch release 0 always exists
            __driver_vm_minor: "{{ __driver_vm_cluster.version.server['kubernetes'].gitVersion.split('.')[:2] | join('.') }}"
            __driver_vm_kubectl_url: >-
              {{ driver_vm_kubectl_releases }}/{{ __driver_vm_minor }}.0/bin/linux/{{ __driver_vm_arch.stdout }}/kubectl
          register: __driver_vm_kubectl_download
          retries: 3
          delay: 5
          until: __driver_vm_kubectl_download is succeeded

    - name: Create the driver's service account and its token
      kubernetes.core.k8s:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        definition: "{{ lookup('ansible.builtin.template', 'service_account.yml.j2') }}"
      delegate_to: localhost
      connection: local
      become: false
      no_log: true # the result holds the token
      diff: false

    - name: Read the token of the service account
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: Secret
        <<: *account
      register: __driver_vm_token_secret
      delegate_to: localhost
      connection: local
      become: false
      no_log: true
      retries: 30
      delay: 1
      until: ansible_check_mode or 'token' in __driver_vm_token

    - name: Write the driver's kubeconfig
      lambdafs.cluster._vm_files:
        files:
          - path: "{{ driver_vm_home }}/.kube"
            state: directory
            owner: "{{ lambdafs_ssh_user }}"
            group: "{{ __lambdafs_ssh_group }}"
            mode: "0700"
          - path: "{{ driver_vm_home }}/.kube/config"
            content: "{{ lookup('ansible.builtin.template', 'kubeconfig.yml.j2') }}"
            owner: "{{ lambdafs_ssh_user }}"
            group: "{{ __lambdafs_ssh_group }}"
            mode: "0600"
            secret: true
      no_log: true

    - name: List OpenWhisk's pods from the driver
      ansible.builtin.command:
        argv: [kubectl, get, pods, "--kubeconfig={{ driver_vm_home }}/.kube/config", --request-timeout=20s]
      environment:
        KUBERC: "off"
        NO_PROXY: "*" # the endpoint is inside the VPC
      become: false
      register: __driver_vm_pods
      changed_when: false
      failed_when: false # the next task explains the failure
      when: not ansible_check_mode

    - name: Check that kubectl works on the driver
      ansible.builtin.assert:
        that: __driver_vm_pods.rc == 0
        fail_msg: >-
          kubectl get pods fails on {{ inventory_hostname }}:
          {{ __driver_vm_pods.stderr_lines | default([]) | last | default(__driver_vm_pods.msg) }}; expected the driver to reach
          the EKS API from inside the VPC; check that lambdafs_eks_endpoint_private is true, or set driver_vm_kubeconfig to false
        quiet: true
      when: not ansible_check_mode
