---
- name: Update the APT cache
  lambdafs.cluster._apt_packages:
  register: __ndb_common_apt_update
  retries: 1
  delay: 10
  until: __ndb_common_apt_update is succeeded

- name: Find the packages that provide the missing libraries
  ansible.builtin.include_tasks: inspect.yml

- name: Install the library packages
  lambdafs.cluster._apt_packages:
    packages: "{{ _ndb_common_plan.server.library_packages }}"
  when: _ndb_common_plan.server.library_packages | length > 0

- name: Locate the installed libraries
  ansible.builtin.include_tasks: inspect.yml

- name: Record the links for the teardown
  lambdafs.cluster._record_paths:
    paths: "{{ _ndb_common_plan.server.library_links | list }}"

- name: Link the libraries to the names that the binaries expect
  ansible.builtin.file:
    src: "{{ item.value }}"
    dest: "{{ item.key }}"
    state: link
  loop: "{{ _ndb_common_plan.server.library_links | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Check the NDB binaries again
  ansible.builtin.include_tasks: inspect.yml
