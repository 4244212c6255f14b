"""A chart whose BusyBox pods fail as OpenWhisk's do.

ZooKeeper has a readiness probe, and crashes if the value `zookeeper.broken` is set. Kafka waits for it. The invoker has
no probe, and crashes from the moment that its pod has the file `TRIGGER`.
"""

from __future__ import annotations

from pathlib import Path

TRIGGER = "/state/broken"
EXCEPTION = "akka.ConfigurationException: Dispatcher not configured"
_CRASH = (
    f"echo using $KEY; echo {EXCEPTION}; yes '  at akka.Dispatchers.lookup(Dispatchers.scala:1)' | head -300; "
    "echo stopping; exit 3"
)
_STATEFUL_SET = """\
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: owdev-%(name)s
  labels: {name: owdev-%(name)s, release: owdev}
spec:
  podManagementPolicy: Parallel
  selector:
    matchLabels: {name: owdev-%(name)s}
  template:
    metadata:
      labels: {name: owdev-%(name)s, release: owdev}
      annotations: {heap: "{{ .Values.%(name)s.jvmHeapMB }}"}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: state, emptyDir: {}}]
      containers:
        - name: %(name)s
          image: busybox
          command: [sh, -c, "%(script)s"]
          env: [{name: KEY, value: "{{ .Values.db.auth.password }}"}]
          volumeMounts: [{name: state, mountPath: /state}]
"""
_ZOOKEEPER = """\
          readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}
---
apiVersion: v1
kind: Service
metadata: {name: zookeeper}
spec: {selector: {name: owdev-zookeeper}, ports: [{port: 80}]}
"""
_API = """\
apiVersion: v1
kind: Service
metadata: {name: owdev-nginx}
spec: {type: NodePort, ports: [{port: 443}]}
"""
_KAFKA = """\
      initContainers:
        - name: wait-for-zookeeper
          image: busybox
          command: [sh, -c, "until nc -w 1 zookeeper 80 </dev/null; do sleep 1; done"]
"""


def write_chart(directory: Path) -> Path:
    """Write it into an existing directory, and return that."""
    workloads = {
        "zookeeper": ("{{ if .Values.zookeeper.broken }}" + _CRASH + "; {{ end }}httpd -f", _ZOOKEEPER),
        "kafka": ("httpd -f", _KAFKA),
        "invoker": (f"until [ -e {TRIGGER} ]; do sleep 1; done; {_CRASH}", ""),
    }
    files = {
        "Chart.yaml": "{apiVersion: v2, name: crashing, version: 1.0.0}",
        "values.yaml": "{zookeeper: {}, kafka: {}}",
        "runtimes.json": "{}",
        "templates/api.yaml": _API,
        **{
            f"templates/{name}.yaml": _STATEFUL_SET % {"name": name, "script": script} + rest
            for name, (script, rest) in workloads.items()
        },
    }
    (directory / "templates").mkdir()
    for name, text in files.items():
        (directory / name).write_text(text, encoding="utf-8")
    return directory
