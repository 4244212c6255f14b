# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The redactor for the logs that a benchmark stores."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.template import Templar

from ..module_utils.common.redaction import Redactor
from ..module_utils.diagnostics.bundle import state_secrets
from .secret_values import for_sharing


def log_redactor(templar: Templar, loader: Any, state_dir: str) -> Redactor:
    """Hides the secrets of the host's settings and of the state directory."""
    password = templar.template(templar.available_variables.get("lambdafs_ndb_password"))
    return for_sharing(templar, loader, [*state_secrets(Path(state_dir)), str(password)])
