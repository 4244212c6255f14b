"""What programs lack on a VM, by what ldd wrote on real ones."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms import libraries as vm_libraries

MISSING = """\
	linux-vdso.so.1 (0x00007ffd)
	libaio.so.1 => not found
	libc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f)
"""
TOO_OLD = """\
/opt/mysql/bin/mysqld: /lib/x86_64-linux-gnu/libstdc++.so.6: version `GLIBCXX_3.4.9' not found (required by mysqld)
/opt/mysql/bin/mysqld: /lib/x86_64-linux-gnu/libstdc++.so.6: version `GLIBCXX_3.4.35' not found (required by mysqld)
/opt/mysql/bin/mysqld: /lib/x86_64-linux-gnu/libm.so.6: version `GLIBC_2.38' not found (required by mysqld)
	linux-vdso.so.1 (0x00007ffd)
"""


def test_libraries_that_are_not_found_are_reported() -> None:
    assert vm_libraries.read_ldd(MISSING) == vm_libraries.Needs(missing=("libaio.so.1",))


def test_an_outdated_distribution_is_reported_once_per_library() -> None:
    assert vm_libraries.read_ldd(TOO_OLD).reasons == (
        "needs GLIBCXX_3.4.35, which the VM's libstdc++.so.6 lacks",
        "needs GLIBC_2.38, which the VM's libm.so.6 lacks",
    )


def test_a_program_for_another_processor_is_reported() -> None:
    assert vm_libraries.read_ldd("\tnot a dynamic executable\n").reasons == ("is not built for this processor",)


@pytest.mark.parametrize(
    ("known", "packages"),
    [("libaio1\n", ["libaio1"]), ("libaio1t64\n", ["libaio1t64"]), ("", [])],
    ids=["Debian 12", "Debian 13", "no package lists"],
)
def test_the_package_is_the_one_that_the_release_has(known: str, packages: list[str]) -> None:
    assert vm_libraries.packages(["libaio.so.1", "libunknown.so.7"], lambda _command: known) == packages


def test_a_renamed_library_is_linked(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(vm_libraries, "LIBRARY_DIR", tmp_path)
    monkeypatch.setattr(vm_libraries, "machine", lambda: "aarch64")
    assert vm_libraries.links(["libaio.so.1"]) == {}
    (tmp_path / "aarch64-linux-gnu").mkdir()
    (tmp_path / "aarch64-linux-gnu/libaio.so.1t64").touch()
    assert vm_libraries.links(["libaio.so.1", "libnuma.so.1"]) == {
        f"{tmp_path}/aarch64-linux-gnu/libaio.so.1": "libaio.so.1t64"
    }
