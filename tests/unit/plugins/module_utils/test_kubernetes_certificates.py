"""The locked Kubernetes client accepts certificates like those of EKS, and a rejection of others is explained."""

from __future__ import annotations

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.kubernetes import KubernetesError, Release
from cryptography import x509

from tests.unit.kubernetes_api import kubernetes_api


def test_certificates_like_those_of_eks_are_accepted(tmp_path):
    with kubernetes_api(tmp_path) as api:
        assert Release(str(api.kubeconfig), "openwhisk", "owdev").get("/version") == api.objects["/version"]


@pytest.mark.parametrize("omitted", [x509.AuthorityKeyIdentifier, x509.SubjectKeyIdentifier, x509.KeyUsage])
def test_a_missing_extension_is_named_with_the_remedies(tmp_path, monkeypatch, omitted):
    add = x509.CertificateBuilder.add_extension

    def add_others(builder, extension, critical):
        return builder if isinstance(extension, omitted) else add(builder, extension, critical)

    monkeypatch.setattr(x509.CertificateBuilder, "add_extension", add_others)
    with kubernetes_api(tmp_path) as api, pytest.raises(KubernetesError, match=r"Python rejects .*; regenerate"):
        Release(str(api.kubeconfig), "openwhisk", "owdev").get("/version")
