"""WSGI middleware that makes the AWS API eventually consistent, if LAMBDAFS_LAB_INCONSISTENT is set.

AWS answers from replicas, so one response proves nothing about the next. Each action therefore learns of a new
resource separately, and a deleted resource returns to a listing that has already omitted it.
"""

from __future__ import annotations

import json
import re
import threading
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from time import monotonic
from typing import Any
from xml.etree import ElementTree as ET

from lab.aws import inconsistency
from lab.aws.api import ApiRequest, error_body
from lab.aws.gateway import Answer, StartResponse, WsgiApp, buffered_call, parse_request, xml_answer
from lab.aws.lagging_kinds import KINDS, Kind

OBSERVER = "lab-observer"
"""A client with this word in its user agent sees the true state, and what it creates is known at once."""
LAG_SECONDS = 45.0
"""After this time, all requests see a change."""

_BY_CREATION = {(kind.service, action): kind for kind in KINDS for action in kind.creations}
_BY_LISTING = {(kind.service, kind.listing): kind for kind in KINDS}
_EKS_LISTING = re.compile(r"GET /clusters(/[^/]+/(node-groups|addons|access-entries))?")
# AWS keeps listing these in a final state
_NEVER_VANISHING = ("DescribeInstances", "DescribeNatGateways")


@dataclass
class _New:
    """A new resource. `subject` is the same in each run, unlike its `identifier`."""

    kind: Kind
    identifier: str
    name: str
    subject: str
    created: float
    requests: Counter[str] = field(default_factory=Counter)

    def is_unknown_to(self, action: str) -> bool:
        self.requests[action] += 1
        return self.requests[action] <= inconsistency.draw(f"{self.subject}:{action}", 1, 2)


@dataclass
class _Listed:
    """An item of a listing, when it last existed, and the number of listings since."""

    item: Any
    seen: float
    listings: int = 0


def lagging(app: WsgiApp) -> WsgiApp:
    """The application, which is eventually consistent if the lab has a seed."""
    return LaggingApi(app) if inconsistency.seed() else app


class LaggingApi:
    """Hides new resources from the first requests of each action, and keeps listing deleted ones."""

    def __init__(self, app: WsgiApp, clock: Callable[[], float] = monotonic) -> None:
        self._app, self._clock = app, clock
        self._lock = threading.Lock()
        self._new: list[_New] = []
        self._creations: Counter[str] = Counter()
        self._listed: dict[tuple[str, str], dict[str, _Listed]] = {}

    def __call__(self, environ: dict[str, Any], start_response: StartResponse) -> Iterable[bytes]:
        request = parse_request(environ)
        if OBSERVER in environ.get("HTTP_USER_AGENT", "") or request.service == "s3":
            return self._app(environ, start_response)
        with self._lock:
            answer = self._refusal(request, environ["wsgi.input"].getvalue())
        if answer is None:
            answer = buffered_call(self._app, environ)
            if answer.code < 300:
                with self._lock:
                    answer = self._lagging(request, answer)
        start_response(answer.status, answer.headers)
        return [answer.body]

    def _refusal(self, request: ApiRequest, body: bytes) -> Answer | None:
        """The error for a request that names a resource which its action does not know yet."""
        self._new = [one for one in self._new if self._clock() - one.created < LAG_SECONDS]
        # A list, so that each named resource counts the request
        unknown = [
            (one, word)
            for one in self._new
            if (word := _mention(one, request, body)) and one.is_unknown_to(request.action)
        ]
        return _not_found(request.service, *unknown[0]) if unknown else None

    def _lagging(self, request: ApiRequest, answer: Answer) -> Answer:
        key = request.service, request.action
        if key in _BY_CREATION:
            self._note_creation(_BY_CREATION[key], request, answer)
        elif key in _BY_LISTING:
            return self._xml_listing(request, answer, _BY_LISTING[key].key)
        elif key == ("ec2", "DescribeTags"):
            return self._xml_listing(request, answer, "resourceId")
        elif request.service == "eks" and _EKS_LISTING.fullmatch(request.action):
            document = json.loads(answer.body)
            names = next(value for value in document.values() if isinstance(value, list))
            names += self._deleted(request, {name: name for name in names})
            return _with_body(answer, json.dumps(document).encode())
        elif request.action.startswith(("Delete", "Release")):
            for items in self._listed.values():
                for identifier in items.keys() & set(request.parameters.values()):
                    items[identifier].seen = self._clock()
        return answer

    def _note_creation(self, kind: Kind, request: ApiRequest, answer: Answer) -> None:
        name = request.parameters.get(kind.name, "")
        found = [one.text or "" for one in _parsed(answer).iter() if one.tag.endswith(kind.key)]
        for identifier in [name] if kind.key.lower() == kind.name.lower() else dict.fromkeys(found):
            self._creations[kind.listing] += 1
            subject = f"{kind.listing}:{self._creations[kind.listing]}"
            self._new.append(_New(kind, identifier, name, subject, self._clock()))

    def _xml_listing(self, request: ApiRequest, answer: Answer, key: str) -> Answer:
        root = _parsed(answer)
        holder = _item_list(root)
        items = [(_identifier(item, key), item) for item in holder]
        if request.action not in (*_NEVER_VANISHING, "DescribeTags"):
            holder.extend(self._deleted(request, dict(items)))
        identifiers = {identifier for identifier, _item in items}
        # A request that names the resource has had its chance to fail
        hidden = {
            one.identifier
            for one in self._new
            if one.identifier in identifiers
            and not _mention(one, request, b"")
            and one.is_unknown_to(f"{request.action} with filters")
        }
        for identifier, item in items:
            if identifier in hidden:
                holder.remove(item)
        return _with_body(answer, ET.tostring(root))

    def _deleted(self, request: ApiRequest, items: Mapping[str, Any]) -> list[Any]:
        """The items that the same request has listed before, and lists again although they are gone."""
        now = self._clock()
        earlier = self._listed.get((request.region, request.fingerprint), {})
        gone = {key: one for key, one in earlier.items() if key not in items and now - one.seen < LAG_SECONDS}
        self._listed[request.region, request.fingerprint] = gone | {key: _Listed(items[key], now) for key in items}
        for one in gone.values():
            one.listings += 1
        stale = (1, inconsistency.draw(f"deleted:{request.action}", 2, 4))
        return [one.item for one in gone.values() if one.listings in stale]


