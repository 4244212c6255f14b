# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps OpenWhisk's nginx from serving the API gateway, whose management routes check no key. λFS does not use it."""

from __future__ import annotations

import re
from pathlib import Path

# The chart names the gateway's host, and its ports, with `apigw`
_TO_GATEWAY = re.compile(rb"\bproxy_pass\s[^;\n]*apigw[^;\n]*;")


def close_gateway_routes(chart: Path) -> None:
    """Edit a staged chart, so that each nginx location that leads to the gateway answers 404."""
    for path in filter(Path.is_file, (chart / "templates").rglob("*")):
        text, count = _TO_GATEWAY.subn(b"return 404;", path.read_bytes())
        if count:
            path.write_bytes(text)
