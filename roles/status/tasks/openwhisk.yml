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
    __status_openwhisk_answer: "{{ __status_openwhisk }}"
