# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The Python packages of the control node accept the certificates of EKS."""

from __future__ import annotations

import ssl

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks import access_check as eks_access_check


def test_the_locked_packages_accept_eks_certificates() -> None:
    assert eks_access_check.library_problem() is None


def test_packages_that_reject_eks_certificates_are_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    strict = ssl.create_default_context()
    strict.verify_flags |= ssl.VERIFY_X509_STRICT
    monkeypatch.setattr(eks_access_check, "create_urllib3_context", lambda: strict)
    problem = eks_access_check.library_problem()
    assert problem is not None
    assert "rejects the certificates of EKS clusters" in problem
    assert "requirements.txt" in problem
