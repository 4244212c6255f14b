# Runs nothing in the lab, where the controller's process does its work and that of the queue
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-nginx
  labels:
    name: {{ .Release.Name }}-nginx
{{ include "openwhisk.labels" . | indent 4 }}
spec:
  replicas: {{ .Values.nginx.replicaCount }}
  selector:
    matchLabels:
      name: {{ .Release.Name }}-nginx
  template:
    metadata:
      labels:
        name: {{ .Release.Name }}-nginx
{{ include "openwhisk.labels" . | indent 8 }}
    spec:
      {{- if .Values.affinity.enabled }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  name: {{ .Release.Name }}-nginx
      {{- end }}
      volumes:
        - name: nginx-conf
          configMap:
            name: {{ .Release.Name }}-nginx
{{ include "openwhisk.waitFor" (dict "Values" .Values "components" (list "controller")) | indent 6 }}
      containers:
        - name: nginx
          image: "{{ .Values.nginx.imageName }}:{{ .Values.nginx.imageTag }}"
          env:
            # As the real nginx, it exits if this is the name of no Service
            - name: RESOLVER
              value: {{ .Values.k8s.dns | quote }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-nginx
  labels:
{{ include "openwhisk.labels" . | indent 4 }}
data:
  # The part of the real configuration that decides where a request goes. A unit test runs it
  nginx.conf: |
    events {}
    http {
      access_log off;
      client_max_body_size 50M;
      proxy_http_version 1.1;
      proxy_set_header Connection "";
      upstream controllers {
        server {{ .Release.Name }}-controller.{{ .Release.Namespace }}.svc:{{ .Values.controller.port }} fail_timeout=60s;
        keepalive 512;
      }
      server {
        listen {{ .Values.nginx.httpPort }};
        location /api/v1/web {
          proxy_pass http://controllers;
          proxy_read_timeout 75s;
        }
        set $apigw {{ .Release.Name }}-apigateway.{{ .Release.Namespace }}.svc;
        location /api/v1 {
          proxy_pass http://controllers;
          proxy_read_timeout 75s;
        }
        {{- range $path, $port := dict "/api" .Values.apigw.mgmtPort "/v1/health-check" .Values.apigw.apiPort "/v2" .Values.apigw.apiPort }}
        location {{ $path }} {
          proxy_pass http://$apigw:{{ $port }};
        }
        {{- end }}
        location / {
          proxy_pass http://controllers;
          proxy_read_timeout 75s;
        }
      }
    }
