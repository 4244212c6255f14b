"""The kubeconfig's credential plugin reuses a token only while it is recent, the caller's own, and accepted."""

from __future__ import annotations

import json
import os
import shlex
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.unit.kubernetes_api import Api, kubernetes_api
from tests.unit.roles.role_templates import Roles

# Each call issues another token: token-1, token-2, ...
AWS = """#!/bin/sh
echo >>"$0.calls"
printf '{\\n  "status": {"token": "token-%d"}\\n}\\n' "$(wc -l <"$0.calls")"
"""
DATE = '#!/bin/sh\necho "$NOW"\n'


@dataclass
class Helper:
    home: Path
    api: Api

    def token(self, *arguments: str, second: int = 0, profile: str = "one") -> str:
        environment = {
            "PATH": f"{self.home}{os.pathsep}{os.defpath}",
            "HOME": str(self.home),
            "AWS_PROFILE": profile,
            "NOW": str(1_800_000_000 + second),
        }
        output = subprocess.check_output([self.home / "eks_token", *arguments], env=environment)
        return str(json.loads(output)["status"]["token"])


@pytest.fixture
def helper(tmp_path: Path) -> Iterator[Helper]:
    home = tmp_path / "my home"
    home.mkdir()
    with kubernetes_api(tmp_path) as api:
        api.tokens = {"token-1", "token-2"}
        (home / "python").write_text(f'#!/bin/sh\nexec {shlex.quote(sys.executable)} "$@"\n', encoding="utf-8")
        (home / "python").chmod(0o700)
        role = Roles("settings", "aws_eks", __lambdafs_aws=str(home / "aws"), ansible_playbook_python=f"{home}/python")
        role.variables["__aws_eks_live"] = {"endpoint": api.endpoint, "certificate_authority": {"data": api.authority}}
        for name, text in {"aws": AWS, "date": DATE, "eks_token": role.render("aws_eks", "eks_token.sh.j2")}.items():
            (home / name).write_text(text, encoding="ascii")
            (home / name).chmod(0o700)
        yield Helper(home, api)


def test_a_token_is_reused_for_the_same_caller_and_cluster(helper: Helper) -> None:
    assert [helper.token(), helper.token()] == ["token-1", "token-1"]
    assert (helper.home / "eks_token.json").stat().st_mode & 0o777 == 0o600
    assert helper.token(profile="two") == "token-2"
    assert helper.token("another", profile="two") == "token-3"


def test_the_aws_cli_of_a_virtual_environment_with_a_space_in_its_path_runs(helper: Helper) -> None:
    answer = json.dumps({"status": {"token": "from-pip"}})
    (helper.home / "aws").write_text(f"#!{helper.home}/python3\nprint({answer!r})\n", encoding="utf-8")
    assert helper.token() == "from-pip"


def test_programs_that_have_moved_are_found_on_the_path(helper: Helper) -> None:
    helper.home = helper.home.rename(helper.home.with_name("moved"))
    (helper.home / "python").rename(helper.home / "python3")
    helper.api.tokens.remove("token-1")
    assert [helper.token(), helper.token()] == ["token-1", "token-2"]


def test_a_token_is_reused_for_ten_minutes(helper: Helper) -> None:
    assert [helper.token(second=second) for second in (0, 599, 600)] == ["token-1", "token-1", "token-2"]


def test_a_token_does_not_outlive_the_credentials_of_aws_login(helper: Helper) -> None:
    (helper.home / ".aws").mkdir()
    (helper.home / ".aws/config").write_text("[profile one]\nlogin_session = example\n", encoding="ascii")
    assert [helper.token(second=second) for second in (0, 239, 240)] == ["token-1", "token-1", "token-2"]


@pytest.mark.parametrize("file", ["credentials", "config", "sso/cache/session.json"])
def test_other_credentials_get_another_token(helper: Helper, file: str) -> None:
    helper.token()
    path = helper.home / ".aws" / file
    path.parent.mkdir(parents=True)
    path.write_text("changed", encoding="ascii")
    assert helper.token() == "token-2"


def test_a_token_that_the_cluster_rejects_is_not_reused(helper: Helper) -> None:
    helper.api.tokens.remove("token-1")
    assert [helper.token(), helper.token(), helper.token()] == ["token-1", "token-2", "token-2"]


def test_other_errors_of_the_cluster_do_not_discard_the_token(helper: Helper) -> None:
    del helper.api.objects["/api"]
    assert [helper.token(), helper.token()] == ["token-1", "token-1"]


def test_the_cluster_is_queried_at_most_every_30_seconds(helper: Helper) -> None:
    assert {helper.token(second=second) for second in (0, 1, 2, 30)} == {"token-1"}
    assert helper.api.requests == ["/api"]
    helper.api.tokens.remove("token-1")
    assert helper.token(second=31) == "token-2"


@pytest.mark.parametrize("content", ["", "123 45\n{}\n"], ids=["empty", "of an earlier release"])
def test_another_cache_is_replaced(helper: Helper, content: str) -> None:
    (helper.home / "eks_token.json").write_text(content, encoding="ascii")
    assert [helper.token(), helper.token()] == ["token-1", "token-1"]
