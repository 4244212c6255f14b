from __future__ import annotations

import re
from html.parser import HTMLParser
from time import process_time
from typing import Any

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.aws.compute.host_keys import TAG as HOST_KEY
from ansible_collections.lambdafs.cluster.plugins.module_utils.status.html import status_html
from hypothesis import given, seed, settings
from hypothesis import strategies as st

from tests.unit.plugins.module_utils.status.cases import NDB_VMS, ensemble, report, running, vm

WITHOUT_END = {"meta", "link", "img", "br", "input"}
ENOUGH_CONTRAST = 4.5
MARKUP = ["<script>", "</td>", "<!--", "&lt;", "&", "'", '"', "{{ 1 }}", "{%", "]]>"]


class Page(HTMLParser):
    """What a browser finds: elements with their attributes, and the text of each."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.elements: list[tuple[str, dict[str, str | None]]] = []
        self.texts: list[str] = []
        self._open: list[int] = []
        self.feed(html)
        self.close()
        assert self._open == []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag not in WITHOUT_END:
            self._open.append(len(self.elements))
        self.elements.append((tag, dict(attrs)))
        self.texts.append("")

    def handle_endtag(self, tag: str) -> None:
        assert self.elements[self._open.pop()][0] == tag

    def handle_data(self, data: str) -> None:
        for number in self._open:
            self.texts[number] += data

    def tags(self) -> list[str]:
        return [tag for tag, _attributes in self.elements]

    def text_of(self, tag: str, **attributes: str) -> list[str]:
        return [
            text
            for (name, found), text in zip(self.elements, self.texts, strict=True)
            if name == tag and attributes.items() <= found.items()
        ]


def test_the_page_begins_with_the_state_then_the_vms_by_zone() -> None:
    page = Page(status_html(running(), "2026-12-22 18:20 UTC"))
    assert page.text_of("title") == ["lambdafs is available"]
    assert [text.removeprefix("✓") for text in page.text_of("h1")] == ["lambdafs is available"]
    assert page.text_of("p")[0] == "λFS deployment lambdafs in us-east-1, as of 2026-12-22 18:20 UTC"
    assert page.text_of("h2") == ["VM placement", "ZooKeeper", "NDB", "OpenWhisk", "VMs", "Network"]
    assert page.text_of("th", role="columnheader") == ["tier", "zone unknown", "zone-0", "zone-1"]
    cells = [" ".join(text.split()) for text in page.text_of("td", role="cell")[:3]]
    assert cells == ["", "zone-0 ✓vm-0running, 10.0.0.0 ✓vm-2running, 10.0.0.2", "zone-1 ✓vm-1running, 10.0.0.1"]


def test_every_table_has_a_caption_and_header_cells() -> None:
    page = Page(status_html(running()))
    tables = page.tags().count("table")
    assert tables == page.tags().count("caption") == page.tags().count("thead") > 3
    assert all(attributes.get("scope") in {"col", "row"} for tag, attributes in page.elements if tag == "th")
    assert page.tags().count("tr") == len(page.text_of("th", scope="row")) + tables


def test_the_page_is_self_contained() -> None:
    html = status_html(running())
    page = Page(html)
    assert not {"script", "link", "img", "iframe", "a"} & set(page.tags())
    assert not {"src", "href", "srcset"} & {name for _tag, attributes in page.elements for name in attributes}
    assert not re.search(r"url\(|@import|@font-face", html)


def test_costs_problems_and_upcoming_expiries_are_shown() -> None:
    costs = {"per_hour": 4, "source": "a list", "unknown": [], "tiers": [{"name": "ZooKeeper", "per_hour": 1}]}
    ends = [{"what": "certificate", "ends": "2027-01-10T08:00:00Z", "days": 19}]
    page = Page(status_html(running(costs=costs, ends_soon=ends, problems=["AWS has no vm-9"])))
    assert page.text_of("li")[0] == "AWS has no vm-9"
    assert page.text_of("h2")[:3] == ["Problems", "VM placement", "Expires soon"]
    assert "in 19 days" in page.text_of("td")
    assert "$4.00 per hour, $96.00 per day, based on a list" in page.text_of("caption")
    assert page.text_of("span", style="width:25.0%") == [""]


def test_nothing_deployed_is_a_sentence_without_tables() -> None:
    page = Page(status_html(report({}, [])))
    assert page.text_of("title") == ["lambdafs is not deployed"]
    assert "table" not in page.tags()


def named(name: str) -> Page:
    """The page of a deployment where users gave this name to a VM, a subnet and a tag."""
    subnet = {
        "id": "subnet-1",
        "name": name,
        "vpc_id": "vpc-1",
        "cidr_block": "10.0.0.0/20",
        "availability_zone": "zone-0",
    }
    instances = [vm("ZooKeeperVM", 0, name=name), *NDB_VMS]
    instances[0]["tags"]["Owner"] = name
    return Page(status_html(report({"instances": instances, "subnets": [subnet]}, ensemble([], "leader"))))


HARMLESS = named("x").tags()


@seed(1)
@settings(max_examples=50, deadline=None)
@given(st.text(min_size=1, max_size=20) | st.lists(st.sampled_from(MARKUP), min_size=1).map("".join))
def test_user_input_is_escaped(name: str) -> None:
    page = named(name)
    assert page.tags() == HARMLESS
    # In the tables of ZooKeeper, VMs and the network
    assert page.text_of("th", scope="row").count(name) >= 3
    assert name in page.text_of("td", **{"data-label": "value"})


def test_tags_of_users_are_shown_with_the_vms_that_carry_them() -> None:
    instances = [vm("ZooKeeperVM", index) for index in range(2)]
    for one in instances:
        one["tags"] |= {"Team": "storage", HOST_KEY: "ssh-ed25519 AAAA", "aws:autoscaling:groupName": "clients"}
    instances[1]["tags"]["Owner"] = "Zoë"
    page = Page(status_html(report({"instances": instances}, [])))
    (table,) = page.text_of("div", **{"aria-label": "Tags"})
    assert table.split()[2:] == ["Owner", "Zoë", "vm-1", "Team", "storage", "all"]


def test_ten_times_the_vms_scale_linearly() -> None:
    def seconds(times: int) -> float:
        instances = [vm("ZooKeeperVM", index) for index in range(30 * times)]
        found = report({"instances": instances}, ensemble([], "leader"))
        runs = []
        for _run in range(3):
            start = process_time()
            status_html(found)
            runs.append(process_time() - start)
        return min(runs)

    usual, large = seconds(1), seconds(10)
    assert large < 15 * usual
    assert large < 1


def luminance(colour: str) -> float:
    """The relative luminance of a color, as WCAG defines it."""
    digits = colour if len(colour) == 6 else "".join(2 * digit for digit in colour)
    parts = [int(digits[start : start + 2], 16) / 255 for start in (0, 2, 4)]
    linear = [part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4 for part in parts]
    return sum(weight * part for weight, part in zip((0.2126, 0.7152, 0.0722), linear, strict=True))


@pytest.mark.parametrize("scheme", [0, 1], ids=["light", "dark"])
def test_text_has_enough_contrast(scheme: int) -> None:
    palette: dict[str, Any] = dict(
        re.findall(r"--(\w+): #(\w+);", re.findall(r":root \{(.*?)\}", status_html(running()), re.DOTALL)[scheme])
    )
    page = luminance(palette["page"])
    for name in ("text", "muted", "good", "fair", "off", "bad"):
        light, dark = sorted((luminance(palette[name]), page), reverse=True)
        assert (light + 0.05) / (dark + 0.05) >= ENOUGH_CONTRAST, name
