"""The exception whose message is printed for the user."""

from __future__ import annotations


class LabError(Exception):
    """A failure in one line: what was found, what was expected, what to do."""
