---
- name: Look at the certificate of OpenWhisk's API
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: look_at_certificate.yml
    public: true
  when: lambdafs_eks | bool

- name: Look at the key pair of drivers and clients
  ansible.builtin.include_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: look_at_key.yml
    public: true

- name: Check that there is something to renew
  ansible.builtin.assert:
    that: item.ok
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - ok: "{{ __renew_existing | length > 0 }}"
      message: >-
        found neither the file systems' account in NDB nor a certificate of OpenWhisk, expected one of them: run site.yml first
    - ok: "{{ __renew_now | difference(__renew_existing | map(attribute='key')) | length == 0 }}"
      message: >-
        renew_now has {{ __renew_now | join(', ') }}, expected what the deployment has:
        {{ __renew_existing | map(attribute='key') | join(', ') }}
    - ok: "{{ __renew_now | intersect(__renew_given) | length == 0 }}"
      message: >-
        {{ __renew_now | intersect(__renew_given) | map('extract', __renew_found, 'setting') | join(', ') }} is given, expected it
        empty, since the playbook makes the new one: change that setting and run site.yml
  loop_control:
    label: "{{ item.message }}"

- name: Tell what has to be given to all that use it
  ansible.builtin.set_fact:
    renew_due: "{{ __renew_begun + __renew_made }}"
    __renew_makes: "{{ __renew_made }}"

- name: Say it
  ansible.builtin.debug:
    msg: "{{ __renew_lines }}"

- name: Check that OpenWhisk can be given what is new, before it is made
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: preflight.yml
  when: lambdafs_eks | bool and renew_due | intersect(['certificate', 'ndb_password']) | length > 0

- name: Make another certificate
  ansible.builtin.include_role:
    name: lambdafs.cluster.eks_openwhisk
    tasks_from: renew_certificate.yml
  when: "'certificate' in __renew_makes"

- name: Make another key pair
  ansible.builtin.include_role:
    name: lambdafs.cluster.driver_vm
    tasks_from: renew_key.yml
  when: "'ssh_key' in __renew_makes"

# NDB takes it later in the run. Until then clients go on with the old one
- name: Make another password
  ansible.builtin.copy:
    content: "{{ __lambdafs_new_password }}"
    dest: "{{ __lambdafs_ndb_password_file }}"
    mode: "0600"
  no_log: true
  diff: false
  when: "'ndb_password' in __renew_makes"

- name: Share it before it is used
  ansible.builtin.include_role:
    name: lambdafs.cluster.state
    tasks_from: save.yml
  when: __renew_makes | length > 0
