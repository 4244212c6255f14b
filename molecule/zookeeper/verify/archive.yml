---
# An archive in the layout of Apache's, built from the package's files
- name: Build and serve a ZooKeeper archive
  hosts: zookeeper-0
  gather_facts: false
  vars:
    archive_name: apache-zookeeper-{{ server.version }}-bin
    folder: /srv/{{ archive_name }}
  tasks:
    - name: Read the version of the package
      lambdafs.cluster._zookeeper_server_info:
        conf_dir: /etc/zookeeper/lambdafs
        data_dir: /data/zookeeper
        log_dir: /disk2/zookeeper/logs
        exporter: /usr/local/lib/lambdafs/zookeeper_exporter.py
      register: server

    - name: Create the archive's directories
      ansible.builtin.file:
        path: "{{ folder }}/{{ item }}"
        state: directory
        mode: "0755"
      loop: [bin, conf, lib]

    - name: Find the jars
      ansible.builtin.find:
        paths: /usr/share/java
        patterns:
          - zookeeper-[0-9]*.jar
          - zookeeper-jute-[0-9]*.jar
          - slf4j-api.jar
          - slf4j-simple.jar
          - netty-*.jar
          - jetty9-*.jar
          - jackson-*.jar
          - commons-*.jar
          - metrics-core.jar
          - snappy-java.jar
          - servlet-api*.jar
        excludes: netty-all*
        file_type: any
      register: jars

    - name: Copy the jars
      ansible.builtin.command:
        argv: "{{ ['cp', '--target-directory=' ~ folder ~ '/lib'] + jars.files | map(attribute='path') }}"
        creates: "{{ folder }}/lib/zookeeper-{{ server.version }}.jar"

    - name: Pack the archive
      ansible.builtin.command:
        argv: [tar, -czf, "{{ folder }}.tar.gz", -C, /srv, "{{ archive_name }}"]
        creates: "{{ folder }}.tar.gz"

    - name: Compute the archive's checksum
      ansible.builtin.stat:
        path: "{{ folder }}.tar.gz"
        checksum_algorithm: sha512
      register: archive

    - name: Serve the archive over HTTP
      ansible.builtin.command:
        argv: [systemd-run, --unit=mirror, --property=WorkingDirectory=/srv, python3, -m, http.server, "8000"]
        creates: /run/systemd/transient/mirror.service

- name: Use the archive
  hosts: zookeeper_archive
  gather_facts: false
  vars:
    zookeeper_hosts: [zookeeper-archive]
    zookeeper_install_method: archive
    archive_name: apache-zookeeper-{{ hostvars['zookeeper-0'].server.version }}-bin
    zookeeper_archive: http://10.77.0.10:8000/{{ archive_name }}.tar.gz
    zookeeper_archive_checksum: "{{ hostvars['zookeeper-0'].archive.stat.checksum }}"
  tasks:
    - name: Deploy ZooKeeper from the archive
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper

    - name: Create the znodes
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: tree.yml

    - name: Verify the live server
      ansible.builtin.import_role:
        name: lambdafs.cluster.zookeeper
        tasks_from: verify.yml

    - name: Check that the server runs the archive's jars
      ansible.builtin.command:
        argv: [pgrep, --full, "/opt/{{ archive_name }}/lib"]
      changed_when: false
