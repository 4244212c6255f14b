---
- name: Both systems are configured by the inventory
  hosts: driver_lambdafs:client_hopsfs
  gather_facts: false
  vars:
    conf_dir: "/opt/hadoop-{{ driver_vm_system }}/etc/hadoop"
    read: >-
      import json, pathlib, sys, xml.etree.ElementTree as tree;
      conf = pathlib.Path(sys.argv[1]);
      sites = {name: {item.findtext('name'): item.findtext('value')
      for item in tree.parse(conf / f'{name}-site.xml').iter('property')} for name in ('hdfs', 'core')};
      ndb = dict(line.split('=', 1) for line in (conf / 'ndb-config.properties').read_text().splitlines() if line[0] != '#');
      print(json.dumps({**sites, 'ndb': ndb}))
    expected_of:
      lambdafs:
        hdfs:
          serverless.deployments.max: "20"
          serverless.use-fault-tolerant-deployments: "false"
          num.write-only.deployments: "2"
          serverless.endpoint: https://openwhisk.example.com/api/v1/web/whisk.system/default/namenode
          serverless.zookeepers.hosts: 10.77.0.10:2181,10.77.0.11:2181,10.77.0.12:2181,10.77.0.13:2181,10.77.0.14:2181
          dfs.storage.driver.configfile: /opt/hadoop-lambdafs/etc/hadoop/ndb-config.properties
          # Properties from the archive that the role does not manage
          dfs.replication: "3"
          serverless.deployments.baseline: "5"
        core:
          fs.default.name: hdfs://10.76.0.10:9000
        ndb:
          com.mysql.clusterj.database: vanilla_hopsfs
      hopsfs:
        hdfs:
          dfs.namenodes.rpc.addresses: 10.76.0.31:8020,10.76.0.32:8020
          metadatacache.enabled: "false"
          dfs.storage.driver.configfile: ndb-config.properties
        core:
          fs.default.name: hdfs://10.76.0.31:8020
          dfs.namenode.quota.enabled: "false"
        ndb:
          com.mysql.clusterj.database: hopsfs
    of_both:
      ndb:
        com.mysql.clusterj.connectstring: 10.78.0.10:1186
        io.hops.metadata.ndb.mysqlserver.host: 10.78.0.30
        io.hops.metadata.ndb.mysqlserver.port: "3306"
        io.hops.metadata.ndb.mysqlserver.password: a password = of the scenario
    expected: "{{ expected_of[driver_vm_system] | combine(of_both, recursive=true) }}"
  tasks:
    - name: Read the configuration
      ansible.builtin.command:
        argv: [python3, -c, "{{ read }}", "{{ conf_dir }}"]
      register: files
      changed_when: false

    - name: Check each expected property
      ansible.builtin.assert:
        that: "found[item.0][item.1] == expected[item.0][item.1]"
        fail_msg: "{{ item.1 }} is {{ found[item.0][item.1] | default('not set') }}, expected {{ expected[item.0][item.1] }}"
        quiet: true
      vars:
        found: "{{ files.stdout | from_json }}"
      loop: >-
        {%- set found = [] -%}
        {%- for file in expected -%}
        {%-   for name in expected[file] -%}{%- set _ = found.append([file, name]) -%}{%- endfor -%}
        {%- endfor -%}
        {{ found }}

    - name: Check the permissions of ndb-config.properties
      ansible.builtin.stat:
        path: "{{ conf_dir }}/ndb-config.properties"
      register: ndb_config
      failed_when: "[ndb_config.stat.mode, ndb_config.stat.pw_name, ndb_config.stat.gr_name] != ['0640', 'root', 'ubuntu']"

    - name: Check the environment of a login shell
      ansible.builtin.command:
        argv: [su, --login, ubuntu, --command, "hdfs version && printenv HADOOP_HOME HADOOP_CONF_DIR LD_LIBRARY_PATH CLASSPATH"]
      register: login
      changed_when: false
      failed_when: >-
        login.rc != 0
        or login.stdout_lines[-4:-1] != ['/opt/hadoop-' ~ driver_vm_system, conf_dir,
                                         '/opt/ndb-client-lambdafs/lib:/opt/hadoop-' ~ driver_vm_system ~ '/lib/native']
        or not login.stdout_lines[-1].startswith(conf_dir ~ ':/opt/hadoop-' ~ driver_vm_system ~ '/share/hadoop/common/lib/*:')

    - name: Run hdfs without a login shell
      ansible.builtin.command:
        argv: [env, --ignore-environment, "/opt/hadoop-{{ driver_vm_system }}/bin/hdfs", version]
      changed_when: false

    - name: Run the role's verification
      ansible.builtin.import_role:
        name: lambdafs.cluster.driver_vm
        tasks_from: verify.yml

    - name: Check that only λFS hosts have the basic test
      ansible.builtin.stat:
        path: /home/ubuntu/BasicTest.jar
      register: basic_test
      failed_when: basic_test.stat.exists != (driver_vm_system == 'lambdafs')

    - name: Search the journal for the password
      ansible.builtin.command:
        argv: [journalctl, --quiet, --grep, "password = of the scenario"]
      register: journal
      changed_when: false
      failed_when: journal.stdout | length > 0
      no_log: true # else the journal tells of this very search
