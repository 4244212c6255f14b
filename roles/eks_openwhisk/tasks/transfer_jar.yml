---
# Runs on eks_openwhisk_client, if the selected jar is not the one in that host's Hadoop
- name: Report the remembered NameNode jar
  ansible.builtin.debug:
    msg: >-
      The NameNodes keep the jar {{ __eks_openwhisk_jar.checksum[:12] }} from {{ __eks_openwhisk_jar.source }};
      -e eks_openwhisk_namenode_jar=none returns to the jar of the driver's Hadoop
  when: __eks_openwhisk_jar.is_remembered

- name: Reject a path that names two different jars
  when:
    - __eks_openwhisk_jar.upload | length > 0
    - eks_openwhisk_namenode_jar | lambdafs.cluster._or_empty is not match('file://|$')
  block:
    - name: Check for a jar at the same path on the driver
      lambdafs.cluster._namenode_jar_info:
        path: "{{ eks_openwhisk_namenode_jar | lambdafs.cluster._or_empty }}"
      register: __eks_openwhisk_namesake

    - name: Check that the path of the NameNode jar is unambiguous
      ansible.builtin.assert:
        that: __eks_openwhisk_namesake.checksum in ['', __eks_openwhisk_jar.checksum]
        fail_msg: >-
          {{ eks_openwhisk_namenode_jar }} differs between the control node and {{ eks_openwhisk_client }}, expected one jar:
          rename one, or set eks_openwhisk_namenode_jar to {{ __eks_openwhisk_jar.source }} for the control node's
        quiet: true

- name: Record the copy of the jar for the teardown
  lambdafs.cluster._record_paths:
    paths: ["{{ __eks_openwhisk_jar.path }}"]
  become: true
  when: (__eks_openwhisk_jar.url or __eks_openwhisk_jar.upload) | length > 0 and eks_openwhisk_client != 'localhost'

- name: Create a directory for the NameNode jar
  ansible.builtin.file:
    path: "{{ __eks_openwhisk_jar.path | dirname }}"
    state: directory
    mode: "0755"
  when: (__eks_openwhisk_jar.url or __eks_openwhisk_jar.upload) | length > 0

- name: Download the NameNode jar
  lambdafs.cluster._download:
    url: "{{ __eks_openwhisk_jar.url }}"
    setting: eks_openwhisk_namenode_jar
    dest: "{{ __eks_openwhisk_jar.path }}"
    checksum: "sha256:{{ __eks_openwhisk_jar.checksum }}"
    mode: "0644"
  register: __eks_openwhisk_download
  retries: 3
  delay: 5
  until: __eks_openwhisk_download is succeeded
  when: __eks_openwhisk_jar.url | length > 0

- name: Upload the NameNode jar
  ansible.builtin.copy:
    src: "{{ __eks_openwhisk_jar.upload }}"
    dest: "{{ __eks_openwhisk_jar.path }}"
    mode: "0644"
  when: __eks_openwhisk_jar.upload | length > 0
