---
# Runs on λFS's driver. The deployed software stays as it is
- name: Find the variants' files that a host lacks
  lambdafs.cluster._variant_files: &install
    state: present
    files: "{{ __experiment_uploads if item == inventory_hostname else __experiment_uploads | selectattr('is_archive') }}"
  loop: &hosts >-
    {{ [inventory_hostname] + (__experiment_members if __experiment_uploads | selectattr('is_archive') is any else []) }}
  delegate_to: "{{ item }}"
  become: true
  register: __experiment_lacking

- name: Upload the variants' files
  ansible.builtin.copy:
    src: "{{ item.1.source }}"
    dest: "{{ item.1.dest }}"
    mode: "0644"
  loop: "{{ __experiment_lacking.results | subelements('missing') }}"
  loop_control:
    label: "{{ item.1.source | basename }}"
  delegate_to: "{{ item.0.item }}"
  become: true
  diff: false

- name: Verify and unpack the variants' files
  lambdafs.cluster._variant_files: *install
  loop: *hosts
  delegate_to: "{{ item }}"
  become: true
  register: __experiment_staged

- name: Check that the variants' files are those that were planned
  ansible.builtin.assert:
    that: __experiment_changed_files | length == 0
    fail_msg: >-
      {{ __experiment_changed_files | join(', ') }} has changed since the experiment began, expected the same content: run the
      same command again to measure the new one
    quiet: true
  vars:
    __experiment_changed_files: "{{ __experiment_staged.results | subelements('missing') | map(attribute='1.source') | unique }}"
