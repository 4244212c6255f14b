# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Checks that container registries have images, using their HTTP API V2, within a time limit."""

from __future__ import annotations

import json
import re
import threading
import time
from collections.abc import Sequence
from dataclasses import dataclass
from http.client import HTTPException
from typing import Any
from urllib.error import HTTPError, URLError
from urllib.parse import urlencode, urlsplit

from ansible.module_utils.urls import basic_auth_header, open_url

from .credentials import Credentials
from .images import Image, parsed

try:
    from docker.auth import INDEX_URL
except ImportError:
    INDEX_URL = ""

try:
    import boto3
    from botocore.exceptions import BotoCoreError, ClientError
except ImportError:
    _HAS_BOTO3 = False
else:
    _HAS_BOTO3 = True

_ECR = re.compile(r"(?P<account>\d{12})\.dkr[.-]ecr(-fips)?\.(?P<region>[a-z0-9-]+)\.(amazonaws\.com(\.cn)?|on\.aws)")
DOCKER_HUB = INDEX_URL and f"https://{urlsplit(INDEX_URL).netloc}"
"""The address of Docker Hub's API; empty without the Docker SDK for Python."""
FORMS = (
    "application/vnd.oci.image.index.v1+json",
    "application/vnd.oci.image.manifest.v1+json",
    "application/vnd.docker.distribution.manifest.list.v2+json",
    "application/vnd.docker.distribution.manifest.v2+json",
)
"""Manifest formats that current EKS nodes can pull."""
OUTDATED = "application/vnd.docker.distribution.manifest.v1"
LOOPBACK = re.compile(r"(?:localhost|127\.\d+\.\d+\.\d+|\[::1\])(?::\d+)?")
"""Registries that container runtimes access over plain HTTP."""
CHALLENGE = re.compile(r'(\w+)="([^"]*)"')
_ECR_LOCK = threading.Lock()  # boto3's default session is not thread-safe
LARGEST_JSON = 1 << 22
THERE, MISSING, UNKNOWN = "there", "missing", "unknown"


@dataclass(frozen=True)
class Finding:
    """The result of checking an image in its registry.

    Attributes:
        state: THERE, MISSING (no node could pull it), or UNKNOWN (the registry could not be queried).
        digest: the image's digest, if known.
        reason: why the image is missing or unknown.
    """

    image: str
    state: str
    digest: str = ""
    reason: str = ""


def query_images(images: Sequence[str], seconds: float, credentials: Credentials | None = None) -> list[Finding]:
    """Check all images in parallel. An image without a response in time is unknown."""
    found: dict[str, Finding] = {}

    def query_one(image: str) -> None:
        found[image] = query_image(image, seconds, credentials)

    # Daemon threads, because a hanging DNS lookup cannot be interrupted and must not block the process from exiting
    threads = [threading.Thread(target=query_one, args=(image,), daemon=True) for image in images]
    for thread in threads:
        thread.start()
    end = time.monotonic() + seconds
    for thread in threads:
        thread.join(max(end - time.monotonic(), 0))
    late = f"no response within {seconds:g} s"
    responded = dict(found)
    return [responded.get(image) or Finding(image, UNKNOWN, reason=late) for image in images]


def query_image(name: str, seconds: float, credentials: Credentials | None = None) -> Finding:
    """Check one image as the nodes pull it. Private ECR is queried with AWS credentials.

    Args:
        seconds: how long each request may take.
        credentials: those of the pods, which are used only for their own registry.
    """
    image = parsed(name)
    if _HAS_BOTO3 and (ecr := _ECR.fullmatch(image.host)):
        return _query_ecr(name, ecr["account"], ecr["region"])
    if not image.host and not DOCKER_HUB:
        return Finding(name, UNKNOWN, reason="checking Docker Hub needs the Python package docker: pip install docker")
    login = ""
    if credentials and credentials.apply_to(image.host):
        login = basic_auth_header(credentials.username, credentials.password).decode()
    try:
        headers = _manifest_headers(image, seconds, login)
    except HTTPError as error:
        if error.code in {401, 403, 404}:
            denied = "not accessible to docker.registry.username with its password" if login else "not public"
            return Finding(name, MISSING, reason=f"not found, or {denied}: HTTP {error.code}")
        return Finding(name, UNKNOWN, reason=f"its registry returned HTTP {error.code}")
    except (URLError, HTTPException, OSError, ValueError) as error:
        return Finding(name, UNKNOWN, reason=f"its registry cannot be reached ({getattr(error, 'reason', error)})")
    if headers is None:
        return Finding(name, UNKNOWN, reason="its registry requires authentication")
    if str(headers.get("Content-Type") or "").startswith(OUTDATED):
        return Finding(name, MISSING, reason="its manifest uses schema 1, which containerd on the nodes rejects")
    return Finding(name, THERE, str(headers.get("Docker-Content-Digest") or ""))


