---
- name: Test volume provisioning
  block:
    - name: Create a test PersistentVolumeClaim and a pod that mounts it
      kubernetes.core.k8s:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        namespace: default
        definition:
          - apiVersion: v1
            kind: PersistentVolumeClaim
            metadata:
              name: "{{ __aws_eks_check_name }}"
            spec:
              accessModes: [ReadWriteOnce]
              resources:
                requests:
                  storage: 1Gi
          - apiVersion: v1
            kind: Pod
            metadata:
              name: "{{ __aws_eks_check_name }}"
            spec:
              terminationGracePeriodSeconds: 0
              containers:
                - name: pause
                  image: "{{ aws_eks_check_image }}"
                  volumeMounts:
                    - name: volume
                      mountPath: /volume
              volumes:
                - name: volume
                  persistentVolumeClaim:
                    claimName: "{{ __aws_eks_check_name }}"
      register: __aws_eks_test_objects
      changed_when: false # both are deleted at the end of this block

    - name: Wait until the test pod is ready
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: Pod
        namespace: default
        name: "{{ __aws_eks_check_name }}"
        wait: true
        wait_sleep: 1
        wait_timeout: "{{ aws_eks_check_timeout }}"
        wait_condition:
          type: Ready
          status: "True"
      register: __aws_eks_volume_check
  rescue:
    - name: Read the Kubernetes events of the test claim and pod
      kubernetes.core.k8s_info:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        kind: Event
        namespace: default
      register: __aws_eks_events

    - name: Fail because no volume was provisioned
      ansible.builtin.fail:
        msg: >-
          Found no volume for a claim of StorageClass {{ lambdafs_eks_storage_class }} within {{ aws_eks_check_timeout }} s
          ({{ ansible_failed_result | lambdafs.cluster._failure_text }}); Kubernetes events:
          {{ __aws_eks_events.resources | selectattr('involvedObject.uid', 'defined')
             | selectattr('involvedObject.uid', 'in', __aws_eks_test_uids)
             | map(attribute='message') | unique | join('; ') or 'none' }}. Expected a pod with its volume:
          fix the aws-ebs-csi-driver add-on or its IAM role {{ __aws_eks_role_name }}-csi, and run again.
      vars:
        # The events of earlier checks have the same object names
        __aws_eks_test_uids: "{{ __aws_eks_test_objects.result.results | default([]) | map(attribute='result.metadata.uid') }}"
  always:
    - name: Delete the test pod and claim
      kubernetes.core.k8s:
        kubeconfig: "{{ __lambdafs_kubeconfig }}"
        state: absent
        api_version: v1
        kind: "{{ item }}"
        namespace: default
        name: "{{ __aws_eks_check_name }}"
        wait: true
        wait_sleep: 1
        wait_timeout: "{{ aws_eks_check_timeout }}"
      loop: [Pod, PersistentVolumeClaim]
      changed_when: false # both exist only for this test
