---
- name: The driver reaches the client with the deployment's key
  hosts: driver
  gather_facts: false
  become: true
  become_user: ubuntu
  tasks:
    - name: Log in
      ansible.builtin.command:
        argv: [ssh, -o, BatchMode=yes, 10.76.0.20, hostname]
      register: login
      changed_when: false
      failed_when: login.rc != 0 or login.stdout != 'client'

    - name: Check the effective SSH configuration
      ansible.builtin.command:
        argv: [ssh, -G, 10.76.0.20]
      register: options
      changed_when: false
      failed_when: >-
        'stricthostkeychecking true' not in options.stdout_lines
        or 'identityfile /home/ubuntu/.ssh/id_lambdafs' not in options.stdout_lines

    - name: Check that the client has no private key
      ansible.builtin.stat:
        path: /home/ubuntu/.ssh/id_lambdafs
      register: key
      delegate_to: client
      failed_when: key.stat.exists

    - name: Generate a different host key
      ansible.builtin.command:
        argv: [ssh-keygen, -q, -t, ed25519, -N, "", -f, /tmp/other]
        creates: /tmp/other

    - name: Read the different host key
      ansible.builtin.slurp:
        src: /tmp/other.pub
      register: other

    - name: Check that a host key mismatch is rejected
      ansible.builtin.command:
        argv:
          - ssh
          - -o
          - BatchMode=yes
          - -o
          - KnownHostsCommand=/bin/echo 10.76.0.20 {{ (other.content | b64decode).split()[:2] | join(' ') }}
          - -o
          - UserKnownHostsFile=none
          - 10.76.0.20
          - hostname
      register: refusal
      changed_when: false
      failed_when: "refusal.rc == 0 or 'Host key verification failed' not in refusal.stderr"
