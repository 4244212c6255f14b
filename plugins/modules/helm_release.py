#!/usr/bin/python
# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: helm_release
version_added: 0.1.0
short_description: Install or upgrade a Helm release, and roll back on failure
description:
  - Installs a chart or upgrades its release, and waits until every pod is ready and every Job has completed.
  - If the values and the chart are unchanged, no new revision is created. The chart is compared by its files, not by
    its version.
  - Unlike M(kubernetes.core.helm), it recovers from an interrupted run (C(pending-install), C(pending-upgrade),
    C(uninstalling)), recreates objects with immutable fields (Jobs, Pods, StatefulSets), adds files to a chart,
    avoids repeating the work of a first install, and reports why a release did not become ready before a rollback.
  - It watches the objects whose label C(release) is the name of the release. A lasting crash loop, an image that the
    registry refuses, a failed Job, or a load balancer, volume or pod that is refused ends the wait early. An outdated
    pod that is not ready is deleted, because it would block the rolling update of its StatefulSet.
  - In OpenWhisk's chart, nginx answers 404 on the routes of the API gateway, which check no key. CouchDB, if it has a
    volume, does not log requests, whose URLs hold API keys. The Job that initializes it does not log its password.
  - It rejects an upgrade that would delete a PersistentVolumeClaim with data, unless that claim is being deleted
    already, or that omits an installed value with the location of OpenWhisk's database.
  - Values are passed to Helm on standard input, never in a file or an argument.
  - Helm's environment variables are ignored, except those that locate its repositories, registry logins, caches and
    plugins. The release is always recorded in Secrets.
  - In check mode, the module runs C(helm upgrade --dry-run=server) to find out what would change.
author:
  - lambdafs.cluster developers (@lambdafs)
requirements:
  - helm 3 or 4
  - kubernetes
options:
  release:
    description: Name of the release.
    type: str
    required: true
  namespace:
    description: Namespace of the release. It must exist.
    type: str
    required: true
  kubeconfig:
    description: Path of the kubeconfig file for the cluster.
    type: path
    required: true
  state:
    description: Whether the release should exist. V(absent) uninstalls it and deletes its history.
    type: str
    choices: [present, absent]
    default: present
  chart:
    description:
      - Path of a chart directory or archive, URL of an archive, or name of a chart in O(repository).
      - Required if O(state=present).
    type: str
  repository:
    description: URL of a chart repository.
    type: str
    default: ""
  version:
    description: Version of the chart in the repository. If empty, the latest version is used.
    type: str
    default: ""
  checksum:
    description: SHA-256 checksum of the archive. Not checked if empty. Cannot be used with a directory.
    type: str
    default: ""
  origin:
    description:
      - Origin of the chart in addition to its version, such as a Git commit. It is stored with the revision in the
        value C(lambdafsChart.origin). Changing only the origin does not create a revision.
    type: str
    default: ""
  json_files:
    description: JSON files to add to the chart before it is used.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: Name of the file in the chart.
        type: str
        required: true
      base:
        description: File in the chart to use as the base.
        type: str
        required: true
      content:
        description: Content to merge recursively over the base.
        type: dict
        required: true
      leave_out:
        description: Keys to omit from O(json_files[].base), at any depth.
        type: list
        elements: str
        default: []
  objects:
    description: Additional Kubernetes objects to include in the release.
    type: list
    elements: dict
    default: []
  node_volumes:
    description:
      - Adds a PersistentVolume in a directory of one node for each claim of the storage class V(lambdafs-node).
      - Removing the release leaves the directory on the node.
    type: dict
    version_added: 0.11.0
    suboptions:
      node:
        description: Name of the node.
        type: str
        required: true
      hostname:
        description: Value of the node's label C(kubernetes.io/hostname).
        type: str
        required: true
      directory:
        description: Directory on the node. Each volume is a subdirectory with the name of its claim.
        type: str
        required: true
  recreate_services:
    description:
      - Services to delete and recreate in an upgrade, even if the release is otherwise up to date.
      - A Service whose AWS load balancer changes its scheme between two revisions is recreated even if it is not
        listed.
    type: list
    elements: str
    default: []
    version_added: 0.2.0
  skip_templates:
    description:
      - Files in the chart's C(templates) directory that are not rendered. Names that the chart lacks are ignored.
      - An upgrade deletes the objects that earlier revisions created from them.
    type: list
    elements: str
    default: []
  publish_http:
    description:
      - Whether the Service of OpenWhisk's nginx keeps its plain HTTP port. With V(false), the port moves to a Service
        C(RELEASE-nginx-http) inside the cluster, which the chart's pods then use.
    type: bool
    default: true
    version_added: 0.7.0
  image_registry:
    description:
      - Registry and path prefix to pull all of the chart's images from, such as V(mirror.example/openwhisk). If empty,
        each image is pulled from its own registry.
      - Applies to the C(imageName) and C(imageTag) values and to the images in O(json_files).
    type: str
    default: ""
  image_digests:
    description: Digests to pin images to, keyed by the image name in the chart, so that a moved tag has no effect.
    type: dict
    default: {}
  values:
    description:
      - Values of the release.
      - The value C(lambdafsQueue) of the role C(eks_openwhisk) adds the NameNodes' queue to OpenWhisk's chart.
    type: dict
    default: {}
  secret_values:
    description: Values that must not be logged. They are merged over O(values).
    type: dict
    default: {}
  first_values:
    description:
      - Values for the first revision only, such as one that initializes a database. A second revision without them
        follows immediately, so that neither an upgrade nor a rollback repeats that work.
      - They are not used if Helm has no record of the release, but one of its PersistentVolumeClaims, Deployments or
        StatefulSets exists. The module then adopts the existing objects, and does not uninstall them after a failure.
    type: dict
    default: {}
  initialized:
    description:
      - Whether the work of O(first_values) is done, if that is known.
      - V(false) applies them to an existing release too, in a revision of their own.
      - With V(true), an interrupted or failed first install is not uninstalled.
    type: bool
    version_added: 0.3.0
  timeout:
    description: Seconds to wait for pods and Jobs.
    type: int
    default: 900
  log_dir:
    description:
      - Directory in which the logs and events of a failed release are saved, without secrets, before it is rolled back
        or uninstalled. The error names the file. By default they are not saved.
    type: path
    version_added: 0.5.0
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
  - lambdafs.cluster._attributes
