# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps the plain HTTP port of OpenWhisk's nginx inside the cluster.

Kubernetes publishes every port of a NodePort or LoadBalancer Service, and the chart has no value that omits one. Its
own pods need the port, so it moves to a second Service.
"""

from __future__ import annotations

import re
from pathlib import Path

_LIST_ITEM = re.compile(rb"^( *)- .*\n(?:\1  .*\n)*", re.MULTILINE)
_HTTP_PORT = re.compile(rb"\A[^\n]*(?:\n +)?\bport: \{\{-? *\.Values\.nginx\.httpPort *-?\}\}")
_INTERNAL_HOST = re.compile(rb"(\{\{ *\.Release\.Name *\}\}-nginx)(\.\{\{ *\.Release\.Namespace *\}\}\.svc)")
_SERVICE = """\
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nginx-http
  labels:
    release: {{ .Release.Name | quote }}
spec:
  selector:
    name: {{ .Release.Name }}-nginx
  ports:
    - name: http
      port: {{ .Values.nginx.httpPort }}
      targetPort: http
"""


def unpublish_http(chart: Path) -> bool:
    """Edit a staged chart. Return False, and change nothing, if no Service of it has the port `nginx.httpPort`."""
    templates = {path: path.read_bytes() for path in (chart / "templates").rglob("*") if path.is_file()}
    edited = {path: _without_http(text) if b"kind: Service\n" in text else text for path, text in templates.items()}
    if edited == templates:
        return False
    for path, text in edited.items():
        path.write_bytes(_INTERNAL_HOST.sub(rb"\1-http\2", text))
    (chart / "templates" / "added-nginx-http.yaml").write_text(_SERVICE, encoding="utf-8")
    return True


def _without_http(template: bytes) -> bytes:
    return _LIST_ITEM.sub(lambda item: b"" if _HTTP_PORT.match(item[0]) else item[0], template)
