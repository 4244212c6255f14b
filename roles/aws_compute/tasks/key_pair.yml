---
- name: Look up a key pair that the deployment did not create
  amazon.aws.ec2_key_info:
    region: "{{ lambdafs_region }}"
    filters:
      key-name: "{{ lambdafs_key_name }}"
  register: __aws_compute_key_pair
  when: lambdafs_key_name not in __lambdafs_listed.key_pairs | map(attribute='key_name')

# An existing key pair is used as it is. With the deployment's tags, teardown would delete it
- name: Import the SSH public key as an EC2 key pair
  amazon.aws.ec2_key:
    region: "{{ lambdafs_region }}"
    name: "{{ lambdafs_key_name }}"
    key_material: "{{ __lambdafs_ssh_public_key }}"
    force: false
    tags: "{{ __lambdafs_tags | combine({'Name': lambdafs_key_name}) }}"
    purge_tags: false
  when:
    - lambdafs_ssh_public_key | length > 0 or lambdafs_ssh_public_key_file is file
    - __aws_compute_key_pair is not skipped and __aws_compute_key_pair.keypairs | length == 0
