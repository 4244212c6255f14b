# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""TLS for servers with self-generated certificates."""

from __future__ import annotations

import ssl
from typing import Any


def client_context(**trusted: Any) -> ssl.SSLContext:
    """Python's default verification, without the strict check that was added in 3.13.

    That check requires key identifiers, which the certificates of mysqld lack.

    Args:
        trusted: arguments of ssl.create_default_context: cafile, cadata.
    """
    context = ssl.create_default_context(**trusted)
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context
