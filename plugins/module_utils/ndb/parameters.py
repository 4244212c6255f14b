# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Data node parameters: units, ranges, the restart that a change needs, and values that fit a VM.

Ranges and restart classes are those of storage/ndb/src/common/mgmcommon/ConfigInfo.cpp (flags CI_RESTART_SYSTEM and
CI_RESTART_INITIAL), which the chapter "Defining NDB Cluster Data Nodes" of the MySQL reference manual repeats. Every
data node parameter with one of these flags is here; all others need a restart of each node.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

NONE, NODE, SYSTEM, INITIAL = "none", "node", "system", "initial"
# From the least disruptive to the one that erases data
RESTARTS = (NONE, NODE, SYSTEM, INITIAL)

KIB, MIB, GIB = 1 << 10, 1 << 20, 1 << 30
_UNITS = {"": 1, "K": KIB, "M": MIB, "G": GIB}
_SIZE = re.compile(r"(\d+)([KMG]?)", re.IGNORECASE)
_UINT32 = 0xFFFFFEFF
# NDB's pool of tables, ordered and unique indexes (NDB_MAX_TABLES in storage/ndb/include/kernel/ndb_limits.h)
MAX_SCHEMA_OBJECTS = 20320


class InvalidParameter(ValueError):
    """An invalid value for a parameter; the message is one sentence."""


@dataclass(frozen=True)
class Parameter:
    """A data node parameter.

    `unit` is bytes, ms, number, bool or text; `low` and `high` are in that unit. `restart` is what a change needs: a
    rolling restart, a system restart, or an initial restart, which erases the nodes. `choices` lists the valid values
    if not all in the range are valid.
    """

    unit: str
    low: int = 0
    high: int = _UINT32
    restart: str = NODE
    choices: tuple[int, ...] = ()


PARAMETERS: dict[str, Parameter] = {
    # Memory
    "DataMemory": Parameter("bytes", MIB, 16384 * GIB),
    "SharedGlobalMemory": Parameter("bytes", 0, 65536 * GIB),
    "TransactionMemory": Parameter("bytes", 0, 16384 * GIB),
    "RedoBuffer": Parameter("bytes", MIB),
    "DiskPageBufferMemory": Parameter("bytes", 4 * MIB, 16384 * GIB),
    "LongMessageBuffer": Parameter("bytes", 512 * KIB),
    "TotalSendBufferMemory": Parameter("bytes", 256 * KIB),
    "LockPagesInMainMemory": Parameter("number", 0, 2),
    # Threads
    "NumCPUs": Parameter("number", 0, 1024, INITIAL),
    "AutomaticThreadConfig": Parameter("bool", 0, 1, INITIAL),
    "MaxNoOfExecutionThreads": Parameter("number", 2, 72, INITIAL),
    "ThreadConfig": Parameter("text", restart=INITIAL),
    # Redo log
    "NoOfFragmentLogParts": Parameter("number", 4, 32, INITIAL, (4, 6, 8, 10, 12, 16, 20, 24, 32)),
    "NoOfFragmentLogFiles": Parameter("number", 3, restart=INITIAL),
    "FragmentLogFileSize": Parameter("bytes", 4 * MIB, GIB, INITIAL),
    "InitFragmentLogFiles": Parameter("text", restart=INITIAL),
    # Schema objects
    "MaxNoOfTables": Parameter("number", 8, MAX_SCHEMA_OBJECTS),
    "MaxNoOfOrderedIndexes": Parameter("number"),
    "MaxNoOfUniqueHashIndexes": Parameter("number"),
    "MaxNoOfAttributes": Parameter("number", 32),
    "MaxNoOfTriggers": Parameter("number"),
    # Transactions
    "MaxNoOfConcurrentTransactions": Parameter("number", 32),
    "MaxNoOfConcurrentScans": Parameter("number", 2, 500),
    "MaxNoOfConcurrentOperations": Parameter("number", 32),
    "MaxNoOfConcurrentIndexOperations": Parameter("number"),
    # Intervals and timeouts
    "TimeBetweenEpochs": Parameter("ms", 0, 32000),
    "TimeBetweenGlobalCheckpoints": Parameter("ms", 20, 32000),
    "HeartbeatIntervalDbDb": Parameter("ms", 10),
    "HeartbeatIntervalDbApi": Parameter("ms", 100),
    "ArbitrationTimeout": Parameter("ms", 10),
    "TransactionDeadlockDetectionTimeout": Parameter("ms", 50),
    "TransactionInactiveTimeout": Parameter("ms"),
    # Files
    "FileSystemPath": Parameter("text", restart=INITIAL),
    "FileSystemPathDD": Parameter("text", restart=INITIAL),
    "FileSystemPathDataFiles": Parameter("text", restart=INITIAL),
    "FileSystemPathUndoFiles": Parameter("text", restart=INITIAL),
    "BackupDataDir": Parameter("text", restart=INITIAL),
    "Diskless": Parameter("bool", 0, 1, INITIAL),
    "EncryptedFileSystem": Parameter("bool", 0, 1, INITIAL),
    "InitialTablespace": Parameter("text", restart=INITIAL),
    "InitialLogfileGroup": Parameter("text", restart=INITIAL),
    # Transporters
    "UseShm": Parameter("bool", 0, 1, SYSTEM),
    "ExecuteOnComputer": Parameter("text", restart=SYSTEM),
    # The cluster's topology; the role sets these itself
    "NoOfReplicas": Parameter("number", 1, 4, INITIAL),
    "HostName": Parameter("text", restart=SYSTEM),
    "ServerPort": Parameter("number", 1, 65535, SYSTEM),
    "DataDir": Parameter("text", restart=INITIAL),
}
# NDB's parameter names are case-insensitive
NAMES = {name.lower(): name for name in PARAMETERS}
# Derived from the inventory and the role, so they are not allowed as extra parameters
OWN = frozenset({"NodeId", "Id", "NodeGroup", "NoOfReplicas", "HostName", "ServerPort", "DataDir"})
# NDB rejects these in combination with TransactionMemory
_INSTEAD_OF_TRANSACTION_MEMORY = ("MaxNoOfConcurrentIndexOperations",)

