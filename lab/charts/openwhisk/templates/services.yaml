apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nginx
  {{- if eq .Values.whisk.ingress.type "LoadBalancer" }}
  annotations:
    {{- range $key, $value := .Values.whisk.ingress.annotations }}
    {{ $key }}: {{ $value | quote }}
    {{- end }}
  {{- end }}
  labels:
    name: {{ .Release.Name }}-nginx
{{ include "openwhisk.labels" . | indent 4 }}
spec:
  type: {{ .Values.whisk.ingress.type }}
  selector:
    name: {{ .Release.Name }}-controller
  # with awsSSL, TLS ends in the load balancer
  ports:
    - name: http
      port: {{ .Values.nginx.httpPort }}
      targetPort: http
    - name: https
      port: {{ .Values.nginx.httpsPort }}
      {{- if eq .Values.whisk.ingress.type "NodePort" }}
      nodePort: {{ .Values.nginx.httpsNodePort }}
      {{- end }}
      targetPort: {{ eq (toString .Values.whisk.ingress.awsSSL) "true" | ternary "http" "https" }}
{{- range $name := list "controller" "invoker" "kafka" }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels:
{{ include "openwhisk.labels" $ | indent 4 }}
spec:
  clusterIP: None
  selector:
    name: {{ $.Release.Name }}-{{ $name }}
{{- end }}
