"""_download and _apt_packages, with the real APT on a root of its own, and a mirror that only a proxy reaches."""

import base64
import hashlib
import json
import os
import shutil
import socket
from http.server import SimpleHTTPRequestHandler
from types import SimpleNamespace
from unittest.mock import patch
from urllib.parse import urlsplit
from urllib.request import install_opener

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms import proxy as proxy_module
from ansible_collections.lambdafs.cluster.plugins.modules import _apt_packages, _download

from tests.unit.plugins.modules.running import run
from tests.web import serving

pytestmark = pytest.mark.skipif(not shutil.which("apt-get"), reason="needs APT")
DIGEST = hashlib.sha256(b"content").hexdigest()
RECORD = "Package: {}\nVersion: 1.0-1\nArchitecture: all\nMaintainer: none\nDescription: none\n"
OFFERED = {"tool": "", "rival": "Conflicts: theirs\n", "needy": "Depends: nowhere\n"}
PROXY_FILES = {"apt.conf": 'Acquire::http::Proxy "{}";\n', "environment": 'PATH="/bin"\nexport HTTP_PROXY="{}"\n'}


class Proxy(SimpleHTTPRequestHandler):
    def do_GET(self):
        if self.headers["Proxy-Authorization"] != f"Basic {base64.b64encode(b'me:hush@proxy').decode()}":
            return self.send_error(407)
        self.path = urlsplit(self.path).path
        return super().do_GET()


@pytest.fixture
def host(tmp_path, monkeypatch):
    for name in ("web", "none", "lists/partial", "archives/partial", "dpkg/updates"):
        (tmp_path / name).mkdir(parents=True)
    places = dict.fromkeys(("State", "Cache", "Etc", "Log"), "") | {"State::status": "dpkg/status"}
    places |= dict.fromkeys(("Etc::Parts", "Etc::SourceParts", "Etc::PreferencesParts"), "none")
    config = "".join(f'Dir::{key} "{tmp_path}/{path}";\n' for key, path in places.items())
    deb = f"Filename: file\nSize: 7\nSHA256: {DIGEST}\n\n"
    monkeypatch.setattr(proxy_module, "ENVIRONMENT_FILE", tmp_path / "environment")
    environment = {"PATH": os.defpath, "APT_CONFIG": f"{tmp_path}/config", "DPKG_ADMINDIR": f"{tmp_path}/dpkg"}
    with (
        socket.socket() as closed,
        serving(tmp_path / "web", handler=Proxy) as proxy,
        serving(tmp_path / "web", "127.0.0.2") as direct,  # APT avoids an address at which any port has failed
        patch.dict(os.environ, environment, clear=True),
    ):
        closed.bind(("127.0.0.1", 0))
        mirror = f"http://me:hush-login@127.0.0.1:{closed.getsockname()[1]}"
        files = {
            "config": f'{config}Acquire::Retries "0";\nAPT::Sandbox::User "root";\n',
            "sources.list": f"deb [trusted=yes] {mirror} ./\n",
            "dpkg/status": RECORD.format("theirs") + "Status: install ok installed\n",
            "web/Packages": "".join(RECORD.format(name) + more + deb for name, more in OFFERED.items()),
            "web/file": "content",
            "web/file.sha256": DIGEST,
        }
        for name, text in files.items():
            (tmp_path / name).write_text(text)

        def use_proxy(file="apt.conf", login="me:hush%40proxy"):
            (tmp_path / file).write_text(PROXY_FILES[file].format(proxy.replace("//", f"//{login}@")))

        yield SimpleNamespace(mirror=mirror, direct=direct, use_proxy=use_proxy)
    install_opener(None)  # open_url leaves its own, with the proxy


def outcome(module, capsys, **options):
    with patch.dict(os.environ):
        result = run(module, capsys, **options)
    assert "hush" not in json.dumps(result)
    return result


def fetched(capsys, url, **options):
    return outcome(_download, capsys, url=url, setting="the_setting", **options)


def checked(capsys, package, **options):
    return outcome(_apt_packages, capsys, packages=[package], state="installable", **options)


@pytest.mark.parametrize("file", PROXY_FILES)
def test_a_host_without_a_route_is_told_why_and_the_advice_works(host, capsys, file):
    for result in (fetched(capsys, f"{host.mirror}/file"), checked(capsys, "tool")):
        assert "Connection refused" in result["msg"] and file in result["msg"]
    host.use_proxy(file, "me:hush-wrong")
    assert "407" in fetched(capsys, f"{host.mirror}/file")["msg"]
    assert "407" in checked(capsys, "tool")["msg"]
    host.use_proxy(file)
    assert fetched(capsys, f"{host.mirror}/file")["content"] == "content"
    assert fetched(capsys, f"{host.mirror}/absent")["content"] == ""
    assert "msg" not in checked(capsys, "tool=1.0-*")