def _mention(new: _New, request: ApiRequest, body: bytes) -> str:
    """The ID or name by which a request names the resource, or an empty string. Filters and tags name nothing."""
    kind = new.kind
    if request.service == "eks" and kind.service == "ec2":
        return next((word for word in (new.identifier, new.name) if word and f'"{word}"'.encode() in body), "")
    is_reached = request.service == kind.service or (request.service, kind.service) == ("autoscaling", "ec2")
    # Names are unique, so a second creation fails. DescribeAutoScalingGroups takes names as a filter
    if not is_reached or request.action in (*kind.creations, "DescribeAutoScalingGroups"):
        return ""
    for parameter, value in request.parameters.items():
        is_name = bool(kind.name) and value == new.name and kind.name in parameter
        is_id = value == new.identifier != new.name and not parameter.startswith(("Filter", "Tag"))
        if is_name or is_id:
            return value
    return ""


def _not_found(service: str, new: _New, word: str) -> Answer:
    """Auto Scaling and EKS pass on EC2's message under a code of their own."""
    kind, message = new.kind, new.kind.message.format(word)
    if service == "eks":
        headers = [("Content-Type", "application/json"), ("x-amzn-ErrorType", "InvalidParameterException")]
        return Answer("400 Bad Request", headers, json.dumps({"message": message}).encode())
    code = kind.name_code if kind.name_code and word == new.name else kind.code
    body = error_body(service, code if service == kind.service else "ValidationError", message)
    return xml_answer("404 Not Found" if service == "iam" else "400 Bad Request", body)


def _parsed(answer: Answer) -> ET.Element:
    root = ET.fromstring(answer.body)  # noqa: S314 - moto's own response
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]
    return root


def _item_list(root: ET.Element) -> ET.Element:
    """The element whose children are the items of a listing. It may be empty."""
    result = next((one for one in root if one.tag.endswith("Result")), root)
    lists = [one for one in result if not (one.text or "").strip() and not one.tag.endswith(("Token", "Marker"))]
    return lists[0] if lists else ET.Element("absent")


def _identifier(item: ET.Element, key: str) -> str:
    return item.findtext(key) or item.findtext(f".//{key}") or ""


def _with_body(answer: Answer, body: bytes) -> Answer:
    kept = [header for header in answer.headers if header[0].lower() not in ("content-length", "x-amz-crc32")]
    return Answer(answer.status, [*kept, ("Content-Length", str(len(body)))], body)
