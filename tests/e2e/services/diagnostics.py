"""How a user inspects a deployment: with its ssh_config, and with a support bundle."""

from __future__ import annotations

import json
import shutil
import subprocess
import tarfile

PASSPHRASE = "correct horse, battery"  # noqa: S105


def output(site, *command, **variables):
    done = subprocess.run(command, env=site.environment | variables, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def ssh(site, host, command, **variables):
    return output(site, "ssh", "-F", site.state / "ssh_config", "-o", "BatchMode=yes", host, command, **variables)


def bundle(site, *arguments):
    """The files of a new bundle, what it lists as missing, and the output of the run."""
    shutil.rmtree(site.state / "support", ignore_errors=True)
    variables = {"LAMBDAFS_BACKUP_PASSPHRASE": PASSPHRASE}
    result = site.shell("ansible-playbook playbooks/support_bundle.yml", *arguments, environment=variables).unchanged()
    (path,) = (site.state / "support").iterdir()
    assert path.name in result.output and path.stat().st_mode & 0o077 == 0
    with tarfile.open(path) as tar:
        files = {entry.name.partition("/")[2]: tar.extractfile(entry).read().decode() for entry in tar}
    missing = {line.partition(": ")[0] for line in json.loads(files["summary.json"])["missing"]}
    return files, missing, result.output
