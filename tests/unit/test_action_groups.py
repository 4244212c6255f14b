"""module_defaults sets region and profile for the collection's AWS modules and for those of amazon.aws."""

import yaml

from tests.repository import ROOT
from tests.unit.static_hosts import play, write_inventory

PLAY = """
- hosts: localhost
  gather_facts: false
  module_defaults:
    group/lambdafs.cluster.aws: {region: us-east-1, profile: not-configured}
  tasks:
    - lambdafs.cluster.aws_deployment_info: {cluster_name: test}
      register: module
      failed_when: false
    - lambdafs.cluster._iam_roles_info: {names: [test]}
      register: action
      failed_when: false
    - amazon.aws.aws_caller_info:
      register: theirs
      failed_when: false
    - ansible.builtin.assert: {that: "'not-configured' in item.msg"}
      loop: "{{ [module, action, theirs] }}"
"""


def test_the_group_has_every_module_with_the_options_of_amazon_aws():
    group = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))["action_groups"]["aws"]
    modules = [path for path in ROOT.glob("plugins/modules/*.py") if "amazon.aws.common" in path.read_text("utf-8")]
    assert group[1:] == sorted(path.stem for path in modules)


def test_the_defaults_reach_modules_and_actions(tmp_path):
    (tmp_path / "play.yml").write_text(PLAY, encoding="utf-8")
    inventory = write_inventory(tmp_path, {})
    code, output = play(tmp_path / "play.yml", inventory, AWS_CONFIG_FILE=str(tmp_path / "none"))
    assert code == 0, output
