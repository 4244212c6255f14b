# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the URL or path of a tar archive tells about it."""

from __future__ import annotations

import re

# The packages that tar needs for each ending. Minimal images have only gzip
_ENDINGS = {".tar": [], ".tgz": [], ".tar.gz": [], ".tar.bz2": ["bzip2"], ".tar.xz": ["xz-utils"], ".tar.zst": ["zstd"]}


def archive_name(source: str) -> str:
    """The name of the file without its ending; empty if it is not named like a tar archive."""
    return _split(source)[0]


def decompressors(*sources: str) -> list[str]:
    """The packages that a host needs to unpack these archives."""
    return sorted({package for source in sources for package in _ENDINGS.get(_split(source)[1], [])})


def _split(source: str) -> tuple[str, str]:
    name = re.sub(r"^(https?://[^?#]*).*", r"\1", source).rpartition("/")[2]
    return next(((name.removesuffix(ending), ending) for ending in _ENDINGS if name.endswith(ending)), ("", ""))
