"""Writes docs/reference.md: every setting in the roles' argument specs."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

import yaml
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.omissions import OMISSIONS

from tools.group_vars import MARKUP, ROOT

PAGE = ROOT / "docs" / "reference.md"
_HEADER = """\
# Settings reference

Set any of these in `group_vars/all/settings.yml`, in your inventory, or with `-e`. [Settings](settings.md) explains the
sizes and lists the [confirmations](settings.md#confirmations).
A deployment [remembers or requires](#omitted-settings) some settings.
`make settings` generates this page from the roles' argument specs.
"""
_OMITTED = """
## Omitted settings

Removing a setting restores its default, except for those below. A remembered value takes the place of the default,
and a rejected run ends before it changes the part concerned. To return to a default, set it explicitly.

| settings | if omitted | details |
|---|---|---|
"""


def _rows(options: Mapping[str, Any], parent: str = "") -> Iterator[str]:
    for name, spec in options.items():
        sentences = [spec["description"]] if isinstance(spec["description"], str) else list(spec["description"])
        if "choices" in spec:
            sentences.append(f"One of {', '.join(map(_code, spec['choices']))}.")
        default = _code(spec["default"]) if "default" in spec else "required" if spec.get("required") else ""
        if "{{ __" in default:
            default = "derived"
        cells = f"`{parent}{name}`", spec.get("type", "str"), default, MARKUP.sub(r"`\1`", " ".join(sentences))
        yield "| " + " | ".join(" ".join(cell.split()).replace("|", r"\|") for cell in cells) + " |\n"
        yield from _rows(spec.get("options", {}), f"{parent}{name}.")


def _code(value: object) -> str:
    return f"`{value if value and isinstance(value, str) else json.dumps(value, ensure_ascii=False)}`"


def _omissions() -> str:
    rows = (f"| {', '.join(map(_code, row.settings))} | {row.outcome.value} | {row.detail} |\n" for row in OMISSIONS)
    return _OMITTED + "".join(rows)


def render() -> str:
    """The page: the deployment's settings first, then those of each role, and the exceptions to their defaults."""
    sections = {}
    for file in sorted(ROOT.glob("roles/*/meta/argument_specs.yml")):
        options: dict[str, Any] = {}
        for entry in yaml.safe_load(file.read_text(encoding="utf-8"))["argument_specs"].values():
            options |= {name: spec for name, spec in (entry.get("options") or {}).items() if name not in options}
        sections[file.parents[1].name] = "".join(_rows(options))
    settings = "".join(
        f"\n## {title}\n\n| setting | type | default | description |\n|---|---|---|---|\n{rows}"
        for title, rows in ({"Deployment": sections.pop("settings")} | sections).items()
        if rows
    )
    return _HEADER + settings + _omissions()


if __name__ == "__main__":
    PAGE.write_text(render(), encoding="utf-8")
