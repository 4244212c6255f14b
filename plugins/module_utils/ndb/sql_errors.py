# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Classifies the errors of SQL nodes as transient or permanent, and gives advice."""

from __future__ import annotations

import re
from collections.abc import Iterable

# Names and classes of the codes: mysql/mysql-server, storage/ndb/src/ndbapi/ndberror.cpp (temporary, node recovery,
# overload, time-out) and the server's errmsg; 157 is the handler's "no connection to NDB"
TEMPORARY_NDB = frozenset(
    {
        *(157, 250, 266, 270, 274, 286, 410, 499, 701, 702, 711, 1204, 1217, 1218, 1220, 1221),
        *(4002, 4006, 4008, 4009, 4010, 4012, 4025, 4027, 4028, 4029, 4031, 4033, 4034, 4035, 4115, 4350, 4719),
    }
)
TEMPORARY_SERVER = frozenset({1036, 1053, 1180, 1205, 1213, 1297})
LOST = frozenset({2002, 2003, 2006, 2013, 2014, 2055, 0})
WRAPPERS = frozenset({1005, 1025, 1030, 1050, 1051, 1296, 1297, 3168})
# The setting of the role ndb_mgmd that raises the limit which a code reports
LIMITS = {
    **dict.fromkeys((625, 827, 902), "ndb_mgmd_data_memory"),
    **dict.fromkeys((708, 826, 905), "ndb_mgmd_max_attributes"),
    **dict.fromkeys((903, 904), "ndb_mgmd_max_ordered_indexes"),
    707: "ndb_mgmd_max_tables",
    1517: "ndb_mgmd_disk_page_buffer_memory",
    4237: "ndb_mgmd_max_triggers",
}
CODE = re.compile(r"(?:error|errno|code)[: ]+(\d+)|NDB error (\d+)", re.IGNORECASE)


def ndb_codes(messages: Iterable[str]) -> set[int]:
    """The NDB error codes in the messages."""
    return {int(one or other) for message in messages for one, other in CODE.findall(message)}


def is_lost(number: int) -> bool:
    """Whether the connection was lost."""
    return number in LOST


def is_temporary(number: int, messages: Iterable[str]) -> bool:
    """Whether the same statement may succeed later: nodes restart, locks are held, the log is full.

    Args:
        number: the server's error number.
        messages: its message, and the server's warnings.
    """
    if is_lost(number) or number in TEMPORARY_SERVER:
        return True
    return number in WRAPPERS and bool(ndb_codes(messages) & TEMPORARY_NDB)


def advice(messages: Iterable[str]) -> str:
    """What to do about the messages' codes; empty if nothing is known."""
    limits = sorted({LIMITS[code] for code in ndb_codes(messages) if code in LIMITS})
    return f"; raise {' and '.join(limits)}, and run site.yml" if limits else ""
