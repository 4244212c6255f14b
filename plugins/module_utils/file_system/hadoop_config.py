# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Writes a Hadoop configuration file on the local host."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common.java_value import as_text
from ..common.mixed_secrets import hide
from ..common.replacement import replace_file
from .hadoop_files import HIDDEN, UnreadableFile, diff_text, edit, is_secret, parse, with_temporary, without_temporary
from .hadoop_overrides import with_overrides, without_overrides, without_unmarked

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule

# Java reads properties as Latin-1; we write only ASCII and escapes
ENCODINGS = {"xml": "utf-8", "properties": "latin-1"}


class ConfigError(Exception):
    """The file cannot be written."""


def read_config(path: Path, file_format: str) -> str | None:
    """The content of a file, or None if it does not exist.

    Raises:
        ConfigError: it cannot be decoded.
    """
    if not path.exists():
        return None
    try:
        return path.read_bytes().decode(ENCODINGS[file_format])
    except UnicodeDecodeError as error:
        raise ConfigError(f"{path} cannot be read: {error}; expected UTF-8: fix it or move it away") from error


def write_file(module: AnsibleModule, file: Mapping[str, Any]) -> dict[str, Any]:
    """Set properties in a file, and its owner and mode, unless in check mode.

    Args:
        module: the running module, whose owner, group and mode options are the defaults for the file. Its
            temporary_properties replace those of an XML file.
        file: path, format (a key of ENCODINGS), properties, overrides, owner, group and mode.

    Returns:
        The module's result for this file.

    Raises:
        ConfigError: the directory is missing, or the file is not of this format.
    """
    path, file_format = Path(file["path"]), file["format"]
    temporary = (module.params.get("temporary_properties") or {}) if file_format == "xml" else {}
    before_text = read_config(path, file_format)
    try:
        before = parse(before_text, file_format) if before_text else {}
        after_text = with_temporary(_lasting(without_temporary(before_text or ""), file), _texts(temporary))
        after = parse(after_text, file_format)
        removed = _overridden(before_text, file_format) - _overridden(after_text, file_format)
    except UnreadableFile as error:
        raise ConfigError(f"{path} cannot be read: {error}; fix it or move it away") from error
    if not module.check_mode and not path.parent.is_dir():
        raise ConfigError(
            f"directory {path.parent} not found, expected it to exist: install the software that this file configures"
        )
    changed = after_text != before_text
    own = {name: value for name, value in file.items() if value is not None}
    attributes = module.load_file_common_arguments({**module.params, **own}, path=str(path))
    if changed and not module.check_mode:
        if before_text is not None and not path.is_symlink():  # a secret must not appear under the old permissions
            module.set_fs_attributes_if_different(attributes, changed)
        replace_file(path, after_text.encode(ENCODINGS[file_format]))
    return {
        "changed": module.set_fs_attributes_if_different(attributes, changed),
        "properties": sorted(name for name in {*before, *after} if before.get(name) != after.get(name)),
        "diff": _difference(path, before, after, removed),
    }


def hide_secrets_of(module: AnsibleModule, files: Iterable[Mapping[str, Any]]) -> None:
    """Hide only the values of properties with secret names, not the whole argument."""
    given = [item for file in files for key in ("properties", "overrides") for item in (file.get(key) or {}).items()]
    hide(module, {as_text(value) for name, value in given if is_secret(name) and as_text(value)})


def _texts(properties: Mapping[str, Any]) -> dict[str, str]:
    return {name: as_text(value) for name, value in properties.items()}


def _lasting(text: str, file: Mapping[str, Any]) -> str:
    """The text with the file's properties and overrides. Without the key `overrides`, it keeps those that it has."""
    file_format, wanted = file["format"], _texts(file["properties"])
    if file.get("overrides") is None:
        return edit(text, file_format, wanted)
    overrides = _texts(file["overrides"])
    base = text and without_overrides(without_unmarked(text, file_format, wanted, overrides), file_format)
    new = with_overrides(edit(base, file_format, wanted), file_format, overrides)
    # A new order alone would restart a NameNode, as after the user has appended a property
    has_same_lines = sorted(new.splitlines()) == sorted(text.splitlines())
    return text if has_same_lines and parse(new, file_format) == parse(text, file_format) else new


def _overridden(text: str | None, file_format: str) -> set[str]:
    """The names of the properties whose value comes from an override."""
    if not text:
        return set()
    base = parse(without_overrides(text, file_format), file_format)
    return {name for name, value in parse(text, file_format).items() if base.get(name) != value}


def _difference(path: Path, before: Mapping[str, str], after: Mapping[str, str], removed: set[str]) -> dict[str, str]:
    """The diff of the properties, not of the text, because comments may contain secrets.

    The value of a `removed` override is hidden, because no setting says any longer whether it is a secret.
    """
    return {
        "before_header": str(path),
        "after_header": str(path),
        "before": diff_text({**before, **dict.fromkeys(removed, HIDDEN)}),
        "after": diff_text(after, before),
    }
