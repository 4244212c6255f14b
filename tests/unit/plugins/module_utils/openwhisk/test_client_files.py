"""The files with which a driver calls OpenWhisk's API."""

from __future__ import annotations

from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.client_files import openwhisk_client_files

SETTINGS = {
    "ca_file": "/etc/l/ca",
    "certificate": "new\n",
    "old_certificate": "",
    "user": "ubuntu",
    "group": "ubuntu",
    "home": "/home/ubuntu",
    "wskprops": "AUTH",
}


def test_only_the_user_may_read_the_api_key():
    *_, file = openwhisk_client_files(SETTINGS)
    assert (file["path"], file["content"]) == ("/home/ubuntu/.wskprops", "AUTH")
    assert (file["owner"], file["mode"], file["secret"]) == ("ubuntu", "0600", True)


def test_both_certificates_are_trusted_during_a_rotation():
    assert openwhisk_client_files(SETTINGS)[1]["content"] == "new\n"
    assert openwhisk_client_files(SETTINGS | {"old_certificate": "old\n"})[1]["content"] == "new\nold\n"


def test_files_whose_content_is_unknown_are_skipped():
    found = openwhisk_client_files(SETTINGS | {"certificate": None, "wskprops": None})
    assert found == [{"path": "/etc/l", "state": "directory", "mode": "0755"}]
