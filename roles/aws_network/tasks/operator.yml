---
- name: Find the operator's address
  ansible.builtin.uri:
    url: "{{ lambdafs_operator_address_url }}"
    return_content: true
    timeout: 10
  register: __aws_network_operator
  check_mode: false

- name: Refuse an answer that is no address
  ansible.builtin.assert:
    that: __aws_network_operator.content | trim is ansible.utils.ipv4_address
    fail_msg: >-
      Found {{ __aws_network_operator.content | trim | truncate(60) | to_json }} at
      {{ lambdafs_operator_address_url }}, expected the IPv4 address of this machine as the Internet sees it:
      set lambdafs_operator_cidrs.
    quiet: true
