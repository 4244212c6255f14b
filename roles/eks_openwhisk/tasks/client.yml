---
# Runs on a VM, after main.yml on the control node
- name: Install the OpenWhisk certificate and .wskprops
  become: true
  vars:
    __eks_openwhisk_client_files: "{{ __eks_openwhisk_client_access | lambdafs.cluster._openwhisk_client_files }}"
  tags: [openwhisk, configure]
  block:
    - name: Install the OpenWhisk certificate
      lambdafs.cluster._vm_files:
        record: true
        files: "{{ __eks_openwhisk_client_files | rejectattr('owner', 'defined') }}"

    - name: Write .wskprops
      lambdafs.cluster._vm_files:
        files: "{{ __eks_openwhisk_client_files | selectattr('owner', 'defined') }}"
      become: true
      vars:
        ansible_become_user: "{{ lambdafs_ssh_user }}" # the home may deny root
      throttle: 1 # and the drivers may share it
