---
- name: Read the checksums of the software bundle
  ansible.builtin.set_fact:
    __driver_vm_bundle: >-
      {{ lookup('lambdafs.cluster.software_bundle', __driver_vm_location, tags=__lambdafs_software_tags | default({})) }}
  when: __driver_vm_has_bundle and __driver_vm_bundle is not defined
