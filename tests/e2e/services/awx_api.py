"""A fake of AWX's REST API: stores what the modules of awx.awx write, and rejects what AWX rejects.

Lists with filters, objects with ids, associations, surveys and project updates are those of /api/v2. Secrets come back
as `$encrypted$`. A project lists its playbooks once an update has succeeded, which for PRIVATE_URL needs a credential.
The token is SYSTEM_ADMIN, or the name of the organization that the user administers.
"""

from __future__ import annotations

import itertools
import json
import re
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

TEMPLATES = {
    "job_templates": "job_template",
    "workflow_job_templates": "workflow_job_template",
    "inventory_sources": "inventory_source",
    "projects": "project",
}
SINGULAR = TEMPLATES | {"inventories": "inventory"}
SURVEY_TYPES = {"text", "textarea", "password", "integer", "float", "multiplechoice", "multiselect"}
SYSTEM_ADMIN = "t0ken"
PRIVATE_URL = "https://git.example/private.git"
FOR_SYSTEM_ADMINS = {"organizations", "credential_types"}


class Refused(Exception):
    """A response with an error status."""

    status = 400

    def __init__(self, **reasons: Any) -> None:
        super().__init__(str(reasons))
        self.reasons = reasons


class Forbidden(Refused):
    """The user lacks a permission."""

    status = 403


