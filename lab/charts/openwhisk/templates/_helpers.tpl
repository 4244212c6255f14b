{{- define "openwhisk.labels" -}}
heritage: {{ .Release.Service | quote }}
release: {{ .Release.Name | quote }}
chart: "{{ .Chart.Name }}-{{ .Chart.Version }}"
app: {{ printf "%s-openwhisk" .Release.Name }}
{{- end -}}

{{- define "openwhisk.storageClass" -}}
{{- if not .Values.k8s.persistence.hasDefaultStorageClass }}
storageClassName: {{ .Values.k8s.persistence.explicitStorageClass }}
{{- end }}
{{- end -}}

{{- define "openwhisk.limitsEnvVars" -}}
- name: LIMITS_ACTIONS_INVOKES_PERMINUTE
  value: {{ .Values.whisk.limits.actionsInvokesPerminute | int64 | quote }}
- name: LIMITS_ACTIONS_INVOKES_CONCURRENT
  value: {{ .Values.whisk.limits.actionsInvokesConcurrent | int64 | quote }}
{{- range $variable, $limit := dict "timeLimit" "time" "memory" "memory" "concurrencyLimit" "concurrency" "logLimit" "log" }}
{{- range $bound := list "min" "max" "std" }}
- name: CONFIG_whisk_{{ $variable }}_{{ $bound }}
  value: {{ index $.Values.whisk.limits.actions $limit $bound | toString | quote }}
{{- end }}
{{- end }}
{{- end -}}

{{/* Init containers. The lab's kubelet starts the pod when the components in their names are ready */}}
{{- define "openwhisk.waitFor" -}}
initContainers:
{{- range .components }}
  - name: wait-for-{{ . }}
    image: "{{ $.Values.busybox.imageName }}:{{ $.Values.busybox.imageTag }}"
{{- end }}
{{- end -}}

{{/* As in the real chart, only a release that wipes the database waits for it */}}
{{- define "openwhisk.waitForStores" -}}
{{- $etcd := and .Values.scheduler.enabled (not .Values.etcd.external) | ternary "etcd" "" }}
{{- $stores := list $etcd (.Values.db.wipeAndInit | ternary "couchdb" "") | compact }}
{{- include "openwhisk.waitFor" (dict "Values" .Values "components" $stores) }}
{{- end -}}
