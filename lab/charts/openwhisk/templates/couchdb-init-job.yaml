{{- if .Values.db.wipeAndInit }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-init-couchdb
  labels:
    name: {{ .Release.Name }}-init-couchdb
{{ include "openwhisk.labels" . | indent 4 }}
spec:
  backoffLimit: 3
  template:
    metadata:
      labels:
        name: {{ .Release.Name }}-init-couchdb
{{ include "openwhisk.labels" . | indent 8 }}
    spec:
      restartPolicy: Never
      containers:
        - name: init-couchdb
          image: "{{ .Values.utility.imageName }}:{{ .Values.utility.imageTag }}"
          env:
            - name: DB_HOST
              value: {{ .Release.Name }}-couchdb
            - name: API_HOST
              value: {{ .Values.whisk.ingress.apiHostName | quote }}
{{- end }}