@dataclass
class Controller:
    """AWX's objects, by endpoint and id."""

    playbooks: set[str]
    objects: dict[str, dict[int, dict[str, Any]]] = field(default_factory=dict)
    associated: dict[str, list[int]] = field(default_factory=dict)
    surveys: dict[str, dict[str, Any]] = field(default_factory=dict)
    written: list[str] = field(default_factory=list)
    _ids: Iterator[int] = field(default_factory=lambda: itertools.count(1))

    def __post_init__(self) -> None:
        for name, kind in (("Amazon Web Services", "cloud"), ("Machine", "ssh"), ("Source Control", "scm")):
            self._store("credential_types", {"name": name, "kind": kind})

    def _store(self, endpoint: str, data: dict[str, Any]) -> dict[str, Any]:
        number = next(self._ids)
        url = f"/api/v2/{endpoint}/{number}/"
        item = {"organization": None, **data, "id": number, "url": url, "summary_fields": {}}
        item["type"] = SINGULAR.get(endpoint, endpoint.removesuffix("s"))
        item["related"] = {name: f"{url}{name}/" for name in ("survey_spec", "update")}
        self.objects.setdefault(endpoint, {})[number] = item
        return item

    def listed(self, endpoint: str, filters: dict[str, str]) -> list[dict[str, Any]]:
        endpoints = list(TEMPLATES) if endpoint == "unified_job_templates" else [endpoint]
        items = [item for one in endpoints for item in self.objects.get(one, {}).values()]
        # An inventory source has the organization of its inventory
        for item in items:
            if item["type"] == "inventory_source":
                item["organization"] = self.objects["inventories"][item["inventory"]]["organization"]
        return [item for item in items if _matches(item, filters)]

    def named(self, endpoint: str, organization: str = "lambdafs") -> dict[str, dict[str, Any]]:
        """The objects of an organization by name, and those that belong to none."""
        owners = {None, *(one["id"] for one in self.listed("organizations", {"name": organization}))}
        return {item["name"]: item for item in self.listed(endpoint, {}) if item["organization"] in owners}

    def credentials(self, template: dict[str, Any]) -> list[dict[str, Any]]:
        return [self.objects["credentials"][number] for number in self.associated[template["url"] + "credentials"]]

    def extra_vars(self, template: dict[str, Any], answers: dict[str, Any]) -> dict[str, Any]:
        """The extra variables of a job: the survey's defaults, also in a workflow, the answers, and the secrets."""
        questions = self.surveys[template["url"]]["spec"] if template["survey_enabled"] else []
        found = {one["variable"]: one["default"] for one in questions if _has_valid_default(one)} | answers
        for credential in self.credentials(template):
            injectors = self.objects["credential_types"][credential["credential_type"]].get("injectors", {})
            for name, text in injectors.get("extra_vars", {}).items():
                found[name] = credential["inputs"][text.strip("{ }")]
        return found

    def merge_variables(self, inventory: dict[str, Any], of_all: dict[str, Any]) -> None:
        """A sync adds and replaces the variables of the group `all`, and removes none, even with `overwrite_vars`."""
        inventory["variables"] = json.dumps(json.loads(inventory["variables"]) | of_all)

    def visible(self, endpoint: str, filters: dict[str, str], user: str) -> list[dict[str, Any]]:
        if endpoint == "me":
            return [{"id": 1, "type": "user", "username": "me", "is_superuser": user == SYSTEM_ADMIN}]
        items = self.listed(endpoint, filters)
        if user == SYSTEM_ADMIN:
            return items
        (own,) = self.listed("organizations", {"name": user})
        key = "id" if endpoint == "organizations" else "organization"
        return [item for item in items if item[key] in (None, own["id"])]

    def create(self, endpoint: str, data: dict[str, Any]) -> dict[str, Any]:
        scope = () if endpoint == "execution_environments" else ("organization", "inventory", "unified_job_template")
        if "name" in data and self.listed(endpoint, {key: str(data[key]) for key in ("name", *scope) if key in data}):
            raise Refused(__all__=[f"{endpoint} with this name already exists."])
        self.check(endpoint, data)
        item = self._store(endpoint, data)
        if endpoint == "projects":
            item |= {"scm_revision": "", "last_update_failed": False}
            self.start_update(item)
        return item

    def start_update(self, project: dict[str, Any]) -> dict[str, Any]:
        update = self._store("project_updates", {"status": "running", "finished": None, "project": project["id"]})
        project["summary_fields"] = {"current_update": {"id": update["id"]}}
        return update

    def update(self, endpoint: str, item: dict[str, Any], data: dict[str, Any]) -> None:
        if endpoint == "execution_environments" and data.get("organization") not in (None, item["organization"]):
            raise Refused(organization=["Cannot change the organization of an execution environment"])
        self.check(endpoint, item | data)
        has_moved = any(data.get(key, item.get(key)) != item.get(key) for key in ("scm_url", "scm_branch"))
        item.update(data)
        if endpoint == "projects" and has_moved:  # a new credential starts no update
            self.start_update(item)

    def delete(self, endpoint: str, number: int) -> None:
        del self.objects[endpoint][number]
        for schedule in self.listed("schedules", {"unified_job_template": str(number)}):
            self.delete("schedules", schedule["id"])

    def check(self, endpoint: str, data: dict[str, Any]) -> None:
        if endpoint == "job_templates":
            project = self.objects["projects"][data["project"]]
            if not project["scm_revision"] or data["playbook"] not in self.playbooks:
                raise Refused(playbook=["Playbook not found for project."])
        if endpoint == "schedules":
            template = next(iter(self.listed("unified_job_templates", {"id": str(data["unified_job_template"])})))
            questions = self.surveys.get(template["url"], {}).get("spec", [])
            missing = [
                question["variable"]
                for question in questions
                if question["required"] and question["variable"] not in data.get("extra_data", {})
            ]
            if missing:
                raise Refused(variables_needed_to_start=[f"'{name}' value missing" for name in missing])
            if not re.fullmatch(r"DTSTART:\d{8}T\d{6}Z RRULE:.+", data["rrule"]):
                raise Refused(rrule=["Valid DTSTART required in rrule."])

    def read(self, endpoint: str, number: int) -> dict[str, Any]:
        item = self.objects[endpoint][number]
        if endpoint == "project_updates" and item["status"] == "running":
            # The second poll finds it finished
            project = self.objects["projects"][item["project"]]
            failed = project["scm_url"] == PRIVATE_URL and not project.get("credential")
            revision = {"scm_revision": project["scm_revision"] if failed else "0123abc"}
            outcome = {"status": "failed" if failed else "successful", "failed": failed, "finished": "2026-01-01"}
            self.objects[endpoint][number] = item | outcome | revision
            project |= {"last_update_failed": failed, "summary_fields": {}} | revision
        return item


def _matches(item: dict[str, Any], filters: dict[str, str]) -> bool:
    equal = {name: str(item.get(name.removeprefix("or__"))) == value for name, value in filters.items()}
    if "name__startswith" in filters:
        equal["name__startswith"] = item["name"].startswith(filters["name__startswith"])
    either = [equal.pop(name) for name in filters if name.startswith("or__")]
    return all(equal.values()) and (not either or any(either))


def _has_valid_default(question: dict[str, Any]) -> bool:
    """An empty text is valid, but neither as a number nor as a choice."""
    default = question.get("default")
    if question["type"] == "multiplechoice":
        return default in question["choices"]
    return isinstance(default, (int, float) if question["type"] in ("integer", "float") else str)


