---
- name: Detect the public IP address of the control node
  ansible.builtin.uri:
    url: "{{ lambdafs_operator_address_url }}"
    return_content: true
    timeout: 10
  register: _aws_network_operator
  no_log: true # the URL may have a token
  check_mode: false

- name: Check that the detected address is an IPv4 address
  ansible.builtin.assert:
    that: _aws_network_operator.content | trim is ansible.utils.ipv4_address
    fail_msg: >-
      Found {{ _aws_network_operator.content | trim | truncate(60) | to_json }} at
      {{ lookup('lambdafs.cluster._redacted', value=lambdafs_operator_address_url) }}, expected the public IPv4 address of
      the control node: set lambdafs_operator_cidrs.
    quiet: true
