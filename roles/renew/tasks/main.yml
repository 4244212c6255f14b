---
- name: Inspect the OpenWhisk API certificate
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: inspect_certificate.yml
    public: true
  when: lambdafs_eks | bool

- name: Inspect the SSH key pair of drivers and clients
  ansible.builtin.include_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: inspect_key.yml
    public: true

- name: Check that the secrets exist and can be rotated
  ansible.builtin.assert:
    that: __renew_plan.problems | length == 0
    fail_msg: "{{ __renew_plan.problems | join('; ') }}"
    quiet: true

- name: Record which secrets to rotate
  ansible.builtin.set_fact:
    renew_due: "{{ __renew_plan.resume + __renew_plan.generate }}"
    __renew_generates: "{{ __renew_plan.generate }}"

- name: Report the state of each secret
  ansible.builtin.debug:
    msg: "{{ __renew_plan.lines }}"

- name: Check that OpenWhisk can be updated before generating new secrets
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: preflight.yml
  when: lambdafs_eks | bool and renew_due | intersect(['certificate', 'namenode_key', 'ndb_password']) | length > 0

# First, because it checks that the release has a key to rotate
- name: Generate a new key for the NameNodes
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: renew_namenode_key.yml
  when: "'namenode_key' in __renew_generates"

- name: Record that the key rotation has started
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_started:
      rotation: [namenode_key]
  when: "'namenode_key' in __renew_generates"

- name: Generate a new OpenWhisk API certificate
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: renew_certificate.yml
  when: "'certificate' in __renew_generates"

- name: Generate a new SSH key pair
  ansible.builtin.include_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: renew_key.yml
  when: "'ssh_key' in __renew_generates"

- name: Record that the password rotation has started
  ansible.builtin.import_role:
    name: lambdafs.cluster.state
    tasks_from: operation.yml
  vars:
    _state_started:
      rotation: [ndb_password]
  when: "'ndb_password' in __renew_generates"

# NDB receives it later in the run. Until then, clients keep using the old one
- name: Generate a new database password
  ansible.builtin.copy:
    content: "{{ __lambdafs_new_password }}"
    dest: "{{ __lambdafs_ndb_password_file }}"
    mode: "0600"
  no_log: true
  diff: false
  when: "'ndb_password' in __renew_generates"

- name: Save the new secrets to the shared state before they are used
  ansible.builtin.include_role:
    name: lambdafs.cluster.state
    tasks_from: save.yml
  when: __renew_generates | length > 0
