---
# The containers are hosts of examples/inventory.yml. Podman connects to them by name, so ansible_host is overridden
platforms:
  - name: zookeeper-0
    image: &image ${LAMBDAFS_VM_IMAGE:-localhost/base:1}
    ip: 10.77.0.10
  - name: zookeeper-1
    image: *image
    ip: 10.77.0.11
  - name: zookeeper-2
    image: *image
    ip: 10.77.0.12
  # Standalone; installs ZooKeeper from an archive
  - name: zookeeper-archive
    image: *image
    ip: 10.77.0.20
    groups: [zookeeper_archive]
provisioner:
  inventory:
    host_vars:
      # Indexes are not in the order of the names: ids must come from them
      zookeeper-0: {ansible_host: zookeeper-0, lambdafs_index: "2"}
      zookeeper-1: {ansible_host: zookeeper-1, lambdafs_index: "0"}
      zookeeper-2: {ansible_host: zookeeper-2, lambdafs_index: "1"}
      zookeeper-archive: {lambdafs_index: "0", private_ip_address: 10.77.0.20}
      localhost: {ansible_python_interpreter: "{{ ansible_playbook_python }}"}
    group_vars:
      all:
        zookeeper_heap_mb: 256
  playbooks:
    create: ../resources/create.yml
    destroy: ../resources/destroy.yml