"""

EXAMPLES = r"""
- name: Install or upgrade OpenWhisk
  lambdafs.cluster.helm_release:
    release: owdev
    namespace: openwhisk
    kubeconfig: /home/ubuntu/.kube/config
    chart: /home/ubuntu/openwhisk-deploy-kube/helm/openwhisk
    values:
      whisk: {ingress: {type: LoadBalancer}}
    secret_values:
      whisk: {auth: {system: "{{ system_key }}", guest: "{{ guest_key }}"}}
    first_values:
      db: {wipeAndInit: true}
"""

RETURN = r"""
action:
  description:
    - The action that was taken, or would be in check mode. V(take over) finishes an interrupted upgrade, and
      V(start over) an interrupted install. V(adopt) records a release whose objects already existed.
      V(initialize) applies O(first_values) to an existing release.
  returned: success
  type: str
  sample: upgrade
chart:
  description: Name and version of the chart. Empty with O(state=absent).
  returned: success
  type: str
  sample: openwhisk-1.0.1
revision:
  description: Number of the release's latest revision.
  returned: success
  type: int
has_queue:
  description: Whether the NameNodes' queue was added to the chart.
  returned: success
  type: bool
  version_added: 0.8.0
drift:
  description: Objects of an otherwise up-to-date release that were deleted or edited, and that an upgrade repaired.
  returned: success
  type: list
  elements: str
  version_added: 0.2.0
replaced:
  description: Objects that were deleted and recreated because Kubernetes does not allow the change in place.
  returned: success
  type: list
  elements: str
