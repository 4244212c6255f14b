# A real process in the lab. It also does the work of nginx and the invokers, and stores its data in CouchDB's volume
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-controller
  labels:
    name: {{ .Release.Name }}-controller
{{ include "openwhisk.labels" . | indent 4 }}
spec:
  serviceName: {{ .Release.Name }}-controller
  podManagementPolicy: Parallel
  replicas: {{ .Values.controller.replicaCount }}
  selector:
    matchLabels:
      name: {{ .Release.Name }}-controller
  template:
    metadata:
      labels:
        name: {{ .Release.Name }}-controller
{{ include "openwhisk.labels" . | indent 8 }}
    spec:
{{ include "openwhisk.waitForStores" . | indent 6 }}
      containers:
        - name: controller
          image: "{{ .Values.controller.imageName }}:{{ .Values.controller.imageTag }}"
          args:
            - --cluster=$(LAMBDAFS_LAB_CLUSTER)
            - --state=$(LAMBDAFS_LAB_CLUSTER)/couchdb
            - --auth=/etc/whisk-auth
            - --tls-cert=/etc/nginx/certs/tls.crt
            - --tls-key=/etc/nginx/certs/tls.key
            - --handler=lab.hadoop.namenode_handler:handle
          ports:
            - name: http
              containerPort: 80
            - name: https
              containerPort: 443
          env:
            # The invoker's: actions run in this pod too
            - name: INVOKER_OPTS
              value: "{{ .Values.invoker.options }}"
            - name: RUNTIMES_MANIFEST
              value: {{ .Files.Get .Values.whisk.runtimes | quote }}
{{ include "openwhisk.limitsEnvVars" . | indent 12 }}
          volumeMounts:
            - name: whisk-auth
              mountPath: /etc/whisk-auth
            - name: nginx-certs
              mountPath: /etc/nginx/certs
      volumes:
        - name: whisk-auth
          secret:
            secretName: {{ .Release.Name }}-whisk.auth
        - name: nginx-certs
          secret:
            secretName: {{ .Release.Name }}-nginx