# What a data node with two threads and locked pages holds beyond its buffers; tests/ndb measures it
_BASE_MEMORY = 616 * MIB
# Each further thread has its own pools, and job buffers for every other thread
_THREAD_MEMORY, _THREAD_PAIR_MEMORY = 60 * MIB, 1536 * KIB
# Without TransactionMemory: an operation's records, and those of the role's default transactions and scans
_OPERATION_MEMORY, _TRANSACTIONS_MEMORY = 2304, 64 * MIB
# Reserved for the rest of the VM: at least this much, and this fraction of its memory
_SYSTEM_MEMORY = 256 * MIB
_SYSTEM_PART = 16
_AUTOMATIC_CPUS = 4
# The redo log has room to write every row once during a checkpoint; above a certain size, checkpoints keep up
_SMALLEST_REDO_LOG = 2 * GIB
_LARGEST_REDO_LOG = 64 * GIB


def written(name: str) -> str:
    """NDB's spelling of a parameter name; an unknown name is returned unchanged."""
    return NAMES.get(name.lower(), name)


def restart_of(name: str) -> str:
    """The restart that a change to a data node parameter needs; a node restart for an unknown parameter."""
    known = PARAMETERS.get(written(name))
    return known.restart if known else NODE


def strongest(restarts: list[str]) -> str:
    """The most disruptive of several restarts; `none` for an empty list."""
    return max(restarts, key=RESTARTS.index, default=NONE)


def number_of(value: object) -> int | None:
    """A number, size or yes/no as NDB reads it; None for other text."""
    if isinstance(value, bool):
        return int(value)
    text = str(value).strip()
    found = _SIZE.fullmatch(text)
    if found:
        return int(found[1]) * _UNITS[found[2].upper()]
    return {"true": 1, "yes": 1, "y": 1, "false": 0, "no": 0, "n": 0}.get(text.lower())


def size_text(number: int) -> str:
    """A number of bytes in the largest unit that it is a multiple of."""
    for unit, factor in (("G", GIB), ("M", MIB), ("K", KIB)):
        if number and number % factor == 0:
            return f"{number // factor}{unit}"
    return str(number)


def as_text(name: str, value: object) -> str:
    """Format a parameter's value for config.ini.

    Raises:
        InvalidParameter: the value has the wrong unit or is out of range.
    """
    known = PARAMETERS.get(written(name))
    text = str(int(value)) if isinstance(value, bool) else str(value).strip()
    if "\n" in text:
        raise InvalidParameter(f"{name} has a line break, expected a single-line value")
    if known is None or known.unit == "text":
        return text
    number = number_of(value)
    if number is None:
        raise InvalidParameter(f"{name} is '{text}', expected {_range(known)}")
    if not known.low <= number <= known.high or (known.choices and number not in known.choices):
        raise InvalidParameter(f"{name} is {text}, expected {_range(known)}")
    return size_text(number) if known.unit == "bytes" else str(number)


def _range(known: Parameter) -> str:
    if known.unit == "bool":
        return "true or false"
    if known.choices:
        return f"{', '.join(map(str, known.choices[:-1]))} or {known.choices[-1]}"
    show = size_text if known.unit == "bytes" else str
    unit = {"bytes": " with the unit K, M or G", "ms": " milliseconds"}.get(known.unit, "")
    return f"{show(known.low)} to {show(known.high)}{unit}"


