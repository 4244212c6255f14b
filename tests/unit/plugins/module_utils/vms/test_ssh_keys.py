# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
from __future__ import annotations

import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms import ssh_keys


def create_pair(directory: Path, *options: str) -> tuple[Path, Path]:
    private = directory / "key"
    keygen = shutil.which("ssh-keygen")
    if keygen is None:
        pytest.skip("ssh-keygen is not installed")
    subprocess.run([keygen, "-q", "-f", str(private), "-C", "me@here", *options], check=True)
    return private, private.with_suffix(".pub")


def problems(private: Path | str, public: Path | str) -> list[str]:
    return ssh_keys.key_pair_problems(ssh_keys.read_private_key(str(private)), ssh_keys.read_key_file(str(public)))


@pytest.mark.parametrize(
    "options",
    [
        ("-t", "ed25519", "-N", ""),
        ("-t", "ed25519", "-N", "passphrase"),
        ("-t", "rsa", "-b", "2048", "-m", "PEM", "-N", ""),
        ("-t", "rsa", "-b", "2048", "-m", "PEM", "-N", "passphrase"),
    ],
)
def test_a_pair_is_accepted(tmp_path: Path, options: tuple[str, ...]) -> None:
    private, public = create_pair(tmp_path, *options)
    assert problems(private, public) == []


@pytest.mark.parametrize("options", [("-N", ""), ("-N", "passphrase")])
def test_openssh_keys_carry_their_public_half_in_clear(tmp_path: Path, options: tuple[str, ...]) -> None:
    private, public = create_pair(tmp_path, "-t", "ed25519", *options)
    assert ssh_keys.public_key_of(private.read_text()) == ssh_keys.parse_public_key(public.read_text())


def test_two_halves_of_different_pairs(tmp_path: Path) -> None:
    (tmp_path / "other").mkdir()
    private, public = create_pair(tmp_path, "-t", "ed25519", "-N", "")
    _, foreign = create_pair(tmp_path / "other", "-t", "ed25519", "-N", "")
    assert problems(private, public) == []
    (problem,) = problems(private, foreign)
    assert f"does not match the private key {private}" in problem
    assert f"run ssh-keygen -y -f {private} > {foreign}" in problem


@pytest.mark.parametrize(("mode", "found"), [(0o644, "0644"), (0o640, "0640"), (0o604, "0604")])
def test_a_key_that_others_can_read(tmp_path: Path, mode: int, found: str) -> None:
    private, public = create_pair(tmp_path, "-t", "ed25519", "-N", "")
    private.chmod(mode)
    (problem,) = problems(private, public)
    assert f"has mode {found}" in problem
    assert f"run chmod 600 {private}" in problem


def test_a_missing_pair_is_one_line(tmp_path: Path) -> None:
    (problem,) = problems(tmp_path / "none", tmp_path / "none.pub")
    assert "none cannot be read (No such file or directory)" in problem
    assert "create a key pair with ssh-keygen -t ed25519" in problem


def test_a_missing_public_key(tmp_path: Path) -> None:
    private, _ = create_pair(tmp_path, "-t", "ed25519", "-N", "")
    (problem,) = problems(private, tmp_path / "none.pub")
    assert f"run ssh-keygen -y -f {private} > {tmp_path / 'none.pub'}" in problem


def test_files_that_hold_something_else(tmp_path: Path) -> None:
    (tmp_path / "key").write_text("PuTTY-User-Key-File-3: ssh-ed25519\n")
    (tmp_path / "key").chmod(0o600)
    (tmp_path / "key.pub").write_text("ssh-ed25519 ???\n")
    private, public = problems(tmp_path / "key", tmp_path / "key.pub")
    assert "contains no private key in OpenSSH or PEM format" in private
    assert "contains no public key in OpenSSH format" in public


def test_a_type_that_ec2_does_not_accept(tmp_path: Path) -> None:
    private, public = create_pair(tmp_path, "-t", "ecdsa", "-N", "")
    (problem,) = problems(private, public)
    assert "EC2 expects ssh-ed25519 or ssh-rsa" in problem


def test_a_private_key_in_the_agent_needs_no_file(tmp_path: Path) -> None:
    _, public = create_pair(tmp_path, "-t", "ed25519", "-N", "")
    assert problems("", public) == []