"""

import tempfile
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from queue import SimpleQueue
from typing import Any

from ansible.module_utils.basic import AnsibleModule, missing_required_lib

from ..module_utils.common.environment import isolated
from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.kubernetes import KubernetesError, Release
from ..module_utils.common.merging import merged
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.common.redaction import named_secrets
from ..module_utils.helm.chart import (
    ChartError,
    ChartSource,
    JsonFile,
    add_objects,
    digest,
    remove_templates,
    staged,
    title,
    with_images,
)
from ..module_utils.helm.client import Helm, HelmError, Target
from ..module_utils.helm.cluster import KubernetesCluster
from ..module_utils.helm.couchdb_logs import hide_couchdb_secrets
from ..module_utils.helm.gateway_routes import close_gateway_routes
from ..module_utils.helm.images import Source
from ..module_utils.helm.manifest import Replacement
from ..module_utils.helm.node_volumes import delete_released_volumes, volumes_for
from ..module_utils.helm.plain_http import unpublish_http
from ..module_utils.helm.release import Outcome, ReleaseFailed, Wanted, ensure, remove, with_chart
from ..module_utils.helm.sidecar import QUEUE_KEY, add_queue
from ..module_utils.helm.watch import Watch

ARGUMENT_SPEC = {
    "release": {"type": "str", "required": True},
    "namespace": {"type": "str", "required": True},
    "kubeconfig": {"type": "path", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "chart": {"type": "str"},
    "repository": {"type": "str", "default": ""},
    "version": {"type": "str", "default": ""},
    "checksum": {"type": "str", "default": ""},
    "origin": {"type": "str", "default": ""},
    "json_files": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "options": {
            "name": {"type": "str", "required": True},
            "base": {"type": "str", "required": True},
            "content": {"type": "dict", "required": True},
            "leave_out": {"type": "list", "elements": "str", "default": []},
        },
    },
    "objects": {"type": "list", "elements": "dict", "default": []},
    "node_volumes": {
        "type": "dict",
        "options": {
            "node": {"type": "str", "required": True},
            "hostname": {"type": "str", "required": True},
            "directory": {"type": "str", "required": True},
        },
    },
    "recreate_services": {"type": "list", "elements": "str", "default": []},
    "skip_templates": {"type": "list", "elements": "str", "default": []},
    "publish_http": {"type": "bool", "default": True},
    "image_registry": {"type": "str", "default": ""},
    "image_digests": {"type": "dict", "default": {}},
    "values": {"type": "dict", "default": {}},
    "secret_values": {"type": "dict", "default": {}, "no_log": True},
    "first_values": {"type": "dict", "default": {}},
    "initialized": {"type": "bool"},
    "timeout": {"type": "int", "default": 900},
    "log_dir": {"type": "path"},
}


def run(module: AnsibleModule) -> Outcome:
    """Stage the chart and bring the release to the desired state."""
    given = module.params
    target = Target(given["release"], given["namespace"], given["timeout"])
    binary = module.get_bin_path("helm", required=True)

    def helm_command(arguments: Sequence[str], text: str, **options: Any) -> tuple[int, str, str]:
        command = [binary, "--kubeconfig", given["kubeconfig"], *arguments]
        result: tuple[int, str, str] = module.run_command(command, data=text, binary_data=True, **options)
        return result

    def watched_command(arguments: Sequence[str], text: str) -> tuple[int, str, str]:
        watch = Watch(Release(given["kubeconfig"], target.namespace, target.release))
        process: SimpleQueue[Any] = SimpleQueue()
        # On SIGTERM, Helm records an install or upgrade as failed
        with watch.during_rollout(lambda: process.get().terminate()):
            code, out, error = helm_command(arguments, text, before_communicate_callback=process.put)
        # Helm can also succeed at that moment, between two crashes, and then prints a notice before its result
        return (code or 1, "", watch.failure) if watch.failure else (code, out, error)

    helm = Helm(helm_command, target, watched_command)
    helm.check_version()
    if given["state"] == "absent":
        return remove(helm, module.check_mode)
    origin = ChartSource(given["chart"], given["repository"], given["version"], given["checksum"])
    files = [JsonFile(**file) for file in given["json_files"]]
    with tempfile.TemporaryDirectory(dir=module.tmpdir) as directory:
        chart = staged(origin, files, helm, Path(directory))
        has_queue = add_queue(chart, given["values"])
        if QUEUE_KEY in given["values"] and not has_queue:
            module.warn(
                "the chart has no nginx like that of openwhisk-deploy-kube, expected one to put the queue behind; "
                "nothing limits the NameNodes of a deployment: choose another eks_openwhisk_chart"
            )
        source = Source(given["image_registry"], given["image_digests"])
        plain = with_images(chart, files, given["values"], source)
        remove_templates(chart, given["skip_templates"])
        if not given["publish_http"] and not unpublish_http(chart):
            module.warn(
                "no Service of the chart has the port nginx.httpPort, expected one to remove it from; check that your "
                "eks_openwhisk_chart publishes no plain HTTP port"
            )
        close_gateway_routes(chart)
        hide_couchdb_secrets(chart)
        add_objects(chart, given["objects"])
        values = merged(plain, given["secret_values"])
        if place := given["node_volumes"]:
            release = Release(given["kubeconfig"], target.namespace, target.release)
            manifest = helm.template(chart, values, (release.get("/version") or {})["gitVersion"])
            add_objects(chart, volumes_for(manifest, target.release, target.namespace, place), "added-volume")
            if not module.check_mode:
                delete_released_volumes(release, target.timeout)
        values = with_chart(values, digest(chart), given["origin"])
        services = [Replacement("Service", name, keep_pods=False) for name in given["recreate_services"]]
        secrets = [*named_secrets(values), *given["hidden"]]
        cluster = KubernetesCluster(given["kubeconfig"], target, given["log_dir"] or "", secrets)
        wanted = Wanted(
            chart,
            values,
            given["first_values"],
            services,
            cluster.drift,
            cluster.has_data,
            given["initialized"],
            cluster.wait_for_deletions,
        )
        outcome = ensure(helm, cluster, wanted, module.check_mode)
        return replace(outcome, chart=title(chart), has_queue=has_queue)


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec=ARGUMENT_SPEC, required_if=[("state", "present", ["chart"])], supports_check_mode=True
    )
    try:
        import kubernetes  # noqa: F401
    except ImportError:
        module.fail_json(msg=missing_required_lib("kubernetes"))
    try:
        with isolated():
            outcome = run(module)
    except (ChartError, HelmError, KubernetesError, ReleaseFailed) as error:
        module.fail_json(msg=f"release {module.params['release']}: {error}")
    module.exit_json(
        changed=outcome.changed,
        action=outcome.action,
        chart=outcome.chart,
        revision=outcome.revision,
        replaced=outcome.replaced,
        drift=outcome.drift,
        has_queue=outcome.has_queue,
        diff={"before": outcome.before, "after": outcome.after},
    )


if __name__ == "__main__":
    main()
