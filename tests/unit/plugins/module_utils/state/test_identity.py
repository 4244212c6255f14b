"""A state directory is used only for the deployment that it belongs to."""

from dataclasses import replace

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.identity import (
    Identity,
    IdentityError,
    check_record,
    check_unrecorded,
    read_record,
    write_record,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.sync import is_shared

OURS = Identity("123456789012", "us-east-1", "LambdaFS", "lambdafs")
VM, OTHER_VM = "i-0123456789abcdef0", "i-0fedcba9876543210"


def test_the_record_is_read_back_and_stays_on_its_control_node(tmp_path):
    assert read_record(tmp_path) is None
    write_record(tmp_path, OURS)
    assert read_record(tmp_path) == OURS
    assert [is_shared(file.name) for file in tmp_path.iterdir()] == [False]


@pytest.mark.parametrize("content", [b"", b"[]", b'{"region": "us-east-1"}', b"\xff\x00\xfe"])
def test_a_damaged_record_is_rejected(tmp_path, content):
    (tmp_path / "deployment.json").write_bytes(content)
    with pytest.raises(IdentityError, match=r"deployment\.json"):
        read_record(tmp_path)


@pytest.mark.parametrize("part", ["account", "region", "project", "cluster_name"])
def test_each_part_must_match_and_both_values_are_reported(tmp_path, part):
    with pytest.raises(IdentityError, match=rf"{getattr(OURS, part)}.*unlike"):
        check_record(tmp_path, OURS, replace(OURS, **{part: "unlike"}))


def test_caches_results_and_the_passphrase_belong_to_no_deployment(tmp_path):
    for name in ("backup_passphrase", "offers.json", "status.json"):
        (tmp_path / name).write_text('{"region": "us-east-1", "since": 0}')
    check_unrecorded(tmp_path, OURS, None)
    (tmp_path / "kubeconfig").write_text('args: [--region, "eu-west-1", eks, get-token]')
    with pytest.raises(IdentityError, match=r"us-east-1.*eu-west-1"):
        check_unrecorded(tmp_path, OURS, None)


def test_a_deployment_of_the_same_name_does_not_adopt_the_directory(tmp_path):
    (tmp_path / "known_hosts").write_text(f"{VM} ssh-ed25519 AAAA\n")
    check_unrecorded(tmp_path, OURS, [VM, OTHER_VM])
    with pytest.raises(IdentityError, match=VM):
        check_unrecorded(tmp_path, OURS, [OTHER_VM])


@pytest.mark.parametrize("instances", [None, [VM]])
@pytest.mark.parametrize("name", ["known_hosts", "kubeconfig", "openwhisk/README.md", "prices.json", "ssh_config"])
def test_a_directory_with_files_of_the_user_is_not_adopted(tmp_path, name, instances):
    (tmp_path / name).parent.mkdir(exist_ok=True)
    (tmp_path / name).write_text("mine")
    with pytest.raises(IdentityError, match="lambdafs_state_dir"):
        check_unrecorded(tmp_path, OURS, instances)


def test_on_own_machines_the_advice_for_leftovers_keeps_the_passphrase(tmp_path):
    own = replace(OURS, account="", region="")
    for name in ("backup_passphrase", "ndb_password"):
        (tmp_path / name).write_text("secret")
    with pytest.raises(IdentityError, match=r"has ndb_password but .* move these entries"):
        check_unrecorded(tmp_path, own, None)
    (tmp_path / "ndb_password").unlink()
    check_unrecorded(tmp_path, own, None)
