"""The play that authorizes and revokes the operators' keys, on a static host."""

import getpass
import json

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from tests.unit.static_hosts import play, write_inventory

ANN, BOB, CYD = (
    Ed25519PrivateKey.generate().public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH).decode()
    for _ in range(3)
)


def test_keys_are_added_and_revoked_and_those_of_others_stay(tmp_path):
    file = tmp_path / ".ssh" / "authorized_keys"
    file.parent.mkdir()
    theirs = ["# support", f'from="10.0.0.1" {CYD} theirs']
    file.write_text("\n".join([f"{ANN} key-pair", *theirs, ""]), encoding="utf-8")
    inventory = write_inventory(tmp_path, {"aws_ec2": ["vm"]})

    def apply(*keys):
        given = {"lambdafs_operator_keys": keys, "lambdafs_ssh_user": getpass.getuser(), "instance_id": "i-1"}
        given["ec2_launch_time"] = "2020-01-01"
        code, output = play("playbooks/plays/operator_keys.yml", inventory, "-e", json.dumps(given), HOME=str(tmp_path))
        assert code == 0, output
        return output

    apply(f"{ANN} ann", f"{BOB} bob")
    assert "changed=0" in apply(BOB, ANN)
    with file.open("a", encoding="utf-8") as keys:
        keys.write(f"{ANN} as on a VM that got it from both its key pair and its user data\n")
    assert ANN in apply(BOB), "the run names the key that it revokes"
    assert file.read_text(encoding="utf-8").splitlines() == [*theirs, f"{BOB} lambdafs-operator"]
