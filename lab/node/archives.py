"""Reads and writes container images as OCI archives."""

from __future__ import annotations

import hashlib
import io
import json
import tarfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from lab.errors import LabError

_NAME = "io.containerd.image.name"
_REFERENCE = "org.opencontainers.image.ref.name"
_MEDIA = "application/vnd.oci.image"


@dataclass(frozen=True)
class Blob:
    """Where a manifest, a configuration or a layer is stored."""

    digest: str
    archive: Path
    offset: int
    size: int


def read(archive: Path) -> dict[str, Blob]:
    """The blobs of an archive by their digests, and its manifests also by the names of their images.

    Raises:
        LabError: it is not an uncompressed OCI archive, or names no image.
    """
    advice = "create it with `podman save --format oci-archive --output FILE.tar NAME:TAG`"
    try:
        with tarfile.open(archive, "r:") as tar:
            members = {member.name.removeprefix("./"): member for member in tar if member.isfile()}
            manifests = json.load(tar.extractfile(members["index.json"]) or io.BytesIO())["manifests"]
        digests = {name.replace("blobs/sha256/", "sha256:"): member for name, member in members.items()}
        blobs = {digest: Blob(digest, archive, member.offset_data, member.size) for digest, member in digests.items()}
        names = {}
        for manifest in manifests:
            annotations = manifest.get("annotations", {})
            if ":" in (name := annotations.get(_NAME) or annotations.get(_REFERENCE, "")):
                names[name if "/" in name else f"library/{name}"] = blobs[manifest["digest"]]
    except (OSError, tarfile.TarError, KeyError, ValueError) as error:
        raise LabError(f"cannot read {archive} ({error!r}), expected an uncompressed OCI archive; {advice}") from error
    if not names:
        raise LabError(f"{archive} names no image, expected NAME:TAG in its index.json; {advice}")
    return blobs | names


def write(archive: Path, name: str, layer: bytes, command: Sequence[str]) -> None:
    """Write an image whose only layer is an uncompressed tar archive."""
    files = {"oci-layout": b'{"imageLayoutVersion": "1.0.0"}'}

    def add(kind: str, content: bytes | Mapping[str, Any]) -> dict[str, Any]:
        data = content if isinstance(content, bytes) else json.dumps(content).encode()
        digest = hashlib.sha256(data).hexdigest()
        files[f"blobs/sha256/{digest}"] = data
        return {"mediaType": f"{_MEDIA}.{kind}", "digest": f"sha256:{digest}", "size": len(data)}

    root = add("layer.v1.tar", layer)
    rootfs = {"type": "layers", "diff_ids": [root["digest"]]}
    config = {"architecture": "amd64", "os": "linux", "config": {"Cmd": command}, "rootfs": rootfs}
    manifest = add("manifest.v1+json", {"schemaVersion": 2, "config": add("config.v1+json", config), "layers": [root]})
    index = {"schemaVersion": 2, "manifests": [manifest | {"annotations": {_REFERENCE: name}}]}
    partial = archive.with_suffix(".partial")
    partial.write_bytes(tar_of(files | {"index.json": json.dumps(index).encode()}))
    partial.replace(archive)


def tar_of(files: Mapping[str, bytes]) -> bytes:
    """A tar archive of executable files."""
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w") as tar:
        for name, data in files.items():
            member = tarfile.TarInfo(name)
            member.size, member.mode = len(data), 0o755
            tar.addfile(member, io.BytesIO(data))
    return content.getvalue()


def media_type(manifest: Mapping[str, Any]) -> str:
    """The media type of a manifest or an index, which need not state it."""
    return str(manifest.get("mediaType") or f"{_MEDIA}.{'index' if 'manifests' in manifest else 'manifest'}.v1+json")
