# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Adds the queue to OpenWhisk's chart: an HAProxy container in the pod of nginx, and a location that leads to it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from textwrap import indent
from typing import Any

QUEUE_KEY = "lambdafsQueue"
"""The value that describes the queue. A release without it has none."""
ADMITS = "QUEUE_ADMITS"
"""The container's environment variable with the concurrency and the limits, as JSON."""

_UPSTREAM = re.compile(r"upstream controllers \{.*?^ *server ([^\n]+?)(?: \w+=\w+)*;", re.MULTILINE | re.DOTALL)
_ROOT_LOCATION = re.compile(r"^( *)location / \{", re.MULTILINE)
_READ_TIMEOUT = re.compile(r"proxy_read_timeout \w+;.*")
_NGINX_CONTAINER = re.compile(r"^ *containers:\n(?=( *)- name: nginx$)", re.MULTILINE)
_VOLUME = re.compile(r"^(?=( *)- name: nginx-conf\n *configMap:)", re.MULTILINE)
_REPLICAS = re.compile(r"^(?=( *)replicas: \{\{ *\.Values\.nginx\.replicaCount)", re.MULTILINE)

# The queue's container. QUEUE_SHA256 replaces the pod when the queue's values change, because nginx never reloads them
_CONTAINER = """\
- name: queue
  image: "{{- .Values.docker.registry.name -}}{{ with .Values.lambdafsQueue }}{{ .imageName }}:{{ .imageTag }}{{ end }}"
  imagePullPolicy: IfNotPresent
  env:
    - name: CONTROLLER
      value: '%(controller)s'
    - name: %(admits)s
      value: {{ .Values.lambdafsQueue.admits | toJson | quote }}
    - name: QUEUE_SHA256
      value: {{ .Values.lambdafsQueue | toJson | sha256sum | quote }}
  ports:
    - name: queue
      containerPort: {{ .Values.lambdafsQueue.port }}
  readinessProbe:
    httpGet:
      path: /ready
      port: {{ .Values.lambdafsQueue.port }}
    periodSeconds: 2
    timeoutSeconds: 30
  securityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop: [ALL]
  volumeMounts:
    - name: queue
      mountPath: /usr/local/etc/haproxy
"""
_CONFIG_VOLUME = """\
- name: queue
  configMap:
    name: {{ .Release.Name }}-queue
"""
# The update strategy of nginx. With affinity, its pods may not share a node, so a new pod can wait forever for the old
# pod's node. A single replica uses Recreate, because Helm would not wait for it with a maxUnavailable of 1
_STRATEGY = """\
{{- if and .Values.affinity.enabled (eq (int .Values.nginx.replicaCount) 1) }}
strategy:
  type: Recreate
{{- else if .Values.affinity.enabled }}
strategy:
  type: RollingUpdate
  rollingUpdate:
    maxUnavailable: 1
{{- end }}
"""
_CONFIG_MAP = """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-queue
  labels:
    release: {{ .Release.Name | quote }}
data:
  haproxy.cfg: {{ .Values.lambdafsQueue.haproxy | quote }}
"""


def add_queue(chart: Path, values: Mapping[str, Any]) -> bool:
    """Add the queue to a staged chart. Return False, changing nothing, without queue values or without nginx."""
    templates = {
        path: path.read_text(encoding="utf-8", errors="surrogateescape")
        for path in (chart / "templates").rglob("*")
        if path.is_file()
    }
    configs = [path for path, text in templates.items() if _UPSTREAM.search(text) and _ROOT_LOCATION.search(text)]
    pods = [path for path, text in templates.items() if _NGINX_CONTAINER.search(text) and _VOLUME.search(text)]
    if not (values.get(QUEUE_KEY) and configs and pods):
        return False
    config = templates[configs[0]]
    container = _CONTAINER % {"admits": ADMITS, "controller": _UPSTREAM.findall(config)[0]}
    # nginx's read timeout is raised, because invocations that bypass the queue also get the controller's longer wait
    config = _READ_TIMEOUT.sub("proxy_read_timeout {{ .Values.lambdafsQueue.readTimeout }};", config)
    templates[configs[0]] = _ROOT_LOCATION.sub(
        lambda found: f"{{{{ .Values.lambdafsQueue.nginx | indent {len(found[1])} }}}}\n{found[0]}", config
    )
    for place, text in ((_NGINX_CONTAINER, container), (_VOLUME, _CONFIG_VOLUME), (_REPLICAS, _STRATEGY)):
        templates[pods[0]] = _inserted(templates[pods[0]], place, text)
    for path in (configs[0], pods[0]):
        path.write_text(templates[path], encoding="utf-8", errors="surrogateescape")
    (chart / "templates" / "added-queue.yaml").write_text(_CONFIG_MAP, encoding="utf-8")
    return True


def _inserted(template: str, place: re.Pattern[str], text: str) -> str:
    """Insert text after a match, with the indentation in its first group."""
    return place.sub(lambda found: found[0] + indent(text, found[1]), template, count=1)
