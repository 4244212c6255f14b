---
- name: Record the NameNode jar
  lambdafs.cluster._deployment_software:
    region: "{{ lambdafs_region }}"
    store: "{{ __lambdafs_records }}"
    files:
      eks_openwhisk_namenode_jar:
        source: "{{ __eks_openwhisk_jar.source }}"
        checksum: "sha256:{{ __eks_openwhisk_jar.checksum or _driver_vm_jar.checksum }}"
    known_tags: "{{ __eks_openwhisk_jar.known_tags }}"
  no_log: true # a URL may have a login
  when:
    - __eks_openwhisk_responds and __lambdafs_software_tags is defined
    - eks_openwhisk_namenode_jar is truthy or __eks_openwhisk_jar.is_discarded
