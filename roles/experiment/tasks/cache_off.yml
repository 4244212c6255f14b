---
# Runs on the control node. A failure ends no playbook: the cache stays recorded, and a backup,
# a restore or a repair can still run
- name: Restart the NameNodes with the deployment's settings
  block:
    # No rescue section handles an unreachable host
    - name: Connect to the hosts that the restart needs
      ansible.builtin.ping:
      connection: ssh
      delegate_to: "{{ item }}"
      loop: >-
        {{ groups['namenode_hopsfs'] | default([]) if _experiment_cached_system == 'hopsfs'
           else (groups['driver_lambdafs'] | default([]))[:1] + __lambdafs_zookeeper_staying[:1] }}
      ignore_unreachable: true
      register: __experiment_pings

    - name: Check that these hosts are reachable
      ansible.builtin.assert:
        that: __experiment_unreachable | length == 0
        fail_msg: "{{ __experiment_unreachable | join(', ') }} cannot be reached over SSH, expected it to answer: repair it"
        quiet: true
      vars:
        __experiment_unreachable: "{{ __experiment_pings.results | select('unreachable') | map(attribute='item') }}"

    # Other playbooks upgrade OpenWhisk's release only if this control node knows that the experiment has changed it
    - name: Determine the state to restore
      ansible.builtin.include_tasks: original_state.yml
      when: _experiment_cached_system == 'lambdafs' and __lambdafs_scope.playbook == 'experiment'

    - name: Restore λFS's NameNodes
      ansible.builtin.include_tasks: restore_openwhisk.yml
      when: _experiment_cached_system == 'lambdafs'

    - name: Restore HopsFS's NameNodes
      ansible.builtin.include_tasks: restore_hopsfs.yml
      when: _experiment_cached_system == 'hopsfs'

    - name: Record that the cache is off
      ansible.builtin.import_role:
        name: lambdafs.cluster.state
        tasks_from: operation.yml
      vars:
        _state_finished:
          experiment: ["{{ _experiment_cached_system }}_cache"]
  rescue:
    - name: Warn that the cache is still on
      ansible.builtin.debug:
        msg: >-
          The NameNodes of {{ _experiment_cached_system }} may still have the experiment's metadata cache on:
          {{ ansible_failed_result | lambdafs.cluster._failure_text }}
