---
- name: An unschedulable release is rolled back
  hosts: localhost
  gather_facts: false
  environment: "{{ lab_environment }}"
  vars:
    kubeconfig: "{{ lambdafs_state_dir }}/kubeconfig"
  tasks:
    - name: Request invokers on nodes that do not exist
      ansible.builtin.include_tasks: attempt.yml
      vars:
        entry: main.yml
        expected:
          - release owdev
          - pod owdev-invoker-
          - revision 2
        eks_openwhisk_invoker_label: nowhere
        eks_openwhisk_timeout: 20

    - name: Read the release
      ansible.builtin.command:
        argv: [helm, status, owdev, --namespace=openwhisk, --output=json, "--kubeconfig={{ kubeconfig }}"]
      register: release
      changed_when: false
      no_log: true

    - name: Read the invokers
      kubernetes.core.k8s_info:
        kubeconfig: "{{ kubeconfig }}"
        kind: Pod
        namespace: openwhisk
        label_selectors: [name=owdev-invoker]
      register: invokers

    - name: Check that the release is unchanged
      ansible.builtin.assert:
        that:
          - (release.stdout | from_json).info.status == 'deployed'
          - (release.stdout | from_json).config | string is not search('nowhere')
          - invokers.resources | map(attribute='status.phase') == ['Running', 'Running']
