# Pods that run nothing in the lab, as far as their scheduling and their volumes matter
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-invoker
  labels:
    name: {{ .Release.Name }}-invoker
{{ include "openwhisk.labels" . | indent 4 }}
spec:
  serviceName: {{ .Release.Name }}-invoker
  podManagementPolicy: Parallel
  replicas: {{ .Values.invoker.containerFactory.kubernetes.replicaCount }}
  selector:
    matchLabels:
      name: {{ .Release.Name }}-invoker
  template:
    metadata:
      labels:
        name: {{ .Release.Name }}-invoker
{{ include "openwhisk.labels" . | indent 8 }}
    spec:
      {{- if .Values.affinity.enabled }}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: openwhisk-role
                    operator: In
                    values: [{{ .Values.affinity.invokerNodeLabel }}]
      {{- end }}
{{ include "openwhisk.waitFor" (dict "Values" .Values "components" (list "controller")) | indent 6 }}
      containers:
        - name: invoker
          image: "{{ .Values.invoker.imageName }}:{{ .Values.invoker.imageTag }}"
          env:
            - name: INVOKER_OPTS
              value: "{{ .Values.invoker.options }}"
            - name: RUNTIMES_MANIFEST
              value: {{ .Files.Get .Values.whisk.runtimes | quote }}
            - name: CONFIG_whisk_containerPool_userMemory
              value: {{ .Values.whisk.containerPool.userMemory | quote }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-kafka
  labels:
    name: {{ .Release.Name }}-kafka
{{ include "openwhisk.labels" . | indent 4 }}
spec:
  serviceName: {{ .Release.Name }}-kafka
  podManagementPolicy: Parallel
  replicas: {{ .Values.kafka.replicaCount }}
  selector:
    matchLabels:
      name: {{ .Release.Name }}-kafka
  template:
    metadata:
      labels:
        name: {{ .Release.Name }}-kafka
{{ include "openwhisk.labels" . | indent 8 }}
    spec:
      containers:
        - name: kafka
          image: "{{ .Values.kafka.imageName }}:{{ .Values.kafka.imageTag }}"
{{- if .Values.k8s.persistence.enabled }}
          volumeMounts:
            - name: {{ .Release.Name }}-kafka-pvc
              mountPath: /kafka
  volumeClaimTemplates:
    - metadata:
        name: {{ .Release.Name }}-kafka-pvc
      spec:
{{- include "openwhisk.storageClass" . | indent 8 }}
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: {{ .Values.kafka.persistence.size }}
{{- end }}
{{- if .Values.scheduler.enabled }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-scheduler
  labels:
    name: {{ .Release.Name }}-scheduler
{{ include "openwhisk.labels" . | indent 4 }}
spec:
  serviceName: {{ .Release.Name }}-scheduler
  podManagementPolicy: Parallel
  replicas: 1
  selector:
    matchLabels:
      name: {{ .Release.Name }}-scheduler
  template:
    metadata:
      labels:
        name: {{ .Release.Name }}-scheduler
{{ include "openwhisk.labels" . | indent 8 }}
    spec:
{{ include "openwhisk.waitForStores" . | indent 6 }}
      containers:
        - name: scheduler
          image: "{{ .Values.scheduler.imageName }}:{{ .Values.scheduler.imageTag }}"
          env:
            - name: CONFIG_whisk_etcd_lease_timeout
              value: {{ .Values.etcd.leaseTimeout | quote }}
{{- end }}
{{- if and .Values.scheduler.enabled (not .Values.etcd.external) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-etcd
  labels:
    name: {{ .Release.Name }}-etcd
{{ include "openwhisk.labels" . | indent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      name: {{ .Release.Name }}-etcd
  template:
    metadata:
      labels:
        name: {{ .Release.Name }}-etcd
{{ include "openwhisk.labels" . | indent 8 }}
    spec:
      containers:
        - name: etcd
          image: "{{ .Values.etcd.imageName }}:{{ .Values.etcd.imageTag }}"
{{- if .Values.k8s.persistence.enabled }}
      # As in the real chart, the container does not mount it
      volumes:
        - name: etcd-dir
          persistentVolumeClaim:
            claimName: {{ .Release.Name }}-etcd-pvc
{{- end }}
{{- end }}
