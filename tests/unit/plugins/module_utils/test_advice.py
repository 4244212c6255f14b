"""An error's advice fits its cause: for AWS requests, and for files that cannot be read."""

from __future__ import annotations

import os
import pwd
import tempfile
from contextlib import contextmanager
from pathlib import Path

import pytest
from ansible_collections.amazon.aws.plugins.module_utils.exceptions import AnsibleAWSError
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.account import Account, AwsCallError
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.request_advice import request_advice
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.catalog import choose, read_catalog
from ansible_collections.lambdafs.cluster.plugins.module_utils.backup.store import BackupError, DirectoryStore
from ansible_collections.lambdafs.cluster.plugins.module_utils.common.advice import file_advice
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.file import ExperimentError
from ansible_collections.lambdafs.cluster.plugins.module_utils.experiment.results import read_results
from ansible_collections.lambdafs.cluster.plugins.module_utils.state import identity
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms import ssh_keys
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper import copy
from botocore import exceptions


def rejected(code, message="", status=400):
    response = {"Error": {"Code": code, "Message": message}, "ResponseMetadata": {"HTTPStatusCode": status}}
    return exceptions.ClientError(response, "Operation")


CAUSES = [
    (rejected("InvalidClientTokenId"), "AWS_ACCESS_KEY_ID"),
    (rejected("ExpiredToken"), "renew"),
    (exceptions.UnauthorizedSSOTokenError(), "renew"),
    (exceptions.TokenRetrievalError(provider="sso", error_msg="Token has expired and refresh failed"), "renew"),
    (exceptions.CredentialRetrievalError(provider="custom-process", error_msg=""), "the profile"),
    (rejected("SignatureDoesNotMatch", "Signature expired: 20270101T000000Z is now earlier than"), "clock"),
    (rejected("AccessDenied", "not authorized, with an explicit deny in a service control policy"), "organization"),
    (rejected("OptInRequired"), "activated"),
    (rejected("InternalFailure", status=500), "later"),
    (exceptions.EndpointConnectionError(endpoint_url=""), "network"),
    (exceptions.SSLError(endpoint_url="", error=""), "AWS_CA_BUNDLE"),
    (rejected("InvalidParameterValue"), "what this error names"),
]


@pytest.mark.parametrize(("error", "advice"), CAUSES)
@pytest.mark.parametrize("is_first", [True, False])
def test_a_failed_request_gets_the_advice_for_its_cause(error, advice, is_first):
    def fail(**_event):
        raise error

    account = Account("us-east-1", "http://127.0.0.1:9", {"aws_access_key_id": "a", "aws_secret_access_key": "b"})
    account.client("sts").meta.events.register("before-call", fail)
    with pytest.raises(AwsCallError) as raised:
        account.identify() if is_first else account.read("sts", "get_caller_identity", "Arn")
    assert advice in str(raised.value).rpartition("; ")[2]


@pytest.mark.parametrize(("code", "advice"), [("UnauthorizedOperation", "allow it"), ("RequestLimitExceeded", "later")])
def test_the_cause_is_found_behind_the_error_of_a_module(code, advice):
    assert advice in request_advice(AnsibleAWSError("Failed", exception=rejected(code)), "allow it")


@contextmanager
def forbidden(name):
    """A directory with this file or subdirectory, which the process may not read meanwhile, also if it is root's."""
    user = os.geteuid()
    with tempfile.TemporaryDirectory() as directory:
        Path(directory).chmod(0o755)
        path = Path(directory, name)
        for parent in reversed(path.relative_to(directory).parents[:-1]):
            (directory / parent).mkdir()
            (directory / parent).chmod(0o755)
        path.mkdir(0) if name.endswith("/") else path.touch(0)
        os.seteuid(user or pwd.getpwnam("nobody").pw_uid)
        try:
            yield path
        finally:
            os.seteuid(user)


def test_a_forbidden_record_is_not_to_be_deleted():
    with forbidden(identity.IDENTITY_FILE) as file, pytest.raises(identity.IdentityError) as raised:
        identity.read_record(file.parent)
    assert "permissions" in str(raised.value) and "delete" not in str(raised.value)


def test_a_run_with_a_forbidden_result_is_not_repeated():
    with forbidden("runs/1/manifest.json") as file, pytest.raises(ExperimentError, match="permissions"):
        read_results(file.parents[2])


def test_a_forbidden_key_is_not_to_be_replaced():
    with forbidden("key") as file:
        key = ssh_keys.read_key_file(str(file))
    problems = " ".join(ssh_keys.key_pair_problems(key, key))
    assert "permissions" in problems and "ssh-keygen" not in problems


def test_a_forbidden_backup_is_not_called_damaged():
    with forbidden("newest/") as backup, pytest.raises(BackupError) as raised:
        choose(read_catalog(DirectoryStore(backup.parent)), "newest", "own", "")
    assert "permissions" in str(raised.value) and "damaged" not in str(raised.value).lower()


def test_a_forbidden_copy_of_znodes_is_not_called_incomplete():
    with forbidden("znodes.gz") as file, pytest.raises(copy.DamagedCopy, match="permissions"):
        copy.load(file)


def test_a_full_disk_and_a_wrong_path_get_their_own_advice(tmp_path):
    for path, advice in ((Path("/dev/full"), "space"), (tmp_path / "none" / "file", "correct the path")):
        with pytest.raises(OSError) as raised:
            path.write_bytes(b"x")
        assert advice in file_advice(raised.value, "correct the path")
