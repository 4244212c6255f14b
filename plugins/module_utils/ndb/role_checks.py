# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Why the NDB roles must not install or configure a node."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..software.archive_names import archive_name
from ..vms.proxy import without_secrets
from .openpgp import gpg_key_listing

# In the names of Oracle's archives, by Debian's name for the architecture
_PLATFORMS = {"amd64": "x86_64", "arm64": "aarch64"}
_KEY_YEAR = re.compile(r"(?<=/RPM-GPG-KEY-mysql-)[0-9]{4}$")


def install_problems(method: str, archive: str, checksum: object, fingerprint: object) -> Iterator[str]:
    """Check the settings that select and verify NDB's binaries."""
    if (method == "archive" or (method == "auto" and archive)) and not archive_name(archive):
        yield (
            f"ndb_common_archive is '{archive}', expected the URL or path of mysql-cluster-VERSION-PLATFORM.tar.xz "
            "or .tar.gz"
        )
    if archive and not re.match("[0-9a-f]{64}$", str(checksum)):
        yield f"ndb_common_archive_checksum is '{checksum}', expected the archive's SHA-256 in 64 digits"
    if not re.match("[0-9A-F]{40}$", str(fingerprint)):
        yield f"ndb_common_apt_key_fingerprint is '{fingerprint}', expected 40 digits of 0-9 and A-F"


def is_valid_key(listing: str, fingerprint: str) -> bool:
    """Whether GnuPG's colon format lists the key, and it is neither expired nor revoked."""
    return bool(re.search(rf"^pub:[^er]?:.*\nfpr:+{re.escape(fingerprint)}:", listing, re.MULTILINE))


def repository_key_problems(listing: str, fingerprint: str, url: str, repository: str) -> Iterator[str]:
    """Check the downloaded key of the repository. Each primary key (pub) is followed by its fingerprint (fpr)."""
    found = re.findall("^pub:.*\nfpr:+([0-9A-F]{40}):", listing, re.MULTILINE)
    url, repository = without_secrets(url), without_secrets(repository)
    if found != [fingerprint]:
        yield (
            f"{url} holds the keys {', '.join(found) or '(none)'}, expected {fingerprint} only: check whether MySQL "
            "has changed its key, and correct ndb_common_apt_key or ndb_common_apt_key_fingerprint"
        )
    elif not is_valid_key(listing, fingerprint):
        yield (
            f"{url} has expired or is revoked, expected the key that MySQL uses now: set ndb_common_apt_key to the URL "
            f"of the newest RPM-GPG-KEY-mysql-YEAR at {repository.rpartition('/')[0]}, and "
            "ndb_common_apt_key_fingerprint to the fingerprint in the MySQL manual if that has changed"
        )


def key_renewal_years(url: str, published: str) -> list[int]:
    """The years in whose names MySQL may have renewed the expired key at `url`, newest first."""
    year = _KEY_YEAR.search(url)
    if not (year and gpg_key_listing(published).startswith("pub:e:")):
        return []
    return list(range(time.gmtime(time.time()).tm_year, int(year[0]), -1))


def key_url_of_year(url: str, year: int) -> str:
    """The URL of the key's renewal in a year."""
    return _KEY_YEAR.sub(str(year), url)


def renewed_key_url(url: str, renewals: Sequence[Mapping[str, Any]], fingerprint: str) -> str:
    """The URL of the first renewal that is the same key and valid, or else `url`.

    Args:
        url: ndb_common_apt_key.
        renewals: the results of _download for each of key_renewal_years, which is their `item`.
        fingerprint: ndb_common_apt_key_fingerprint.
    """
    for renewal in renewals:
        if not any(repository_key_problems(gpg_key_listing(renewal.get("content", "")), fingerprint, url, "")):
            return key_url_of_year(url, renewal["item"])
    return url


def method_problems(server: Mapping[str, Any], bin_dir: str, base_dir: str) -> Iterator[str]:
    """Check that a host, as _ndb_server_info describes it, supports its installation method."""
    if server["conflicts"]:
        yield (
            f"found {', '.join(server['conflicts'])} of another MySQL or MariaDB, expected none with the installation "
            f"method {server['method']}. To run NDB beside it, set ndb_common_install_method to archive, and "
            "ndb_common_archive and ndb_common_archive_checksum to Oracle's archive of NDB Cluster"
        )
    elif server["method"] == "preinstalled" and server["missing"]:
        yield (
            f"{', '.join(server['missing'])} found neither in {bin_dir} nor in {base_dir}/bin, expected there: choose "
            "another ndb_common_install_method"
        )
    if server["method"] == "archive" and server["missing"]:
        built_for, own = server["base_dir"].rpartition("-")[2], _PLATFORMS.get(server["architecture"])
        if own and built_for != own and built_for in _PLATFORMS.values():
            yield f"ndb_common_archive is for {built_for}, expected {own} like this host: set it to that archive"
    if server["method"] == "package" and not server["apt"]:
        yield "no apt-get found, expected Debian or Ubuntu, or an archive or image that has NDB"


def sql_problems(
    socket: str, extra: Mapping[str, Any], fixed: Mapping[str, Any], tls: Mapping[str, str]
) -> Iterator[str]:
    """Check the socket of an SQL node, and the user's, the role's and the TLS settings of its my.cnf."""
    if reserved := [key for key in extra if key in fixed]:
        yield (
            f"ndb_sql_extra_settings holds {', '.join(reserved)}, expected none of these: the role derives them from "
            "the inventory and its own settings"
        )
    if not re.match("/run/(?!ndb-sql/)[^/]+/[^/]+$", socket):
        yield f"ndb_sql_socket is {socket}, expected /run/DIRECTORY/FILE with a directory other than ndb-sql"
    if len(tls) not in (0, 3):
        yield (
            f"{len(tls)} of ndb_sql_tls_ca, ndb_sql_tls_certificate and ndb_sql_tls_key are set, expected all three "
            "or none"
        )
