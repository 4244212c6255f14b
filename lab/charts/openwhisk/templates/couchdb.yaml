# A real process in the lab
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-couchdb
  labels:
    name: {{ .Release.Name }}-couchdb
{{ include "openwhisk.labels" . | indent 4 }}
spec:
{{- if .Values.k8s.persistence.enabled }}
  strategy:
    type: Recreate
{{- end }}
  replicas: 1
  selector:
    matchLabels:
      name: {{ .Release.Name }}-couchdb
  template:
    metadata:
      labels:
        name: {{ .Release.Name }}-couchdb
{{ include "openwhisk.labels" . | indent 8 }}
    spec:
      containers:
        - name: couchdb
          image: "{{ .Values.db.imageName }}:{{ .Values.db.imageTag }}"
          args: [--data=/opt/couchdb/data]
          ports:
            - name: couchdb
              containerPort: 5984
          env:
            {{- range $variable, $key := dict "COUCHDB_USER" "db_username" "COUCHDB_PASSWORD" "db_password" }}
            - name: {{ $variable }}
              valueFrom:
                secretKeyRef:
                  name: {{ $.Release.Name }}-db.auth
                  key: {{ $key }}
            {{- end }}
          volumeMounts:
            - name: database-storage
              mountPath: /opt/couchdb/data
      volumes:
        - name: database-storage
{{- if .Values.k8s.persistence.enabled }}
          persistentVolumeClaim:
            claimName: {{ .Release.Name }}-couchdb-pvc
{{- else }}
          emptyDir: {}
{{- end }}
