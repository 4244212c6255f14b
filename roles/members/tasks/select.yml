---
- name: Group the VMs that later plays skip
  ansible.builtin.add_host:
    name: "{{ item.1 }}"
    groups: ["{{ item.0.key }}"]
  loop: "{{ __members_excluded_hosts | dict2items | subelements('value') }}"
  loop_control:
    label: "{{ item.1 }}"
  changed_when: false
