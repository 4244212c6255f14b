---
- name: Invalid settings are rejected
  hosts: localhost
  gather_facts: false
  environment: "{{ lab_environment }}"
  tasks:
    - name: Put a key in the Helm values
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: preflight.yml
        expected: [whisk.auth, eks_openwhisk_values]
        eks_openwhisk_values: {whisk: {auth: {system: mine}}}

    - name: Request more memory than OpenWhisk allows
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: preflight.yml
        expected: [eks_openwhisk_namenode_memory_mb, "50000", "45000"]
        eks_openwhisk_namenode_memory_mb: 50000

    - name: Set a TLS key without its certificate
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: preflight.yml
        expected: [eks_openwhisk_tls_certificate_file, eks_openwhisk_tls_key_file]
        eks_openwhisk_tls_key_file: /etc/hostname

    - name: Request more NameNodes than fit on the invoker nodes
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: preflight.yml
        expected: [r5.4xlarge, 10 NameNodes, lambdafs_eks_invoker_count to 3]
        eks_openwhisk_namenodes: 11

    - name: Override the mount of the NameNode configuration
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: preflight.yml
        expected: [eks_openwhisk_invoker_options, eks_openwhisk_values]
        eks_openwhisk_values: {invoker: {options: -Dmine=1}}

    - name: Set a value that the chart does not support
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: main.yml
        expected: ["'containerProxy' not allowed"]
        eks_openwhisk_values: {whisk: {containerProxy: {timeouts: {}}}}
