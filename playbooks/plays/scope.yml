---
# The first import of every playbook that users run. __scope holds the options of lambdafs.cluster._validate_scope.
# A playbook that imports another such playbook sets __scope_nested, so that only its own declaration counts.
- name: Check --tags, --skip-tags and --limit
  # Ansible's main process evaluates this and so loads the collection's filters, which each task would otherwise do again
  hosts: "{{ ansible_limit | default('', true) | lambdafs.cluster._scope_hosts(groups['all'] | length > 0) }}"
  become: false
  become_user: root
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: true
  vars:
    __lambdafs_on_aws: "{{ lambdafs_cloud | default('aws') == 'aws' }}" # in other plays, the role values provides it
  tasks:
    - name: Prepare the connection variables for delegated tasks
      ansible.builtin.import_role:
        name: lambdafs.cluster.delegation
        tasks_from: bind.yml
      tags: [always]
    - name: Reject tags and limits that would leave the job incomplete
      lambdafs.cluster._validate_scope:
        playbook: "{{ __scope.playbook }}"
        whole: "{{ __scope.whole | default(omit) }}"
        parts: "{{ __scope.parts | default(omit) }}"
        extras: "{{ __scope.extras | default(omit) }}"
        alone: "{{ __scope.alone | default(omit) }}"
        skippable: "{{ __scope.skippable | default(omit) }}"
        internal: "{{ __scope.internal | default(omit) }}"
        hosts: "{{ __scope.hosts | default(omit) }}"
      register: __scope_checked
      run_once: true
      when: __scope_nested is not defined
      # "always", or whatever still runs when that is skipped
      tags:
        - >-
          {{ 'untagged' if 'tagged' in ansible_skip_tags
             else ansible_run_tags | difference(ansible_skip_tags) if 'always' in ansible_skip_tags else 'always' }}
    - name: Store the scope of the run
      ansible.builtin.set_fact:
        __lambdafs_scope: "{{ __scope_checked }}"
      run_once: true
      when: __scope_nested is not defined
      tags: [always]
    # In a play without roles, every defined setting is the user's
    - name: Apply the remembered sizing from a stored inventory, such as AWX's
      ansible.builtin.set_fact:
        "{{ item.key }}": "{{ item.value }}"
      loop: >-
        {{ __lambdafs_listed_sizing
           | lambdafs.cluster._remembered_settings(query('ansible.builtin.varnames', '.'), lambdafs_size | default(none))
           | dict2items if __lambdafs_listed_sizing is defined else [] }}
      run_once: true
      tags: [always]
    - name: End the play if the deployment is on AWS
      ansible.builtin.meta: end_play
      when: __lambdafs_on_aws or __scope_nested is defined
      tags: [always]
    - name: Use your own machines in place of AWS
      ansible.builtin.include_role:
        name: lambdafs.cluster.own_hosts
        apply:
          tags: [always]
      when: not __lambdafs_on_aws # a condition on the import of this playbook can skip end_play
      tags: [always]
