"""The plain HTTP port of nginx moves to a Service inside the cluster."""

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.helm.plain_http import unpublish_http

SERVICE = "kind: Service\nspec:\n  ports:\n"
HTTPS = "    - port: {{ .Values.nginx.httpsPort }}\n      {{- if .A }}\n      nodePort: 1\n      {{- end }}\n"
POD = "kind: Pod\nports:\n- name: http\n  containerPort: {{ .Values.nginx.httpPort }}\n"
URL = "url: http://{{ .Release.Name }}-nginx%s.{{ .Release.Namespace }}.svc.{{ .Values.k8s.domain }}\n"


def edited(chart, templates):
    (chart / "templates").mkdir()
    for name, text in templates.items():
        (chart / "templates" / name).write_text(text, encoding="utf-8")
    return unpublish_http(chart), {path.name: path.read_text(encoding="utf-8") for path in chart.glob("templates/*")}


@pytest.mark.parametrize(
    "http",
    [
        "    - port: {{ .Values.nginx.httpPort }}\n      name: http\n      targetPort: http\n",
        "    - name: http\n      port: {{ .Values.nginx.httpPort }}\n",
    ],
)
def test_the_port_moves_and_the_pods_follow_it(tmp_path, http):
    is_moved, found = edited(tmp_path, {"service": SERVICE + http + HTTPS, "pod": POD, "config": URL % ""})
    assert "-nginx-http\n" in found.pop("added-nginx-http.yaml")
    assert (is_moved, found) == (True, {"service": SERVICE + HTTPS, "pod": POD, "config": URL % "-http"})


def test_a_chart_without_the_port_is_not_changed(tmp_path):
    templates = {"service": SERVICE + HTTPS, "pod": POD, "config": URL % ""}
    assert edited(tmp_path, templates) == (False, templates)
