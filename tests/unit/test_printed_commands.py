"""The commands in messages and in the manual are run, or parsed, by the programs that make venv installs."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import sys
import threading
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.checks import preflight
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.request_advice import disabled_region_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.eks.health import node_problems, state_problem
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.control_node import missing_requirements
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.remedies import remedies
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.aws_environment import credentials_problem

from tests.repository import ROOT
from tests.unit.static_hosts import write_inventory

CODE = "123456"
ASSUMED = b"""<AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>temporary</AccessKeyId>
<SecretAccessKey>a/b+c</SecretAccessKey><SessionToken>d==</SessionToken><Expiration>2999-01-01T00:00:00Z</Expiration>
</Credentials></AssumeRoleResult></AssumeRoleResponse>"""
DENIED = b"<ErrorResponse><Error><Code>AccessDenied</Code><Message>Denied</Message></Error></ErrorResponse>"
PROFILES = """
[profile work]
aws_access_key_id = work-key
aws_secret_access_key = testing
region = eu-west-1
[profile with-mfa]
role_arn = arn:aws:iam::123456789012:role/example
mfa_serial = arn:aws:iam::123456789012:mfa/me
source_profile = work
region = eu-north-1
"""
SHORTAGE = "We currently do not have sufficient r5.large capacity in the Availability Zone you requested (us-west-2a)."
GROUP = {
    "nodegroup_name": "core",
    "nodegroup_arn": "arn:aws:eks:us-west-2:123456789012:nodegroup/mine/core/1",
    "status": "DEGRADED",
    "scaling_config": {"desired_size": 1},
    "health": {"issues": [{"code": "AsgInstanceLaunchFailures", "message": SHORTAGE}]},
}


@pytest.fixture
def requests():
    return []


@pytest.fixture
def environment(tmp_path, requests):
    """A shell whose AWS records each request, and denies all but an AssumeRole with the right MFA code."""

    class Handler(BaseHTTPRequestHandler):
        def answer(self):
            body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
            requests.append(f"{self.command} {self.path} {self.headers} {body}")
            is_allowed = f"TokenCode={CODE}" in body
            self.send_response(200 if is_allowed else 403)
            self.end_headers()
            self.wfile.write(ASSUMED if is_allowed else DENIED)

        do_GET = do_POST = do_DELETE = answer  # noqa: N815

    (tmp_path / ".aws").mkdir()
    (tmp_path / ".aws/config").write_text(PROFILES, encoding="ascii")
    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield {
            "HOME": str(tmp_path),
            "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}",
            "AWS_PROFILE": "work",
            "AWS_CONFIG_FILE": str(tmp_path / ".aws/config"),
            "AWS_SHARED_CREDENTIALS_FILE": str(tmp_path / ".aws/credentials"),
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_ENDPOINT_URL": f"http://127.0.0.1:{server.server_port}",
        }
        server.shutdown()


def shell(command, environment, typed=""):
    """Without a terminal, a prompt reads the standard input."""
    return subprocess.run(
        ["sh", "-c", command],
        cwd=environment["HOME"],
        env=environment,
        input=typed,
        start_new_session=True,
        capture_output=True,
        text=True,
        check=False,
    )


def command_in(text, program):
    return re.findall(rf"\b{program} [^,;`\n]+", text)[0]


@pytest.mark.parametrize(("code", "after"), [(CODE, "0 temporary a/b+c d== eu-north-1"), ("000000", "1 with-mfa")])
def test_the_advice_for_mfa_replaces_the_profile_or_changes_nothing(environment, code, after):
    environment["AWS_PROFILE"] = "with-mfa"
    command = credentials_problem(environment).partition("Run: ")[2]
    shown = "AWS_PROFILE AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN AWS_REGION"
    done = shell(f"{command}; echo $? $(printenv {shown})", environment, f"{code}\n")
    assert done.stdout.strip() == after, done.stderr
    assert "Traceback" not in done.stderr, done.stderr


def test_the_advice_for_mfa_records_when_its_keys_expire(environment):
    environment["AWS_PROFILE"] = "with-mfa"
    command = credentials_problem(environment).partition("Run: ")[2]
    expiry = datetime.fromisoformat(
        shell(f"{command}; printf $AWS_SESSION_EXPIRATION", environment, f"{CODE}\n").stdout
    )
    assert timedelta(minutes=55) < expiry - datetime.now(UTC) <= timedelta(hours=1)


def test_either_advice_ends_the_conflict_of_a_profile_and_keys(environment):
    environment |= {"AWS_ACCESS_KEY_ID": "testing", "AWS_SECRET_ACCESS_KEY": "testing"}
    first, second = re.findall(r"unset [A-Z_ ]+", credentials_problem(environment))
    for command in (first, second):
        left = shell(f"{command} && env", environment).stdout.splitlines()
        assert credentials_problem(dict(line.split("=", 1) for line in left)) == ""


@pytest.mark.parametrize(
    ("message", "parts"),
    [
        (disabled_region_problem("ap-east-1", []), ["/enableRegion", "ap-east-1"]),
        (preflight.vcpu_problem(5, 0, 28, "us-west-2"), ["/us-west-2/", '"DesiredValue": 28']),
        (preflight.free_plan_problem("FREE", [], ["r5.large"]), ["UpgradeAccountPlan", "PAID"]),
        (state_problem("node group", "core", GROUP), ["/us-west-2/", "DELETE /clusters/mine/node-groups/core "]),
        (remedies(["ami-1", "ami-2"]), ["/us-east-1/", "ImageId.2=ami-2"]),
    ],
    ids=["region", "quota", "plan", "degraded node group", "AMIs"],
)
def test_the_aws_cli_sends_the_advised_request(environment, requests, message, parts):
    done = shell(command_in(message, "aws"), environment)
    assert [part for part in parts if part not in "".join(requests)] == [], (done.stderr, requests)


def test_the_aws_cli_has_every_command_and_option_that_is_mentioned():
    from awscli.clidriver import create_clidriver

    files = [ROOT / "README.md", *ROOT.glob("docs/*.md"), *ROOT.glob("plugins/**/*.py"), *ROOT.glob("roles/*/*/*.yml")]
    text = "\n".join(file.read_text(encoding="utf-8") for file in files)
    found = re.findall(r"(?<![\w.-])aws ([a-z0-9-]+) ((?:wait )?[a-z]+-[a-z-]+)((?:\n +--|[^`,;|\n])*)", text)
    assert len(found) > 15
    cli = create_clidriver().create_help_command()
    for service, operation, rest in found:
        command = cli
        for word in (service, *operation.split()):
            command = command.command_table[word].create_help_command()
        assert set(re.findall(r" --([a-z-]+)", rest)) <= {*cli.arg_table, *command.arg_table}, operation


def test_kubectl_queries_the_cluster_of_the_deployment(environment, requests, tmp_path):
    kubeconfig = tmp_path / "my kubeconfig"
    kubeconfig.write_text(
        "current-context: a\ncontexts: [{name: a, context: {cluster: a}}]\n"
        f"clusters: [{{name: a, cluster: {{server: '{environment['AWS_ENDPOINT_URL']}'}}}}]\n",
        encoding="ascii",
    )
    (message,) = node_problems([], [GROUP], str(kubeconfig))
    done = shell(command_in(message, "kubectl"), environment)
    assert requests, done.stderr


def test_ansible_would_authorize_the_new_ssh_key(environment, tmp_path):
    pairs = [{"KeyName": "mine", "PublicKey": "ssh-ed25519 old"}]
    message = preflight.key_pair_problem("mine", "ssh-ed25519 a+b/c= Ann's laptop", pairs, "my-fs")
    inventory = write_inventory(tmp_path, {"cluster_my_fs": ["vm"]})
    done = shell(f"{command_in(message, 'ansible')} -i {inventory} -e ansible_user=nobody --check --diff", environment)
    assert "+ssh-ed25519 a+b/c=" in done.stdout, done.stdout + done.stderr


def test_pip_finds_the_advised_requirements(environment):
    (message,) = missing_requirements([], ["not_installed"])
    done = shell(f"{message.partition(': run ')[2]} --dry-run --no-index --no-deps", environment)
    assert done.returncode == 0, done.stderr


def test_the_cron_line_finds_the_credentials_and_keeps_a_log(environment, requests, tmp_path):
    (line,) = re.findall(r"^0 3 \* \* \* (.*)", (ROOT / "docs/backup.md").read_text(encoding="utf-8"), re.MULTILINE)
    del environment["AWS_PROFILE"]
    filled = line.replace("...", "work").replace("/path/to/checkout", shlex.quote(str(ROOT)))
    done = shell(filled, environment | {"PATH": "/usr/bin:/bin"})
    assert "Credential=work-key/" in "".join(requests)
    assert done.returncode != 0
    assert "[ERROR]" in (tmp_path / "lambdafs-backup.log").read_text(encoding="utf-8")
