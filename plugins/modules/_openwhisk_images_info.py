#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _openwhisk_images_info
short_description: Internal. Check that the images of the OpenWhisk chart can be pulled
description:
  - Renders the chart as M(lambdafs.cluster.helm_release) would install it, and checks that each image exists in its
    registry in a format that current nodes can pull. No cluster is needed, and only the chart is downloaded.
  - The module fails if an image is missing. It only warns about a registry that it cannot query, because the nodes may
    still reach it.
author:
  - lambdafs.cluster developers (@lambdafs)
requirements:
  - helm 3 or 4
  - docker (the Python package), for images on Docker Hub
  - boto3 and AWS credentials in the environment, for images in private Amazon ECR
  - git, for O(git)
options:
  release:
    description: Name of the release.
    type: str
    required: true
  chart:
    description:
      - Path of a chart directory or archive, URL of an archive, or name of a chart in O(repository). With O(git), the
        path of the chart in the Git repository.
    type: str
    required: true
  git:
    description: URL or path of a Git repository that contains the chart. If empty, Git is not used.
    type: str
    default: ""
  git_version:
    description: Commit, tag or branch of the Git repository.
    type: str
    default: HEAD
  repository:
    description: URL of a chart repository.
    type: str
    default: ""
  version:
    description: Version of the chart in the repository.
    type: str
    default: ""
  checksum:
    description: SHA-256 checksum of the archive.
    type: str
    default: ""
  json_files:
    description: As in M(lambdafs.cluster.helm_release).
    type: list
    elements: dict
    default: []
  values:
    description: As in M(lambdafs.cluster.helm_release).
    type: dict
    default: {}
  image_registry:
    description: As in M(lambdafs.cluster.helm_release).
    type: str
    default: ""
  image_digests:
    description: As in M(lambdafs.cluster.helm_release).
    type: dict
    default: {}
  registry_password:
    description:
      - Password or access token of C(docker.registry.username) in O(values). It is used for the registry
        C(docker.registry.name), or for Docker Hub if that is empty.
    type: str
  kubeconfig:
    description: Kubeconfig of the cluster. With it, the module also checks the digests that an installed release keeps.
    type: path
  namespace:
    description: Namespace of that release.
    type: str
    default: openwhisk
  kinds:
    description: >-
      Runtime kinds whose images are required. A value such as V(nodejs:default) selects the default of a family.
    type: list
    elements: str
    default: []
  kubernetes_version:
    description: Kubernetes version to render the chart for.
    type: str
    required: true
  timeout:
    description: Seconds to wait for all registries to respond.
    type: float
    default: 30
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes.info
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   images: Each image, with its state (`there` if it exists, or `unknown`) and its digest if the registry returned one.

import tempfile
from collections.abc import Sequence
from dataclasses import asdict, replace
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common.environment import isolated
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import KubernetesError, Release
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.helm.chart import ChartError, ChartSource, JsonFile, staged, with_images
from ..module_utils.helm.client import Helm, HelmError, Target
from ..module_utils.helm.credentials import Credentials
from ..module_utils.helm.images import Source, images_of
from ..module_utils.helm.registry import MISSING, UNKNOWN, Finding, query_images
from ..module_utils.helm.sidecar import add_queue
from ..module_utils.openwhisk.image_digests import superseded_images
from ..module_utils.openwhisk.inspection import installed_images
from ..module_utils.openwhisk.recovery import read_components

ARGUMENT_SPEC = {
    "release": {"type": "str", "required": True},
    "chart": {"type": "str", "required": True},
    "git": {"type": "str", "default": ""},
    "git_version": {"type": "str", "default": "HEAD"},
    "repository": {"type": "str", "default": ""},
    "version": {"type": "str", "default": ""},
    "checksum": {"type": "str", "default": ""},
    "json_files": {"type": "list", "elements": "dict", "default": []},
    "values": {"type": "dict", "default": {}},
    "image_registry": {"type": "str", "default": ""},
    "image_digests": {"type": "dict", "default": {}},
    "registry_password": {"type": "str", "no_log": True},
    "kubeconfig": {"type": "path"},
    "namespace": {"type": "str", "default": "openwhisk"},
    "kinds": {"type": "list", "elements": "str", "default": []},
    "kubernetes_version": {"type": "str", "required": True},
    "timeout": {"type": "float", "default": 30},
}


