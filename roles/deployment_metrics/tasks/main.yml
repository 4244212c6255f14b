---
# Runs on every VM
- name: Keep unattended upgrades from restarting the services of all VMs at once
  ansible.builtin.import_role:
    name: lambdafs.cluster.settings
    tasks_from: needrestart.yml

- name: Check that the SQL exporter has no queries of the host's owner
  ansible.builtin.command:
    argv: [grep, --files-without-match, --no-messages, "name: ndb_answer_time_seconds", /etc/prometheus-sql-exporter.yml]
  register: __deployment_metrics_foreign
  changed_when: false
  check_mode: false
  failed_when: false # the next task reports the file
  when: __deployment_metrics_has_sql and not __lambdafs_on_aws

- name: Refuse to replace the queries of the host's owner
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} has a /etc/prometheus-sql-exporter.yml that lambdafs.cluster did not write, expected none:
      move it away if the deployment may use that exporter
  when: __deployment_metrics_foreign.stdout | default('') | length > 0

- name: Record the node exporter for the teardown unless it is enabled already
  lambdafs.cluster._record_paths:
    paths: [/etc/systemd/system/multi-user.target.wants/prometheus-node-exporter.service]
  register: __deployment_metrics_recorded
  when: not __lambdafs_on_aws

# Before the installation, which starts the exporters
- name: Bind the deployment's exporters to the cluster address
  lambdafs.cluster._vm_files:
    files:
      - path: /etc/systemd/system/{{ item.key }}.service.d/lambdafs.conf
        content: "{{ lookup('ansible.builtin.template', 'exporter.conf.j2') }}"
        mode: "0644"
    record: true
  loop: "{{ __deployment_metrics_exporters | dict2items }}"
  register: __deployment_metrics_bound
  when: not __lambdafs_on_aws and (item.key != 'prometheus-node-exporter' or __deployment_metrics_recorded.are_ours)

- name: Close the exporters' ports to others
  lambdafs.cluster._own_host_firewall:
    host: "{{ inventory_hostname }}"
    state: extended
    table:
      tcp: "{{ __deployment_metrics_bound.results | reject('skipped') | map(attribute='item.value') }}"
    mark: "{{ _own_hosts_plan.mark.content }}"
  when: not __lambdafs_on_aws

- name: Install the Prometheus exporters
  lambdafs.cluster._apt_packages:
    packages: "{{ __deployment_metrics_exporters | list }}"
  register: __deployment_metrics_packages
  retries: 3
  delay: 10
  until: __deployment_metrics_packages is succeeded

- name: Restart the exporters whose address has changed
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: restarted
    daemon_reload: true
  loop: "{{ __deployment_metrics_bound.results | select('changed') | map(attribute='item.key') }}"
  when: not ansible_check_mode

- name: Configure the SQL exporter
  when: __deployment_metrics_has_sql
  block:
    - name: Wait for the socket of the SQL node
      ansible.builtin.wait_for:
        path: "{{ deployment_metrics_ndb_sql_socket }}"
        timeout: 30
        msg: >-
          Found no {{ deployment_metrics_ndb_sql_socket }}, expected a running SQL node: run site.yml --tags ndb to start it

    # auth_socket authenticates by operating system user, so there is no password
    - name: Create a MySQL account with read access to ndbinfo
      ansible.mysql.mysql_user:
        login_unix_socket: "{{ deployment_metrics_ndb_sql_socket }}"
        config_file: "" # root's .my.cnf is for another server
        name: "{{ __deployment_metrics_account }}"
        host: localhost
        plugin: auth_socket
        priv: "ndbinfo.*:SELECT"
        column_case_sensitive: true

    - name: Write the SQL exporter's queries
      ansible.builtin.template:
        src: sql-exporter.yml.j2
        dest: /etc/prometheus-sql-exporter.yml
        owner: root
        group: root
        mode: "0644"
      register: __deployment_metrics_queries

    - name: Restart the SQL exporter
      ansible.builtin.systemd_service:
        name: prometheus-sql-exporter
        state: restarted
      when: __deployment_metrics_queries is changed and not ansible_check_mode

- name: Start and enable the Prometheus exporters
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: "{{ __deployment_metrics_exporters | list }}"
  when: not (ansible_check_mode and __deployment_metrics_packages is changed)