def check_survey(spec: dict[str, Any]) -> None:
    if not isinstance(spec.get("name"), str) or not isinstance(spec.get("description"), str):
        raise Refused(error="'name' and 'description' have to be text.")
    if not spec.get("spec"):
        raise Refused(error="'spec' doesn't contain any items.")
    names = [question["variable"] for question in spec["spec"]]
    if len(names) != len(set(names)):
        raise Refused(error="'variable' duplicated in survey question.")
    for question in spec["spec"]:
        if question["type"] not in SURVEY_TYPES or not {"question_name", "variable", "required"} <= question.keys():
            raise Refused(error=f"A key is missing or wrong: {question}")
        if question["type"] == "multiplechoice":
            lines = question.get("default", "").splitlines()
            if len(lines) > 1 or any(line not in question["choices"] for line in lines):
                raise Refused(error="Default choice must be answered from the choices listed.")


def without_secrets(item: dict[str, Any]) -> dict[str, Any]:
    if item["type"] != "credential" or "inputs" not in item:
        return item
    open_inputs = {"username"}
    return item | {
        "inputs": {name: value if name in open_inputs else "$encrypted$" for name, value in item["inputs"].items()}
    }


class Handler(BaseHTTPRequestHandler):
    """Handles the modules' requests."""

    controller: Controller
    user: str

    def _answer(self, status: int, body: Any = None) -> None:
        content = b"" if body is None else json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def _handle(self) -> None:
        address = urlsplit(self.path)
        endpoint, *rest = address.path.removeprefix("/api/v2/").strip("/").split("/")
        data = json.loads(self.rfile.read(int(self.headers.get("Content-Length") or 0)) or "{}")
        self.user = self.headers.get("Authorization", "").removeprefix("Bearer ")
        if self.user != SYSTEM_ADMIN and not self.controller.listed("organizations", {"name": self.user}):
            return self._answer(401, {"detail": "Authentication credentials were not provided."})
        if self.command != "GET":
            self.controller.written.append(f"{self.command} {address.path}")
        try:
            if self.command == "POST" and endpoint in FOR_SYSTEM_ADMINS and self.user != SYSTEM_ADMIN:
                raise Forbidden(detail="You do not have permission to perform this action.")
            if not rest:
                return self._collection(endpoint, dict(parse_qsl(address.query)), data)
            if len(rest) == 1:
                return self._item(endpoint, int(rest[0]), data)
            if (endpoint, rest[1]) == ("projects", "update"):
                return self._answer(202, self.controller.start_update(self.controller.read(endpoint, int(rest[0]))))
            return self._part(f"/api/v2/{endpoint}/{rest[0]}/", rest[1], data)
        except Refused as refusal:
            return self._answer(refusal.status, refusal.reasons)

    do_GET = do_POST = do_PATCH = do_DELETE = _handle  # noqa: N815 # the base class calls them so

    def _collection(self, endpoint: str, filters: dict[str, str], data: dict[str, Any]) -> None:
        if self.command == "POST":
            return self._answer(201, without_secrets(self.controller.create(endpoint, data)))
        return self._list([without_secrets(item) for item in self.controller.visible(endpoint, filters, self.user)])

    def _list(self, items: list[dict[str, Any]]) -> None:
        self._answer(200, {"count": len(items), "next": None, "results": items})

    def _item(self, endpoint: str, number: int, data: dict[str, Any]) -> None:
        item = self.controller.read(endpoint, number)
        if self.command == "DELETE":
            self.controller.delete(endpoint, number)
            return self._answer(204)
        if self.command == "PATCH":
            self.controller.update(endpoint, item, data)
        return self._answer(200, without_secrets(item))

    def _part(self, url: str, name: str, data: dict[str, Any]) -> None:
        if name == "survey_spec":
            if self.command == "POST":
                check_survey(data)
                self.controller.surveys[url] = data
            return self._answer(200, self.controller.surveys.get(url, {}))
        associated = self.controller.associated.setdefault(url + name, [])
        if self.command == "POST":
            (associated.remove if data.get("disassociate") else associated.append)(data["id"])
            return self._answer(204)
        return self._list([{"id": number} for number in associated])

    def log_message(self, *_args: Any) -> None:
        """Suppress the request log."""


@contextmanager
def running_controller(root: Path) -> Iterator[tuple[str, Controller]]:
    """The address of a controller whose projects contain the playbooks of `root`, and the controller."""
    playbooks = {str(path.relative_to(root)) for path in [*root.glob("*.yml"), *root.glob("playbooks/*.yml")]}
    controller = Controller(playbooks)
    handler = type("OwnHandler", (Handler,), {"controller": controller})
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}", controller
        server.shutdown()
