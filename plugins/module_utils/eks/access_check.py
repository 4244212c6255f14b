# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Queries the Kubernetes API of an EKS cluster to check that an IAM principal is an administrator."""

from __future__ import annotations

import base64
import http.client
import json
from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

from ..common.tls import client_context
from .preflight import Access

# The prefix of an EKS token, and the header that names its cluster
PREFIX = "k8s-aws-v1."
CLUSTER_HEADER = "x-k8s-aws-id"
TOKEN_SECONDS = 60
TIMEOUT_SECONDS = 10.0
REVIEW_PATH = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"
REVIEW = {
    "apiVersion": "authorization.k8s.io/v1",
    "kind": "SelfSubjectAccessReview",
    "spec": {"resourceAttributes": {"verb": "*", "group": "*", "resource": "*"}},
}


def create_token(sts: Any, cluster: str) -> str:
    """Return a token for the Kubernetes API of a cluster: a presigned STS GetCallerIdentity request.

    Args:
        sts: a boto3 client, used only for signing.
        cluster: name of the only cluster that the token is valid for.
    """

    def name_cluster(request: Any, **_event: Any) -> None:
        request.headers[CLUSTER_HEADER] = cluster

    event = "before-sign.sts.GetCallerIdentity"
    sts.meta.events.register(event, name_cluster)
    try:
        url = sts.generate_presigned_url("get_caller_identity", ExpiresIn=TOKEN_SECONDS, HttpMethod="GET")
    finally:
        sts.meta.events.unregister(event, name_cluster)
    return PREFIX + base64.urlsafe_b64encode(url.encode()).decode().rstrip("=")


def query_access(cluster: Mapping[str, Any], token: str) -> Access:
    """Return the access that a token has to the Kubernetes API of a cluster from DescribeCluster."""
    authority = base64.b64decode(cluster["certificateAuthority"]["data"]).decode()
    server = http.client.HTTPSConnection(
        urlsplit(cluster["endpoint"]).netloc,
        timeout=TIMEOUT_SECONDS,
        context=client_context(cadata=authority),
    )
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    try:
        server.request("POST", REVIEW_PATH, json.dumps(REVIEW), headers)
        answer = server.getresponse()
        if answer.status >= http.client.BAD_REQUEST:
            return Access(answer.status, words=answer.reason)
        return Access(answer.status, bool(json.load(answer)["status"].get("allowed")))
    except http.client.HTTPException as error:
        return Access(0, words=f"{type(error).__name__} {error}")
    except (OSError, ValueError) as error:
        return Access(0, words=" ".join(str(error).split()))
    finally:
        server.close()