def rendered(module: AnsibleModule) -> str:
    """The rendered manifest of the release.

    Raises:
        ChartError: the chart was not found.
        HelmError: it cannot be rendered with these values.
    """
    given = module.params
    binary = module.get_bin_path("helm", required=True)

    def helm_command(arguments: Sequence[str], text: str) -> tuple[int, str, str]:
        result: tuple[int, str, str] = module.run_command([binary, *arguments], data=text, binary_data=True)
        return result

    helm = Helm(helm_command, Target(given["release"], "default", 0))
    helm.check_version()
    with tempfile.TemporaryDirectory(dir=module.tmpdir) as directory:
        chart = given["chart"]
        if given["git"]:
            checkout = Path(directory) / "git"
            clone(module, given["git"], given["git_version"], checkout)
            chart = str(checkout / chart)
        stage = Path(directory) / "chart"
        stage.mkdir()
        files = [JsonFile(**file) for file in given["json_files"]]
        origin = ChartSource(chart, given["repository"], given["version"], given["checksum"])
        staged_chart = staged(origin, files, helm, stage)
        add_queue(staged_chart, given["values"])
        source = Source(given["image_registry"], given["image_digests"])
        values = with_images(staged_chart, files, given["values"], source)
        return helm.template(staged_chart, values, given["kubernetes_version"])


def clone(module: AnsibleModule, url: str, version: str, directory: Path) -> None:
    """Check out a Git repository.

    Raises:
        ChartError: the repository cannot be cloned, or has no such version.
    """
    git = module.get_bin_path("git", required=True)
    for command in (
        [git, "clone", "--quiet", "--no-checkout", "--", url, str(directory)],
        [git, "-C", str(directory), "checkout", "--quiet", "--detach", version],
    ):
        code, _output, error = module.run_command(command)
        if code:
            raise ChartError(
                f"could not check out {version} from {url} ({' '.join(error.split())}); expected the chart's "
                "repository; correct eks_openwhisk_chart_git, or set eks_openwhisk_chart to a directory"
            )


def _installed_images(module: AnsibleModule) -> list[str]:
    """The images of the installed runtimes. An unreachable cluster is a warning, since this run may repair it."""
    given = module.params
    if not given["kubeconfig"]:
        return []
    from kubernetes.config import ConfigException

    try:
        return installed_images(read_components(Release(given["kubeconfig"], given["namespace"], given["release"])))
    except (ConfigException, KubernetesError) as error:
        module.warn(f"could not check whether the images of the installed OpenWhisk release can be pulled: {error}")
        return []


def _check_kept_digests(module: AnsibleModule, findings: Sequence[Finding], credentials: Credentials) -> list[Finding]:
    """Fail if a registry has deleted an installed image whose tag has moved. Return the findings of such images."""
    given = module.params
    present = {finding.image: finding.digest for finding in findings if finding.digest}
    newer = superseded_images(_installed_images(module), present, credentials.prefix(given["image_registry"]))
    kept = query_images(list(newer), given["timeout"], credentials)
    if deleted := [f"{one.image} (the tag now has {newer[one.image]})" for one in kept if one.state == MISSING]:
        module.fail_json(
            msg=f"the registry no longer has {', '.join(deleted)}; expected the image that the deployment keeps, "
            "without which a new node starts no action; set the tag's present digest in eks_openwhisk_image_digests, "
            "or run playbooks/upgrade.yml --tags openwhisk if the deployment is running. Both replace the NameNodes"
        )
    return kept


def _describe(findings: Sequence[Finding], state: str) -> str:
    """List the images in a state, grouped by reason."""
    by_reason: dict[str, list[str]] = {}
    for finding in findings:
        if finding.state == state:
            by_reason.setdefault(finding.reason, []).append(finding.image)
    return "; ".join(f"{', '.join(names)} ({reason})" for reason, names in by_reason.items())


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(argument_spec=ARGUMENT_SPEC, supports_check_mode=True)
    try:
        with isolated():
            manifest = rendered(module)
    except (ChartError, HelmError) as error:
        module.fail_json(msg=f"the OpenWhisk chart cannot be rendered: {error}")
    given = module.params
    credentials = Credentials.of((given["values"].get("docker") or {}).get("registry"))
    credentials = replace(credentials, password=given["registry_password"] or credentials.password)
    findings = query_images(images_of(manifest, frozenset(given["kinds"])), given["timeout"], credentials)
    if missing := _describe(findings, MISSING):
        module.fail_json(
            msg=f"OpenWhisk images cannot be pulled: {missing}; expected all {len(findings)} required images; set "
            "eks_openwhisk_image_registry to a mirror that has them, or set other images in "
            "eks_openwhisk_values and eks_openwhisk_runtimes"
        )
    kept = _check_kept_digests(module, findings, credentials)
    if unknown := _describe([*findings, *kept], UNKNOWN):
        module.warn(f"could not check whether these images can be pulled: {unknown}")
    module.exit_json(changed=False, images=[asdict(finding) for finding in findings])


if __name__ == "__main__":
    main()
