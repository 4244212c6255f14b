---
- name: Report volume settings that do not apply
  ansible.builtin.debug:
    msg: "{{ __aws_compute_volume_plan.notes }}"
  when: __aws_compute_volume_plan.notes | length > 0

- name: Tag the volumes whose file systems have to grow
  amazon.aws.ec2_tag:
    region: "{{ lambdafs_region }}"
    resource: "{{ item.id }}"
    tags:
      FileSystemGrowth: pending
  loop: "{{ __aws_compute_volume_plan.modify | selectattr('changes.size', 'defined') }}"
  loop_control:
    label: "{{ item.name }}"

- name: Modify the volumes
  lambdafs.cluster._ec2_volumes:
    region: "{{ lambdafs_region }}"
    volumes: "{{ __aws_compute_volume_plan.modify }}"
  register: __aws_compute_modified
  when: __aws_compute_volume_plan.modify | length > 0

- name: Report the volumes that EC2 cannot modify yet
  ansible.builtin.debug:
    msg: "{{ __aws_compute_deferred.values() | list }}"
  when: __aws_compute_deferred | length > 0

- name: Record the volume settings that EC2 has accepted
  ansible.builtin.import_tasks: sizing.yml
  when: __aws_compute_volume_plan.modify | length > 0
