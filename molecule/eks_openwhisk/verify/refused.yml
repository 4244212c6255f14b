---
- name: Invalid settings are rejected
  hosts: localhost
  gather_facts: false
  environment: "{{ lab_environment }}"
  tasks:
    - name: Set a key in the Helm values, too much memory, a TLS key alone, and options without the NameNodes' mount
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: preflight.yml
        expected: [whisk.auth, "50000", "45000", eks_openwhisk_tls_key_file, eks_openwhisk_invoker_options]
        eks_openwhisk_values: {whisk: {auth: {system: mine}}, invoker: {options: -Dmine=1}}
        eks_openwhisk_namenode_memory_mb: 50000
        eks_openwhisk_tls_key_file: /etc/hostname

    - name: Request more NameNodes than fit on the invoker nodes
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: preflight.yml
        expected: [r5.4xlarge, 10 NameNodes, lambdafs_eks_invoker_count to 3]
        eks_openwhisk_namenodes: 11

    - name: Set a value that the chart does not support
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: main.yml
        expected: ["'containerProxy' not allowed"]
        eks_openwhisk_values: {whisk: {containerProxy: {timeouts: {}}}}
