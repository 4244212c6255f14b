---
- name: Set the request time of the rolling restart
  ansible.builtin.set_fact:
    restart_asked: >-
      {{ restart_asked | default({})
         | combine({restart_tier: __restart_saved | int if __restart_resumes else now().timestamp() | int}) }}
  run_once: true

- name: Report that an interrupted restart is resumed
  ansible.builtin.debug:
    msg: >-
      Resuming the interrupted restart of {{ restart_tier }} that was requested at
      {{ '%Y-%m-%d %H:%M:%S' | strftime(restart_asked[restart_tier], utc=true) }} UTC; to restart all members
      again, add -e restart_anew=true
  run_once: true
  when: __restart_resumes

- name: Save the request time so that an interrupted restart can resume
  ansible.builtin.copy:
    content: "{{ restart_asked[restart_tier] }}\n"
    dest: "{{ __restart_file }}"
    mode: "0600"
  connection: local
  delegate_to: localhost
  run_once: true

- name: Save the request time to the shared state
  ansible.builtin.include_role:
    name: lambdafs.cluster.state
    tasks_from: save.yml
    apply:
      tags: [zookeeper, ndb, openwhisk]
      connection: local
      delegate_to: localhost
  run_once: true
  when: lambdafs_state_store != 'folder'
