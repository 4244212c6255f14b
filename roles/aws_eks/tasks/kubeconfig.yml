---
- name: Write the kubeconfig and its token helper
  lambdafs.cluster._vm_files:
    files:
      - path: "{{ __lambdafs_kubeconfig | dirname }}"
        state: directory
        mode: "0700"
        force: false
      - path: "{{ __aws_eks_token_helper }}"
        content: "{{ lookup('ansible.builtin.template', 'eks_token.sh.j2') }}"
        mode: "0700"
      - path: "{{ __lambdafs_kubeconfig }}"
        content: "{{ lookup('ansible.builtin.template', 'kubeconfig.yml.j2') }}"
        mode: "0600"