@pytest.mark.parametrize("body", ["", "AAAA", "b3BlbnNzaC1rZXktdjEAAAAA"])
def test_a_broken_private_key_has_no_public_one(body: str) -> None:
    text = f"-----BEGIN OPENSSH PRIVATE KEY-----\n{body}\n-----END OPENSSH PRIVATE KEY-----\n"
    assert ssh_keys.public_key_of(text) is None


@pytest.mark.parametrize(
    ("saved", "reason", "repair"),
    [
        (lambda text: text.replace("\n", "\r\n").encode(), "Windows line endings", "sed -i 's/\\r$//' {}"),
        (lambda text: text.rstrip("\n").encode(), "does not end with a newline", "echo >> {}"),
        (lambda text: text.encode("utf-8-sig"), "byte-order mark", "save it without one"),
        (lambda text: text.encode("utf-16"), "byte-order mark", "save it without one"),
        (lambda text: text.replace("\n", " ").encode() + b"\n", "expected a complete private key", "copy it again"),
    ],
    ids=["CRLF", "no line end", "UTF-8 with a mark", "UTF-16", "one line"],
)
def test_a_key_that_ssh_cannot_load(tmp_path: Path, saved: Callable[[str], bytes], reason: str, repair: str) -> None:
    private, public = create_pair(tmp_path, "-t", "ed25519", "-N", "")
    private.write_bytes(saved(private.read_text()))
    (problem,) = problems(private, public)
    assert "cannot be loaded by ssh (error in libcrypto)" in problem or reason == "byte-order mark"
    assert reason in problem
    assert repair.format(private) in problem


@pytest.mark.parametrize("command", ["sed -i 's/\\r$//' {}", "echo >> {}"])
def test_the_suggested_repair_works(tmp_path: Path, command: str) -> None:
    private, public = create_pair(tmp_path, "-t", "ed25519", "-N", "")
    text = private.read_text()
    private.write_bytes(text.rstrip("\n").encode() if "echo" in command else text.replace("\n", "\r\n").encode())
    (problem,) = problems(private, public)
    assert command.format(private) in problem
    subprocess.run(["sh", "-c", command.format(private)], check=True)
    assert problems(private, public) == []


def test_the_commands_in_messages_work_for_a_path_with_a_space(tmp_path: Path) -> None:
    (tmp_path / "my passphrase").mkdir()
    private, public = create_pair(tmp_path / "my passphrase", "-t", "ed25519", "-N", "")
    private.write_bytes(private.read_bytes().replace(b"\n", b"\r\n").rstrip())
    private.chmod(0o644)
    public.unlink()
    for _repair in ("mode", "line endings", "last newline", "public key"):
        subprocess.run(["sh", "-c", problems(private, public)[0].rpartition("; run ")[2]], check=True)
    assert problems(private, public) == []


def test_a_public_key_as_text(tmp_path: Path) -> None:
    private, public = create_pair(tmp_path, "-t", "ed25519", "-N", "")
    given = ssh_keys.KeyFile("", public.read_text())
    assert ssh_keys.key_pair_problems(ssh_keys.read_private_key(""), given) == []
    assert ssh_keys.key_pair_problems(ssh_keys.read_private_key(str(private)), given) == []
    (problem,) = ssh_keys.key_pair_problems(ssh_keys.read_private_key(""), ssh_keys.KeyFile("", "ssh-ed25519"))
    assert problem.startswith("lambdafs_ssh_public_key contains no public key")


def test_a_key_in_the_agent_without_its_public_half_is_reported_with_the_fix() -> None:
    (problem,) = problems("", ".pub")
    assert "set lambdafs_ssh_public_key to the key's line in the output of ssh-add -L" in problem


def test_a_public_key_saved_by_windows(tmp_path: Path) -> None:
    private, public = create_pair(tmp_path, "-t", "ed25519", "-N", "")
    public.write_bytes(public.read_text().replace("\n", "\r\n").encode())
    assert problems(private, public) == []
    public.write_text(public.read_text(), encoding="utf-16")
    (problem,) = problems(private, public)
    assert "begins with a byte-order mark" in problem
