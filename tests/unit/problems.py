"""Assertions on the problems that a check returns."""


def assert_names(problems, *names):
    """Assert one problem for each name, in order, that contains it."""
    found = list(problems)
    assert len(found) == len(names), found
    assert [name for name, problem in zip(names, found, strict=True) if name not in problem] == [], found
