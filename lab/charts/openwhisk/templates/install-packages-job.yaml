# Always fails. The real Job fails when it cannot clone from GitHub or run `npm install`, and no value switches it off
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-install-packages
  labels:
    name: {{ .Release.Name }}-install-packages
{{ include "openwhisk.labels" . | indent 4 }}
spec:
  backoffLimit: 0
  template:
    metadata:
      labels:
        name: {{ .Release.Name }}-install-packages
{{ include "openwhisk.labels" . | indent 8 }}
    spec:
      restartPolicy: Never
      containers:
        - name: install-packages
          image: "{{ dir .Values.db.imageName }}/fail" # from the registry of the lab's images
          env:
            - name: API_HOST
              value: {{ .Values.whisk.ingress.apiHostName | quote }}
