# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Backups in S3. The control node handles the small files; the data nodes get presigned URLs for the rows."""

from __future__ import annotations

import base64
import re
import shutil
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import IO, Any, Literal

from ..ndb.part_files import below, remove_tree
from .earlier_formats import UNNAMED_ORIGIN
from .store import SUMS, UNFINISHED, BackupError, create_private, file_sizes, is_hidden, short_hash

try:
    import boto3
    from botocore.config import Config
    from botocore.exceptions import ClientError
except ImportError:
    pass  # preflight reports it

_LOCATION = re.compile(r"s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])(?:/(.*))?")
_URL_SECONDS = 12 * 3600
_DELETED_AT_ONCE = 1000
# Advice by error code, for the errors that concern one object. Other errors, such as expired credentials, end the run
_OBJECT_ADVICE = {
    "AccessDenied": "check its permissions",
    "InvalidObjectState": "restore it from its archive storage class",
    "KMS": "check its KMS key",
    "NoSuchKey": "run again, because it was deleted during this run",
}


def _client(bucket: str, region: str) -> Any:
    """A client for the bucket's own region, since a presigned URL cannot follow a redirect."""
    first = boto3.client("s3", region_name=region)
    try:
        answer = first.head_bucket(Bucket=bucket)
    except ClientError as error:  # an error response also names the region; the next request reports the cause
        answer = error.response
    region = answer["ResponseMetadata"]["HTTPHeaders"].get("x-amz-bucket-region", region)
    style: Literal["virtual", "auto"] = "virtual" if ".amazonaws.com" in first.meta.endpoint_url else "auto"
    config = Config(signature_version="s3v4", s3={"addressing_style": style}, retries={"mode": "standard"})
    return boto3.client("s3", region_name=region, config=config)


def _is_unfinished(files: Mapping[str, int]) -> bool:
    return UNFINISHED in files and SUMS not in files