def schema_limits(deployments: int) -> dict[str, int]:
    """Limits of schema objects with room for `deployments` and never fewer than 200, so that growing needs no restart.

    A schema of N deployments was counted to hold 77+2N tables, 102+3N ordered and 4 unique indexes and 692+21N
    attributes, and NDB to need 9 more of each. The floors are NDB's own defaults. An ordered index has one trigger,
    a unique one three, and moving a table to new nodes takes one more.

    Raises:
        InvalidParameter: NDB does not hold that many.
    """
    room = max(deployments, 200)
    spare = 9
    tables, ordered, unique = 77 + 2 * room + spare, 102 + 3 * room + spare, 4 + spare
    limits = {
        "MaxNoOfTables": max(tables, 128),
        "MaxNoOfOrderedIndexes": max(ordered, 128),
        "MaxNoOfUniqueHashIndexes": max(unique, 64),
        "MaxNoOfAttributes": max(692 + 21 * room + spare, 1000),
        "MaxNoOfTriggers": max(ordered + 3 * unique + tables, 768),
    }
    objects = limits["MaxNoOfTables"] + limits["MaxNoOfOrderedIndexes"] + limits["MaxNoOfUniqueHashIndexes"]
    if objects > MAX_SCHEMA_OBJECTS:
        raise InvalidParameter(
            f"{deployments} deployments need {objects} tables and indexes, expected at most {MAX_SCHEMA_OBJECTS}:"
            " lower the number of deployments"
        )
    return limits


def equivalent_deployments(deployments: int, databases: int) -> int:
    """The number of deployments with which one schema has as many objects as these databases together.

    The 77 tables that every schema has equal those of 39 deployments, and its indexes and attributes those of fewer.
    """
    return databases * deployments + (databases - 1) * 39


def clamp(number: int, low: int, high: int) -> int:
    """The number, but at least `low` and at most `high`."""
    return max(low, min(number, high))


def steady(memory_mb: int) -> int:
    """The memory rounded down by up to an eighth, so that small differences between kernels change no parameter."""
    step = 1 << max(memory_mb.bit_length() - 4, 0)
    return memory_mb // step * step


