# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Removes secrets from logs and configuration: known values in their usual encodings, and whatever looks like one."""

from __future__ import annotations

import base64
import html
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any
from urllib.parse import quote, unquote

HIDDEN = "(hidden)"
_WORDS = (
    r"(?:passw(?:or)?d|passphrase|secret|token|superdigest|authorization"
    r"|(?:access|api|encryption|private|secret)[._-]?key|(?:(?<=[._])|(?<=-D)|store|key)(?:pass|pwd))"
)
_SECRET_NAME = re.compile(rf"(?:{_WORDS}|\bauth|_auth)$", re.IGNORECASE)
# A password can contain any separator, so the rest of its line is hidden
_ASSIGNMENT = re.compile(rf"""({_WORDS}\\?["']?[ \t]*[=:][ \t]*)(?!(?:YES|NO)\))\S.*""", re.IGNORECASE)
# That pattern reads only a few MB a second, so it is applied only to blocks of lines with a part of one of its words
_BLOCK = re.compile(r"(?:.+\n*){1,20}")
_WORD_PARTS = ("pass", "pwd", "secret", "token", "digest", "authorization", "key")
# Each pattern, whose first group is kept, by a lower-case text without which it cannot match
_PATTERNS = {
    "</name>": rf"(?i)({_WORDS}\s*</name>\s*<value>)[^<]+",
    "identified ": r"(?i)(IDENTIFIED (?:WITH \S+ )?(?:BY|AS) ).+",
    "://": r"(://)[^\s/@]*:[^\s/]*(?=@)",
    "?": r"(?i)([?&](?:X-Amz-)?(?:Signature|Credential|sig)=)[^\s&]+",
    ":": r"(?i)(-[0-9a-f]{12}:)[a-z0-9]{64}",  # an OpenWhisk key
    "k8s-aws-v1": r"(k8s-aws-v1\.)[\w-]+",
    ".eyj": r"()eyJ[\w-]{10,500}\.eyJ[\w-]+\.[\w-]+",  # a JSON Web Token
    "private key": r"(-BEGIN [A-Z ]*PRIVATE KEY-----)[\w\s+/=\\]+",
}
# The value of an option such as -Dssl.keyStore.password=, and the login and the query of a URL. The name stays
_PARTS = re.compile(
    rf"""(?<![\w-])(?P<option>-[\w.-]{{0,200}}(?:{_WORDS}|credentials?|account\.key[\w.-]*)=)(?:[^\s"']+|"[^"]*"|'[^']*')"""
    r"""|(?P<login>://)[^\s/"']+(?=@)|(?P<query>(?<=[\w/])\?)(?=[\w-]+=)[^\s"']+""",
    re.IGNORECASE,
)
_PART_VALUES = re.compile(
    rf"""{_WORDS}=(?:"([^"]*)"|'([^']*)'|([^\s;&]+))|://([^\s/]+)@|(?<=[\w/])\?(\S+)""", re.IGNORECASE
)
_ORDINARY = re.compile(r"\d{,7}|[A-Za-z]{,7}")
# Anything shorter matches ordinary text, whose gaps would then reveal it
_SHORTEST = 4


