---
# Must run before anything is installed, because apt runs needrestart
- name: Keep upgrades from restarting the services of all VMs at once
  lambdafs.cluster._vm_files:
    record: true
    files: ["{{ __lambdafs_needrestart }}"]
