---
DOCUMENTATION:
  name: ndb_needed_disk
  version_added: 0.2.0
  short_description: Estimate the disk space that a data node needs
  description:
    - Estimates the disk space for the checkpoints and redo log of a data node on a VM of the given size. Unset parameters
      are sized for that VM in the same way as by M(lambdafs.cluster.ndb_config).
    - This filter is internal to the collection. Do not use it in your own playbooks.
  author:
    - lambdafs.cluster developers (@lambdafs)
  positional: memory_mb, cpus, deployments, replicas
  options:
    _input:
      description: Data node parameters, by their NDB names. An empty value counts as unset.
      type: dict
      required: true
    memory_mb:
      description: Memory of the VM in MiB.
      type: int
      required: true
    cpus:
      description: Number of CPUs of the VM.
      type: int
      required: true
    deployments:
      description: Number of NameNode deployments.
      type: int
      required: true
    replicas:
      description:
        - Number of replicas. If set, the estimate includes the data node's share of a backup of the full database.
      type: int
      default: 0

EXAMPLES: |
  - name: Show the disk space that a data node needs
    ansible.builtin.debug:
      msg: "{{ ({'DataMemory': '8G'} | lambdafs.cluster.ndb_needed_disk(32768, 8, 20)).needed_gib }} GiB"

RETURN:
  _value:
    description:
      - C(data_memory) is the C(DataMemory) parameter. C(checkpoints_gib), C(redo_log_gib), C(backup_gib) and
        C(needed_gib) (their sum plus a margin) are in whole GiB.
    type: dict
    sample: {data_memory: 8G, checkpoints_gib: 13, redo_log_gib: 8, backup_gib: 0, needed_gib: 22}