def sized(memory_mb: int, cpus: int, deployments: int) -> dict[str, int]:
    """Values that fit a data node's VM.

    Args:
        memory_mb: the VM's memory in MiB.
        cpus: its CPUs.
        deployments: number of NameNode deployments.
    """
    memory_mb = steady(memory_mb)
    memory = memory_mb * MIB
    values = {
        "SharedGlobalMemory": _in_mib(clamp(memory // 16, 24 * MIB, 512 * MIB)),
        "RedoBuffer": _in_mib(clamp(memory // 256, MIB, 64 * MIB)),
        "DiskPageBufferMemory": _in_mib(clamp(memory // 32, 4 * MIB, 4 * GIB)),
        "LongMessageBuffer": _in_mib(clamp(memory // 256, 2 * MIB, 64 * MIB)),
        "TotalSendBufferMemory": _in_mib(clamp(memory // 64, 4 * MIB, 512 * MIB)),
        "MaxNoOfConcurrentOperations": clamp(8 * memory_mb, 32768, 1_000_000),
        **schema_limits(deployments),
    }
    if cpus >= _AUTOMATIC_CPUS:
        return {**values, "AutomaticThreadConfig": 1, "NumCPUs": min(cpus, 1024)}
    return {**values, "AutomaticThreadConfig": 0, "MaxNoOfExecutionThreads": max(cpus, 2)}


def _in_mib(number: int) -> int:
    return number // MIB * MIB


def threads(values: Mapping[str, int]) -> int:
    """The execution threads of a data node with these parameters."""
    if values.get("AutomaticThreadConfig"):
        return max(values.get("NumCPUs", 0), 2)
    return values.get("MaxNoOfExecutionThreads", 2)


def fixed_memory(values: Mapping[str, int]) -> int:
    """Estimated bytes that a data node needs in addition to DataMemory.

    Operation records count unless TransactionMemory covers them.
    """
    further = threads(values) - 2
    records = values.get("MaxNoOfConcurrentOperations", 32768) * _OPERATION_MEMORY + _TRANSACTIONS_MEMORY
    own = _BASE_MEMORY + further * (_THREAD_MEMORY + further * _THREAD_PAIR_MEMORY)
    return _buffers(values) + (values.get("TransactionMemory") or records) + own


def earlier_fixed_memory(values: Mapping[str, int]) -> int:
    """The lower estimate from which releases up to 0.3.0 computed DataMemory."""
    records = values.get("TransactionMemory") or values.get("MaxNoOfConcurrentOperations", 32768) * KIB
    return _buffers(values) + records + (320 + (threads(values) - 2) * 24) * MIB


def _buffers(values: Mapping[str, int]) -> int:
    """The bytes of the configured buffers. There is one redo buffer per log part."""
    defaults = {"SharedGlobalMemory": 128 * MIB, "DiskPageBufferMemory": 64 * MIB, "LongMessageBuffer": 64 * MIB}
    buffers = sum(values.get(name, default) for name, default in defaults.items())
    redo = values.get("RedoBuffer", 32 * MIB) * values.get("NoOfFragmentLogParts", 4)
    return buffers + redo + values.get("TotalSendBufferMemory", 0)


def redo_file_size(values: Mapping[str, int]) -> int:
    """The redo log file size that makes the whole log as large as DataMemory, within limits."""
    files = values.get("NoOfFragmentLogParts", 4) * values.get("NoOfFragmentLogFiles", 16)
    log = clamp(values["DataMemory"], _SMALLEST_REDO_LOG, _LARGEST_REDO_LOG)
    return clamp(-(-log // files // (16 * MIB)) * 16 * MIB, 16 * MIB, GIB)


def free_memory(memory_mb: int) -> int:
    """Bytes of a VM that its data node may use."""
    memory = memory_mb * MIB
    return max(memory - max(memory // _SYSTEM_PART, _SYSTEM_MEMORY), 0)


def data_node_parameters(
    given: Mapping[str, Any],
    memory_mb: int,
    cpus: int,
    deployments: int,
    *,
    estimate: Callable[[Mapping[str, int]], int] = fixed_memory,
) -> tuple[dict[str, str], int]:
    """All parameters of a data node: the given ones, and the others sized for the VM.

    DataMemory is three quarters of the memory that the other parameters leave free, and determines the redo log size.

    Args:
        given: values by name as the user set them; an empty string means automatic sizing.
        memory_mb: memory of the smallest data node VM in MiB; 0 if unknown, which disables sizing.
        cpus: its CPUs.
        deployments: number of NameNode deployments.
        estimate: computes the memory that is needed in addition to DataMemory.

    Returns:
        The values formatted for config.ini, and the bytes of memory that such a data node needs.

    Raises:
        InvalidParameter: a value is out of range, belongs to the role, or does not fit the VM.
    """
    own = sorted(name for name in given if name.lower() in {one.lower() for one in OWN})
    if own:
        raise InvalidParameter(
            f"{', '.join(own)} set, expected none of these: they are derived from the inventory and the role"
        )
    chosen = {written(name): as_text(name, value) for name, value in given.items() if value not in (None, "")}
    defaults = sized(memory_mb, cpus, deployments) if memory_mb else schema_limits(deployments)
    if "TransactionMemory" in chosen:
        chosen = {name: value for name, value in chosen.items() if name not in _INSTEAD_OF_TRANSACTION_MEMORY}
        defaults.pop("MaxNoOfConcurrentOperations", None)
    automatic = number_of(chosen.get("AutomaticThreadConfig", ""))
    if automatic == 0:
        defaults = {"MaxNoOfExecutionThreads": max(cpus, 2), **defaults}
        defaults.pop("NumCPUs", None)
    elif automatic:
        defaults.pop("MaxNoOfExecutionThreads", None)
    values = {**{name: as_text(name, value) for name, value in defaults.items()}, **chosen}
    numbers = {name: number for name, value in values.items() if (number := number_of(value)) is not None}
    needed = estimate(numbers)
    if memory_mb and "DataMemory" not in values:
        left = free_memory(steady(memory_mb)) - needed
        data_memory = max(left * 3 // 4 // (8 * MIB) * 8 * MIB, 0)
        if data_memory < 16 * MIB:
            raise InvalidParameter(
                f"a data node needs {needed // MIB} MiB in addition to DataMemory and its VM has {memory_mb} MiB, "
                "expected at least 16 MiB more: use a larger VM, or set smaller buffers"
            )
        numbers["DataMemory"] = data_memory
        values["DataMemory"] = size_text(data_memory)
    if memory_mb and "FragmentLogFileSize" not in values:
        values["FragmentLogFileSize"] = size_text(redo_file_size(numbers))
    needed += numbers.get("DataMemory", 98 * MIB)
    if memory_mb and needed > free_memory(memory_mb):
        raise InvalidParameter(
            f"a data node needs {needed // MIB} MiB with DataMemory={values['DataMemory']}, expected at most the "
            f"{free_memory(memory_mb) // MIB} MiB available on its VM of {memory_mb} MiB: lower the memory "
            "parameters, or use a larger VM"
        )
    return dict(sorted(values.items())), needed


def needed_memory_mib(given: Mapping[str, Any], deployments: int) -> int:
    """MiB that a data node with these parameters needs at least.

    Raises:
        InvalidParameter: a parameter is out of range.
    """
    _values, needed = data_node_parameters(given, 0, 0, deployments)
    return needed // MIB
