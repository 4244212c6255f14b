"""The picture of a terminal shows the end of what was printed, and loads no external resources."""

from __future__ import annotations

from xml.etree import ElementTree

from tools.pictures import TERMINAL_LINES, terminal


def test_the_terminal_shows_the_end_with_its_colours() -> None:
    printed = "".join(f"\x1b[0;32mline {number}\x1b[0m\n" for number in range(TERMINAL_LINES + 1))
    picture = terminal(printed, "make demo")
    parsed = ElementTree.fromstring(picture)  # noqa: S314
    texts = [text.replace("\xa0", " ").strip() for text in parsed.itertext()]
    assert [text for text in texts if text.startswith("line")] == [f"line {n + 1}" for n in range(TERMINAL_LINES)]
    assert "make demo" in texts
    assert "url(http" not in picture
