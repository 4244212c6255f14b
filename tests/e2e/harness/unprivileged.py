"""An operator who is not root, and whose home directory has a space in its name.

The account cannot read root's files, so it gets copies of what it needs from the lab and from the lab's cache.
"""

from __future__ import annotations

import os
import pwd
import shutil
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import yaml

from lab.kubernetes import packages
from tests.e2e.harness import shell
from tests.e2e.harness.result import Result
from tests.e2e.harness.site import Site
from tests.repository import ROOT
from tests.ssh_agent import crowded_agent

ACCOUNT = pwd.getpwnam("nobody")
_AS_ACCOUNT = ("setpriv", f"--reuid={ACCOUNT.pw_uid}", f"--regid={ACCOUNT.pw_gid}", "--clear-groups")
_STATES = ".local/state/lambdafs"
_DEFAULTS_IN_HOME = ("lambdafs_state_dir", "lambdafs_ssh_private_key_file")


@dataclass(frozen=True)
class Operator:
    """The account's files and shell."""

    home: Path
    python: Path
    """An interpreter that the account can run."""
    environment: dict[str, str]

    @property
    def venv(self) -> Path:
        """Where a virtual environment is first on PATH."""
        return self.home / "venv"

    def run(self, command: Sequence[str], **variables: str) -> Result:
        """Run a command as the account, in its home directory."""
        return shell.run([*_AS_ACCOUNT, *command], self.home, self.environment | variables)


@contextmanager
def unprivileged_operator(site: Site, **settings: object) -> Iterator[Operator]:
    """An operator of the site with `~/settings.yml`, and with seven other keys in ssh-agent."""
    with tempfile.TemporaryDirectory() as directory, crowded_agent(ACCOUNT.pw_uid) as agent:
        root = Path(directory)
        root.chmod(0o755)
        home = root / "Ada Lovelace"
        lab = _create_home(home, site, settings)
        helm = shutil.copytree(packages.ensure(print, packages.HELM_4), root / "helm")
        shell_variables = {
            "HOME": str(home),
            "USER": ACCOUNT.pw_name,
            # The default is below the home directory in /etc/passwd, which this account lacks
            "ANSIBLE_REMOTE_TMP": "$HOME/.ansible/tmp",
            "LANG": "C.UTF-8",
            # No program of the development environment or of the lab
            "PATH": os.pathsep.join([str(home / "venv/bin"), str(helm), os.defpath]),
            "SSH_AUTH_SOCK": agent,
        }
        # The site's own checks use the operator's state directory
        site.state.parent.mkdir(exist_ok=True)
        site.state.symlink_to(home / _STATES / site.cluster)
        yield Operator(home, _python(home), lab | shell_variables | shell.TASK_RECORDER)


def _python(home: Path) -> Path:
    """The tests' interpreter, or the account's own of the version in LAMBDAFS_TEST_PYTHON."""
    if not (version := os.environ.get("LAMBDAFS_TEST_PYTHON")):
        return Path(sys.executable).resolve()
    command = [*_AS_ACCOUNT, "env", f"python{version}", "-c", "import sys; print(sys.executable)"]
    found = shell.run(command, home, {"PATH": os.environ["PATH"]})
    assert found.code == 0, f"expected a python{version} on PATH that {ACCOUNT.pw_name} can run: {found.output}"
    return Path(found.output.strip()).resolve()


def _create_home(home: Path, site: Site, settings: dict[str, object]) -> dict[str, str]:
    """Create the home directory; returns the lab's variables with the paths of the copies in it."""
    lab = {name: value for name, value in site.environment.items() if name.startswith(("AWS_", "LAMBDAFS_"))}
    state, archive = Path(lab["LAMBDAFS_LAB_STATE"]), Path(lab["LAMBDAFS_LAB_NDB_ARCHIVE"])
    copies = home / "lab"
    shutil.copytree(state / "openwhisk-deploy-kube", copies / "openwhisk-deploy-kube")
    (copies / "hadoop").mkdir()
    if (state / "mysql-apt").exists():
        shutil.copytree(state / "mysql-apt", copies / "mysql-apt")
    (home / ".ssh").mkdir()
    for file, directory in {
        state / "chart-commit": copies,
        state / "hadoop/BasicTest.jar": copies / "hadoop",
        archive: copies,
        Path(f"{archive}.sha256"): copies,
        site.key: home / ".ssh",
        Path(f"{site.key}.pub"): home / ".ssh",
    }.items():
        shutil.copy(file, directory)
    overrides = yaml.safe_load((ROOT / "inventory/lab/group_vars/all/lab.yml").read_text(encoding="utf-8"))
    kept = {name: value for name, value in overrides.items() if name not in _DEFAULTS_IN_HOME}
    (home / "settings.yml").write_text(yaml.safe_dump(kept | settings), encoding="utf-8")
    if site.state.exists():  # the operator inherits the deployment
        (home / _STATES).mkdir(parents=True)
        shutil.move(site.state, home / _STATES)
    for path in (home, *home.rglob("*")):
        os.lchown(path, ACCOUNT.pw_uid, ACCOUNT.pw_gid)
    del lab["AWS_CONFIG_FILE"], lab["AWS_SHARED_CREDENTIALS_FILE"]
    return lab | {"LAMBDAFS_LAB_STATE": str(copies), "LAMBDAFS_LAB_NDB_ARCHIVE": str(copies / archive.name)}