class S3Store:
    """A `Store` below a prefix of a bucket.

    While a backup is written or removed, it has a marker object that holds its origin. The file of checksums is
    written last and deleted first.

    Args:
        location: the S3 URL.
        cluster: name of the deployment.
        staging: holds the files of new backups, in a directory for each store. Only the run that has locked the
            deployment writes there.
        copies: holds the files that are read, and belongs to this run.
        region: where to query the bucket first.
        origin: see `Store`.

    Raises:
        BackupError: the location is not an S3 URL.
    """

    def __init__(self, location: str, cluster: str, staging: Path, copies: Path, region: str, origin: str = "") -> None:
        found = _LOCATION.fullmatch(location)
        if not found:
            raise BackupError(f"backup_location is '{location}', expected s3://BUCKET or s3://BUCKET/PREFIX")
        self._bucket = found[1]
        self._prefix = f"{(found[2] or '').rstrip('/')}/{cluster}/".lstrip("/")
        self._client = _client(self._bucket, region)
        self._copies = copies
        self.url = f"s3://{self._bucket}/{self._prefix.rstrip('/')}"
        self.origin = origin
        self.work = staging / f"{cluster}-{short_hash(self.url + origin)}"

    def list(self) -> dict[str, dict[str, int]]:
        """See `Store`."""
        return {name: files for name, files in self._objects().items() if not _is_unfinished(files)}

    def open(self, name: str, file: str) -> IO[bytes]:
        """See `Store`."""
        try:
            body: IO[bytes] = self._client.get_object(**self._object(name, file))["Body"]
        except ClientError as error:
            code = error.response["Error"]["Code"]
            advice = _OBJECT_ADVICE.get(code.partition(".")[0])
            if not advice:
                raise
            raise BackupError(f"S3 returned {code} for {name}/{file}, expected to read it: {advice}") from error
        return body

    def local(self, name: str, files: Iterable[str]) -> Path:
        """See `Store`."""
        create_private(self._copies / name)
        for file in files:
            with self.open(name, file) as source, below(self._copies / name, file).open("wb") as target:
                shutil.copyfileobj(source, target)
        return self._copies / name

    def begin(self, name: str) -> None:
        """See `Store`. Writing the marker tests the write permission, and reveals the bucket's default encryption."""
        create_private(self.work)
        self._mark(name)

    def written(self, name: str) -> dict[str, int]:
        """See `Store`."""
        return self._objects(f"{name}/").get(name, {}) | file_sizes(self.work)

    def publish(self, name: str) -> None:
        """See `Store`."""
        encryption = self._encryption(name)
        for file in sorted(file_sizes(self.work), key=lambda file: file == SUMS):
            with (self.work / file).open("rb") as body:
                self._client.put_object(**self._object(name, file), **encryption, Body=body)
        self._delete(name, [UNFINISHED])
        remove_tree(self.work)

    def remove(self, name: str) -> None:
        """See `Store`."""
        self._mark(name)
        self._delete(name, [SUMS])
        self._delete_marked(name, self._objects(f"{name}/").get(name, {}))

    def clean(self) -> bool:
        """See `Store`.

        If a complete backup still has a marker, only the marker is deleted. Otherwise, a later loss of its checksums
        would make the backup look unfinished.
        """
        marked = {name: files for name, files in self._objects().items() if UNFINISHED in files and self._owns(name)}
        for name, files in marked.items():
            self._delete_marked(name, files if _is_unfinished(files) else [])
        return remove_tree(self.work) or bool(marked)

    def remove_copies(self) -> None:
        """Remove what `local` has downloaded."""
        remove_tree(self._copies)

    def uploads(self, name: str, directory: str, files: Iterable[Mapping[str, Any]]) -> Iterable[dict[str, Any]]:
        """Yield each file's `name`, and a presigned `url` with `headers` that accept only that file's content."""
        encryption = self._encryption(name)
        headers = {"x-amz-server-side-encryption": encryption["ServerSideEncryption"]} if encryption else {}
        for file in files:
            checksum = base64.b64encode(bytes.fromhex(file["sha256"])).decode("ascii")
            request = self._object(name, f"{directory}/{file['name']}") | encryption | {"ChecksumSHA256": checksum}
            yield {
                "name": file["name"],
                "url": self._client.generate_presigned_url("put_object", request, _URL_SECONDS),
                "headers": headers | {"x-amz-checksum-sha256": checksum},
            }

    def download_url(self, name: str, file: str) -> str:
        """A presigned URL of a file."""
        return str(self._client.generate_presigned_url("get_object", self._object(name, file), _URL_SECONDS))

    def _encryption(self, name: str) -> dict[str, str]:
        """Return the encryption arguments of an upload: S3-managed keys, or none if the bucket defaults to KMS."""
        default = self._client.head_object(**self._object(name, UNFINISHED)).get("ServerSideEncryption", "")
        return {} if default.startswith("aws:kms") else {"ServerSideEncryption": "AES256"}

    def _object(self, name: str, file: str) -> dict[str, str]:
        return {"Bucket": self._bucket, "Key": f"{self._prefix}{name}/{file}"}

    def _objects(self, beginning: str = "") -> dict[str, dict[str, int]]:
        found: dict[str, dict[str, int]] = {}
        paginator = self._client.get_paginator("list_objects_v2")
        for page in paginator.paginate(Bucket=self._bucket, Prefix=self._prefix + beginning):
            for entry in page.get("Contents", []):
                name, _slash, file = entry["Key"].removeprefix(self._prefix).partition("/")
                if file and not is_hidden(name):
                    found.setdefault(name, {})[file] = entry["Size"]
        return found

    def _mark(self, name: str) -> None:
        self._client.put_object(**self._object(name, UNFINISHED), Body=self.origin.encode())

    def _owns(self, marked: str) -> bool:
        """Whether a backup's marker has this store's origin, or names none."""
        try:
            with self.open(marked, UNFINISHED) as marker:
                return marker.read() in (UNNAMED_ORIGIN.encode(), self.origin.encode())
        except BackupError:
            return False

    def _delete_marked(self, name: str, files: Iterable[str]) -> None:
        """Delete these files, then the marker. The marker has its own request, because a batch can fail in part."""
        self._delete(name, [file for file in files if file != UNFINISHED])
        self._delete(name, [UNFINISHED])

    def _delete(self, name: str, files: Iterable[str]) -> None:
        keys = [{"Key": self._object(name, file)["Key"]} for file in files]
        for start in range(0, len(keys), _DELETED_AT_ONCE):
            batch = {"Objects": keys[start : start + _DELETED_AT_ONCE], "Quiet": True}
            for error in self._client.delete_objects(Bucket=self._bucket, Delete=batch).get("Errors", []):
                raise BackupError(
                    f"S3 refused to delete {error['Key']} ({error['Code']}), expected s3:DeleteObject to be allowed"
                )
