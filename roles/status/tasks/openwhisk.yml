---
# Runs on the control node, and stores the result in __status_openwhisk_*
- name: Query the OpenWhisk status
  connection: local
  block:
    - name: Recreate a missing kubeconfig
      ansible.builtin.include_role:
        name: lambdafs.cluster.aws_eks
        tasks_from: recreate_kubeconfig.yml
      when: __lambdafs_on_aws and __lambdafs_kubeconfig is not file
    - name: Read the OpenWhisk release, its keys and its API host name
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: status.yml
        public: true
    - name: Identify the jar of the NameNode deployments
      ansible.builtin.import_role:
        name: lambdafs.cluster.eks_openwhisk
        tasks_from: inspect_jars.yml
  rescue:
    - name: Record why the OpenWhisk query failed
      ansible.builtin.set_fact:
        __status_openwhisk_problem: >-
          {{ ansible_failed_task.name }}:
          {{ ansible_failed_result | lambdafs.cluster._failure_text }}

- name: Store the OpenWhisk status for the report
  ansible.builtin.set_fact:
    __status_openwhisk_answer:
      problem: "{{ __status_openwhisk_problem | default('') }}"
      stopped: "{{ _eks_openwhisk_status_nodes.resources | default([none]) | length == 0 }}"
      release: "{{ _eks_openwhisk_listed_releases.stdout | default('[]', true) | from_json | first | default({}) }}"
      api_host: "{{ _eks_openwhisk_found_host | default('') }}"
      wanted: "{{ lambdafs_namenode_deployments }}"
      deployments: "{{ _eks_openwhisk_registered.deployments | default([]) }}"
      namenodes: "{{ _eks_openwhisk_namenodes.namenodes | default({}) }}"
      token_problem: "{{ _eks_openwhisk_namenodes.token_problem | default('') }}"