class Redactor:
    """Hides the given secrets, each line of which counts as one, and unknown ones by their context."""

    def __init__(self, secrets: Iterable[str] = ()) -> None:
        whole = {secret.strip() for secret in secrets}
        lines = {line.strip() for secret in whole for line in secret.splitlines() if not line.startswith("-----")}
        forms = {form for secret in whole | lines if len(secret) >= _SHORTEST for form in _encodings(secret)}
        self._forms = sorted(forms, key=len, reverse=True)

    def finds(self, text: str) -> bool:
        """Whether the text has one of the given secrets."""
        return any(form in text for form in self._forms)

    def known(self, text: str) -> str:
        """The text without the given secrets."""
        for form in self._forms:
            text = text.replace(form, HIDDEN)
        return text

    def values(self, value: Any) -> Any:
        """A text or JSON data without the given secrets, and without the secret parts of options and URLs.

        Unlike `text`, it keeps the rest of a line, such as a message's advice or a command's other options.
        """
        if isinstance(value, Mapping):
            return {key: self.values(item) for key, item in value.items()}
        if isinstance(value, list | tuple):
            return [self.values(item) for item in value]
        if isinstance(value, int) and not isinstance(value, bool) and str(value) in self._forms:
            return HIDDEN
        return _PARTS.sub(_hide_part, self.known(value)) if isinstance(value, str) else value

    def difference(self, before: str, after: str) -> tuple[str, str]:
        """Both sides of a diff. A removed line may have an old secret, so it is hidden if the new text has one."""
        kept, has_secret = set(after.splitlines()), self.finds(after)
        lines = (line if line in kept else HIDDEN if has_secret else self.text(line) for line in before.splitlines())
        return self.values("\n".join(lines) + before[len(before.rstrip("\n")) :][:1]), self.values(after)

    def text(self, text: str) -> str:
        """The text without secrets."""
        text = self.known(text)
        lowered = text.lower()
        for needed, pattern in _PATTERNS.items():
            if needed in lowered:
                text = re.sub(pattern, rf"\g<1>{HIDDEN}", text)
        return _BLOCK.sub(_hide_assignments, text)

    def data(self, value: Any, name: str = "") -> Any:
        """JSON data without secrets. Objects with `name` and `value` are variables, as in Kubernetes."""
        if isinstance(value, Mapping):
            return {
                key: self.data(item, str(value.get("name") if key == "value" else key)) for key, item in value.items()
            }
        if isinstance(value, list):
            return [self.data(item, name) for item in value]
        if isinstance(value, str):
            return HIDDEN if value and is_secret_name(name) else self.text(value)
        return value


def is_secret_name(name: str) -> bool:
    """Whether a property, key or variable of this name holds a secret."""
    return bool(_SECRET_NAME.search(name))


def named_secrets(value: Any, name: str = "") -> list[str]:
    """The strings in nested mappings whose key is the name of a secret."""
    if isinstance(value, Mapping):
        return [secret for key, item in value.items() for secret in named_secrets(item, str(key))]
    return [value] if isinstance(value, str) and is_secret_name(name) else []


def secret_parts(text: str) -> Iterator[str]:
    """The values of assignments such as `password=`, and the logins and queries of URLs."""
    for *assigned, login, query in _PART_VALUES.findall(text):
        password = login.partition(":")[2]
        yield from filter(None, (*assigned, login, unquote(login), password, unquote(password), query))


def is_distinctive(text: str) -> bool:
    """Whether a text is more than a short word or number, which ordinary output has too."""
    return not _ORDINARY.fullmatch(text)


def _hide_part(found: re.Match[str]) -> str:
    return f"{found['option'] or found['login'] or found['query']}{HIDDEN}"


def _hide_assignments(block: re.Match[str]) -> str:
    text, lowered = block[0], block[0].lower()
    return _ASSIGNMENT.sub(rf"\g<1>{HIDDEN}", text) if any(part in lowered for part in _WORD_PARTS) else text


def _encodings(secret: str) -> Iterator[str]:
    yield from (secret, json.dumps(secret)[1:-1], html.escape(secret, quote=False), quote(secret, safe=""))
    # As quoted for a shell, for YAML and for systemd
    yield from (secret.replace("'", "'\"'\"'"), secret.replace("'", "''"))
    yield json.dumps(secret.replace("%", "%%"), ensure_ascii=False)[1:-1]
    if re.fullmatch(r"[0-9a-fA-F-]{36}:\w{64}", secret):  # OpenWhisk stores the halves of a key separately
        yield from _encodings(secret.partition(":")[2])
    raw = secret.encode()
    yield base64.b64encode(raw).decode()
    # Within longer Base64 text it has one of three alignments, and shares its outer characters with its neighbours
    for offset, start in enumerate((0, 2, 3)):
        for encode in (base64.b64encode, base64.urlsafe_b64encode):
            yield encode(bytes(offset) + raw).decode()[start : (offset + len(raw)) * 4 // 3]