def test_a_proxy_that_is_only_for_apt_does_not_stop_a_download(host, capsys):
    host.use_proxy(login="me:hush-wrong")
    assert fetched(capsys, f"{host.direct}/file")["content"] == "content"


@pytest.mark.parametrize(
    ("options", "proxies"),
    [
        ({}, ["env", ""]),
        ({"http::Proxy": "a"}, ["a", "env", ""]),
        ({"http::Proxy": "a", "https::proxy": "b"}, ["b", "env", ""]),
        ({"https::Proxy": "a", "http::Proxy::mirror": "DIRECT", "https::Proxy::other": "b"}, ["", "env"]),
        ({"http::Proxy-Auto-Detect": "/bin/find-proxy"}, ["found", "env", ""]),
    ],
)
def test_apts_proxy_is_tried_first(host, tmp_path, options, proxies):
    (tmp_path / "environment").write_text("https_proxy=env\n# https_proxy=former\n")
    dump = "".join(f'Acquire::{key} "{value}";\n' for key, value in options.items())
    routes = proxy_module.routes_to(
        "https://mirror/key", lambda command: dump if "dump" in command else "Using proxy 'found'"
    )
    assert [route["https_proxy"] for route in routes] == proxies


@pytest.mark.parametrize("checksum", [{"checksum": f"sha256:{DIGEST}"}, {"checksum_suffix": ".sha256"}, {}])
def test_a_download_is_idempotent(host, capsys, tmp_path, checksum):
    options = {"url": f"{host.direct}/file", "dest": str(dest := tmp_path / "copy"), "mode": "0750", **checksum}
    assert fetched(capsys, **options, _ansible_check_mode=True)["changed"] and not dest.exists()
    assert [fetched(capsys, **options)["changed"] for _run in range(2)] == [True, False]
    assert (dest.read_text(), dest.stat().st_mode & 0o777) == ("content", 0o750)


@pytest.mark.parametrize(
    ("url", "cause"),
    [
        ("{direct}/hush-vault", "404"),
        ("{direct}/file?signature=hush", DIGEST),
        ("{direct}/file?signature=hush hush", "malformed"),
        ("{mirror}/file?signature=hush", "refused"),
        ("http://me:[hush]@127.0.0.1:9/file", "malformed"),
    ],
)
def test_a_failed_download_names_the_setting_and_not_the_url(host, capsys, tmp_path, url, cause):
    message = fetched(capsys, url.format(**vars(host)), dest=f"{tmp_path}/copy", checksum="sha256:0")["msg"]
    assert "the_setting" in message and cause in message
    assert not (tmp_path / "copy").exists()


@pytest.mark.parametrize(("package", "named"), [("rival", "theirs"), ("needy", "nowhere"), ("absent", "locate")])
def test_check_mode_finds_an_obstacle_and_keeps_the_lists(host, capsys, tmp_path, package, named):
    host.use_proxy()
    assert named in checked(capsys, package, _ansible_check_mode=True)["msg"]
    assert not list((tmp_path / "lists").glob("*Packages*"))


def test_an_interrupted_dpkg_is_found(host, capsys, tmp_path):
    host.use_proxy()
    (tmp_path / "dpkg/updates/0001").touch()
    assert "dpkg --configure -a" in checked(capsys, "tool")["msg"]


def test_a_source_that_fails_matters_only_if_it_has_the_package(host, capsys, tmp_path):
    host.use_proxy()
    assert "msg" not in outcome(_apt_packages, capsys)
    (tmp_path / "apt.conf").unlink()
    assert "refused" in outcome(_apt_packages, capsys)["msg"]
    assert "refused" in checked(capsys, "tool")["msg"], "the outdated lists prove nothing"
    sources = tmp_path / "sources.list"
    sources.write_text(f"deb [trusted=yes] {host.direct} ./\n{sources.read_text()}")
    with patch.object(_apt_packages.AnsibleModule, "warn") as warn:
        assert "msg" not in checked(capsys, "tool")
    assert "refused" in warn.call_args.args[0]


@pytest.mark.parametrize(("package", "changed"), [("theirs", False), ("theirs=1.0-*", False), ("theirs=1.1-*", True)])
def test_only_a_missing_package_is_installed(host, capsys, package, changed):
    assert outcome(_apt_packages, capsys, packages=[package], _ansible_check_mode=True)["changed"] is changed
