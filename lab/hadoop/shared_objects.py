"""Shared libraries for x86-64 without any code. They need no compiler, and `ldd` and `dlopen` treat them as real."""

from __future__ import annotations

import struct

_HEADER, _SEGMENT, _ENTRY = struct.Struct("<16sHHIQQQIHHHHHH"), struct.Struct("<IIQQQQQQ"), struct.Struct("<qQ")
_ET_DYN, _EM_X86_64 = 3, 62
_PT_LOAD, _PT_DYNAMIC, _PT_GNU_STACK, _READ_WRITE = 1, 2, 0x6474E551, 6
_DT_NULL, _DT_NEEDED, _DT_HASH, _DT_STRTAB, _DT_SYMTAB, _DT_STRSZ, _DT_SYMENT = 0, 1, 4, 5, 6, 10, 11
_SYMBOLS = bytes(24)  # only the undefined symbol
_HASH_TABLE = struct.pack("<4I", 1, 1, 0, 0)


def shared_object(*needed: str) -> bytes:
    """An ELF library that links to the libraries with these names."""
    strings, entries = b"\0", []
    for name in needed:
        entries.append((_DT_NEEDED, len(strings)))
        strings += f"{name}\0".encode()
    symbols_at = _HEADER.size + 3 * _SEGMENT.size
    hash_at = symbols_at + len(_SYMBOLS)
    strings_at = hash_at + len(_HASH_TABLE)
    entries += [(_DT_SYMTAB, symbols_at), (_DT_SYMENT, len(_SYMBOLS)), (_DT_HASH, hash_at)]
    entries += [(_DT_STRTAB, strings_at), (_DT_STRSZ, len(strings)), (_DT_NULL, 0)]
    tables = _SYMBOLS + _HASH_TABLE + strings + bytes(-len(strings) % 8)
    dynamic, dynamic_at = b"".join(_ENTRY.pack(*entry) for entry in entries), symbols_at + len(tables)
    size = dynamic_at + len(dynamic)
    identity = b"\x7fELF\x02\x01\x01"  # 64 bits, little-endian, version 1
    header = (identity, _ET_DYN, _EM_X86_64, 1, 0, _HEADER.size, 0, 0, _HEADER.size, _SEGMENT.size, 3, 0, 0, 0)
    segments = [
        (_PT_LOAD, _READ_WRITE, 0, 0, 0, size, size, 4096),
        (_PT_DYNAMIC, _READ_WRITE, dynamic_at, dynamic_at, dynamic_at, len(dynamic), len(dynamic), 8),
        (_PT_GNU_STACK, _READ_WRITE, 0, 0, 0, 0, 0, 16),
    ]
    return _HEADER.pack(*header) + b"".join(_SEGMENT.pack(*segment) for segment in segments) + tables + dynamic
