"""Which logins a teardown and a rotation revoke the deployment's key for."""

from __future__ import annotations

import os
import pwd
import tempfile
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.file_system.key_logins import key_logins

KEY = "ssh-ed25519 AAAAours lambdafs lambdafs"
LINES = {
    "former": f"ssh-rsa AAAAhers ann\n{KEY}\n",
    "neighbor": "ssh-ed25519 AAAAother lambdafs lambdafs\n",
    "by_hand": "ssh-ed25519 AAAAours for my tests\n",
    "recorded": "",
}


@pytest.mark.system  # reads as other users
def test_a_login_counts_if_it_is_recorded_or_has_our_line(monkeypatch):
    with tempfile.TemporaryDirectory(dir="/tmp") as name:  # other users cannot enter tmp_path
        homes, accounts = Path(name), {}
        homes.chmod(0o755)
        for uid, (login, text) in enumerate(LINES.items(), 61000):
            file = homes / login / ".ssh/authorized_keys"
            file.parent.mkdir(parents=True)
            file.write_text(text, encoding="ascii")
            for path in (file, file.parent, homes / login):
                os.chown(path, uid, uid)
                path.chmod(0o700)
            accounts[login] = pwd.struct_passwd((login, "x", uid, uid, "", str(homes / login), "/bin/sh"))
        (homes / "passwd").write_text("".join(f"{login}:x:1:1:::/bin/sh\n" for login in LINES), encoding="ascii")
        monkeypatch.setattr(pwd, "getpwnam", accounts.__getitem__)
        assert key_logins(["recorded", "deleted"], [KEY], homes / "passwd") == ["recorded", "former"]
