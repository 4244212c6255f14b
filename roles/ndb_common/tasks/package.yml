---
# Repeats the checks of preflight, which may not have known the cluster's version yet, or may not have run
- name: Check the installation method
  ansible.builtin.fail:
    msg: "{{ _ndb_common_plan.method_problems | join('\n') }}"
  when: _ndb_common_plan.method_problems | length > 0

- name: Check the MySQL APT repository
  ansible.builtin.import_tasks: repository.yml

- name: Add the MySQL repository key
  ansible.builtin.include_tasks: apt_key.yml

- name: Record the repository's files for the teardown
  lambdafs.cluster._record_paths:
    paths: >-
      {{ ['/etc/apt/sources.list.d/mysql.sources', '/etc/apt/preferences.d/lambdafs-ndb']
         + (['/etc/systemd/system/mysql.service'] if _ndb_common_plan.apt.installs_sql_server else []) }}

- name: Add the MySQL APT repository
  ansible.builtin.import_tasks: sources.yml
  when: not ansible_check_mode

# No other server's unit is masked: the first task fails unless mysql.service is absent or from NDB's own package
- name: Mask mysql.service so that the packages do not start it
  ansible.builtin.file:
    src: /dev/null
    dest: /etc/systemd/system/mysql.service
    state: link
  when: _ndb_common_plan.apt.installs_sql_server

- name: Pin the MySQL packages for this installation
  ansible.builtin.copy:
    content: "{{ _ndb_common_plan.apt.preferences }}"
    dest: /etc/apt/preferences.d/lambdafs-ndb
    mode: "0644"
  when: _ndb_common_plan.apt.version | length > 0

- name: Install the NDB packages
  lambdafs.cluster._apt_packages:
    packages: "{{ _ndb_common_plan.apt.packages }}"
  register: __ndb_common_packages
  retries: 3
  delay: 10
  until: __ndb_common_packages is succeeded
  when: not ansible_check_mode
