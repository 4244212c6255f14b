"""Templates give the same results when only the variables that they read are prepared."""

from __future__ import annotations

from itertools import count

import pytest
from ansible._internal._templating import _lazy_containers as lazy
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator import variables as variables_module
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator.patch import Unavailable
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.accelerator.switch import _apply

INCLUDED = "{{ nested }} {{ local | default('none') }}{% macro greet() %}{{ name }}{% endmacro %}"


def render(text, directory, **more):
    variables = {
        "name": "x",
        "nothing": None,
        "numbers": [1, 2],
        "nested": trust_as_template("{{ name }}{{ numbers[1] }}"),
        "deep": {"in": [trust_as_template("{{ nested }}")]},
        "untrusted": "{{ name }}",
        "broken": trust_as_template("{{ missing }}"),
        "circle": trust_as_template("{{ circle }}"),
        "range": "mine",
        "ansible_search_path": [str(directory)],
    } | more
    given = repr(variables)
    templar = Templar(loader=DataLoader(), variables=variables).copy_with_new_env(searchpath=[str(directory)])
    try:
        result = templar.template(trust_as_template(text))
    except AnsibleError as error:
        result = type(error)
    assert repr(variables) == given
    return result


@pytest.mark.parametrize(
    ("text", "fails"),
    [
        ("{{ [name, nothing, nested, deep, untrusted, range, dict(a=1)] }}", False),
        ("{{ [missing is defined, broken is defined, nothing is defined, broken | default(1)] }}", False),
        ("{% set name = 'y' %}{{ name }}{{ nested }}", False),
        ("{% set _ = numbers.append(3) %}{{ numbers }}", False),
        ("{% for local in numbers %}{% include 'included.j2' %}{% endfor %}", False),
        ("{% import 'included.j2' as other with context %}{{ other.greet() }}", False),
        ("{% for one in numbers %}{% block row scoped %}{{ one }}{{ nested }}{% endblock %}{% endfor %}", False),
        ("{{ lookup('ansible.builtin.template', 'included.j2', template_vars={'local': name}) }}", False),
        ("{{ lookup('ansible.builtin.vars', 'deep') }}", False),
        ("{{ missing }}", True),
        ("{{ broken }}", True),
        ("{{ circle }}", True),
        ("{% for one in numbers %}{{ name }}{{ one / 0 }}{% endfor %}", True),
    ],
)
def test_results_and_errors_are_the_same(tmp_path, text, fails):
    (tmp_path / "included.j2").write_text(INCLUDED, encoding="utf-8")
    plain = render(text, tmp_path)
    assert isinstance(plain, type) == fails
    with _apply([variables_module.patch()]):
        assert render(text, tmp_path) == plain


def test_variables_that_are_not_read_cost_nothing(tmp_path, monkeypatch):
    wrapped, initialize = count(), lazy._LazyValue.__init__
    monkeypatch.setattr(lazy._LazyValue, "__init__", lambda self, value: (next(wrapped), initialize(self, value))[1])
    with _apply([variables_module.patch()]):
        assert render("{{ nested }}", tmp_path, **{f"unread_{number}": number for number in range(1000)}) == "x2"
    assert 3 <= next(wrapped) < 100


def test_another_wrapper_fails_the_self_check(monkeypatch):
    monkeypatch.setattr(lazy, "_LazyValue", lambda value, options: None)
    with pytest.raises(Unavailable, match="expected"):
        variables_module.patch()
