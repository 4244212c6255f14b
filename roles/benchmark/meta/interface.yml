---
inputs:
  _benchmark_experiment: >-
    what the manifest records about the build and the namespace of an experiment's run. If it has `client`, every VM must have
    that `checksum` of Hadoop and that `program_checksum` of the utility
  _benchmark_keeper: the VM to which keep.yml copies results, if it is not the current host
  _benchmark_to_keep: the directory that keep.yml copies, if it is not that of the last run
results:
  _benchmark_client: the checksums of Hadoop and the utility on the leader; defined after client.yml