def _query_ecr(name: str, account: str, region: str) -> Finding:
    """Check an image in ECR. An absent image is UNKNOWN, because a pull-through cache fetches it at the first pull."""
    image = parsed(name)
    wanted = {"imageDigest": image.digest} if image.digest else {"imageTag": image.tag}
    try:
        with _ECR_LOCK:
            client = boto3.client("ecr", region_name=region)
        found = client.describe_images(registryId=account, repositoryName=image.path, imageIds=[wanted])
    except ClientError as error:
        code = error.response["Error"]["Code"]
        advice = "; allow that action to pin the image to its digest" if code.startswith("AccessDenied") else ""
        return Finding(name, UNKNOWN, reason=f"ecr:DescribeImages returned {code}{advice}")
    except BotoCoreError as error:
        return Finding(name, UNKNOWN, reason=f"ECR cannot be queried ({error})")
    return Finding(name, THERE, found["imageDetails"][0]["imageDigest"])


def _manifest_headers(image: Image, seconds: float, login: str) -> Any:
    """The response headers for an image's manifest, or None if the registry requires authentication."""
    url = f"{base_url(image.host)}/v2/{image.path}/manifests/{image.version}"
    headers = {"Accept": ", ".join(FORMS)}
    try:
        response = open_url(url, method="HEAD", headers=headers, timeout=seconds)
    except HTTPError as error:
        if error.code != 401:
            raise
        challenge = error.headers.get("WWW-Authenticate") or ""
        if login and challenge.lower().startswith("basic"):
            headers["Authorization"] = login
        elif token := _token(challenge, image, seconds, login):
            headers["Authorization"] = f"Bearer {token}"
        else:
            return None
        private = ["Authorization"] if login else []
        response = open_url(url, method="HEAD", headers=headers, timeout=seconds, unredirected_headers=private)
    with response:
        return response.headers


def base_url(host: str) -> str:
    """Where a registry's API is; an empty host is Docker Hub."""
    if not host:
        return DOCKER_HUB
    return f"{'http' if LOOPBACK.fullmatch(host) else 'https'}://{host}"


def _token(challenge: str, image: Image, seconds: float, login: str) -> str:
    """A token from the realm that the registry names. Empty if it needs a login, and none can be sent securely."""
    scheme, _space, rest = challenge.partition(" ")
    given = dict(CHALLENGE.findall(rest))
    if scheme.lower() != "bearer" or not given.get("realm", "").startswith(("https://", "http://")):
        return ""
    realm = urlsplit(given["realm"])
    if login and realm.scheme != "https" and not LOOPBACK.fullmatch(realm.netloc):
        return ""
    wanted = {"scope": given.get("scope") or f"repository:{image.path}:pull"}
    if given.get("service"):
        wanted["service"] = given["service"]
    joint = "&" if "?" in given["realm"] else "?"
    url, headers = f"{given['realm']}{joint}{urlencode(wanted)}", {"Authorization": login} if login else {}
    try:
        with open_url(url, headers=headers, timeout=seconds, unredirected_headers=list(headers)) as response:
            content: dict[str, Any] = json.loads(response.read(LARGEST_JSON))
    except HTTPError as error:
        if error.code in {401, 403}:
            if login:
                raise
            return ""
        raise URLError(f"{given['realm']} returned HTTP {error.code}") from error
    return str(content.get("token") or content.get("access_token") or "")
