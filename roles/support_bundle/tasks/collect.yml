---
# Stores the result in __support_bundle_found
- name: Collect from this host
  timeout: "{{ support_bundle_timeout }}"
  when: lambdafs_eks | bool if inventory_hostname == 'localhost' else inventory_hostname in __lambdafs_hosts
  block:
    - name: Collect the state, configuration and logs
      ansible.builtin.include_tasks:
        file: "{{ 'kubernetes' if inventory_hostname == 'localhost' else 'vm' }}.yml"

    - name: Query the status of the host's tier
      ansible.builtin.include_role:
        name: lambdafs.cluster.status
        tasks_from: "{{ __support_bundle_tier }}.yml"
      loop: "{{ __support_bundle_tiers | dict2items | selectattr('value') | map(attribute='key') }}"
      loop_control:
        loop_var: __support_bundle_tier
  rescue:
    - name: Report the abandoned host
      ansible.builtin.debug:
        msg: "Continuing without {{ inventory_hostname }}: {{ ansible_failed_result | lambdafs.cluster._failure_text }}"
