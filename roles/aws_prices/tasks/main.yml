---
- name: Query the AWS Price List API
  lambdafs.cluster._aws_prices_info:
    region: "{{ lambdafs_region }}"
    instance_types: "{{ aws_prices_instance_types }}"
    spot_instance_types: "{{ _aws_prices_spot_types | default([]) }}"
    path: "{{ __lambdafs_state_dir }}/prices.json"
  register: __aws_prices_queried
  when: aws_prices_ask | bool

- name: Store the prices as a fact
  ansible.builtin.set_fact:
    aws_prices_found: "{{ __aws_prices_queried.prices | default({}) }}"

- name: Report that the bundled price list is used
  ansible.builtin.debug:
    msg: >-
      Could not query the AWS Price List API ({{ __aws_prices_queried.problem }}), so the collection's bundled prices are used.
      Grant the pricing:GetProducts permission, or set aws_prices_ask=false to skip the query.
  when: __aws_prices_queried.problem | default('') | length > 0
