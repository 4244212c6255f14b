---
- name: Delete the state machine of the deadline
  lambdafs.cluster._deadline:
    region: "{{ lambdafs_region }}"
    cluster_name: "{{ lambdafs_cluster_name }}"
    project: "{{ lambdafs_project }}"
    operation: remove

- name: Delete the IAM role of the deadline
  amazon.aws.iam_role:
    region: "{{ lambdafs_region }}"
    name: "{{ _deadline_plan.role_name }}"
    state: absent
    create_instance_profile: false
    delete_instance_profile: false # the module prints a deprecation warning if this is not set
