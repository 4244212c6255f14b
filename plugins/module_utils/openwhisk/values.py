# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The values of OpenWhisk's chart from typed settings; names and forms are those of openwhisk-deploy-kube."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ..aws.network.subnet_plan import ROLE_TAGS
from ..common.merging import merged
from .haproxy import PATIENCE_SECONDS
from .invoker import invoker_options
from .queue import controller_options, queue_values

Settings = Mapping[str, Any]
Values = dict[str, Any]

DEFAULTS = {"pod_start_timeout": 300, "namenode_memory_mb": 20000, "namenode_millicpus": 3000}
"""Defaults of the optional settings."""
RUNTIMES_FILE = "runtimes-lambdafs.json"
CLASSIC_LOAD_BALANCER = "service.beta.kubernetes.io/aws-load-balancer"
_SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges"
CHART_ANNOTATIONS = ("backend-protocol", "internal", "ssl-cert", "ssl-ports")
"""Load balancer annotations that λFS's chart sets for its publishers' own environment."""
# The Service through which the chart's nginx resolves names by default
_CHART_DNS = "kube-dns.kube-system"
ETCD_TAG = "v3.4.33"
"""The etcd version that OpenWhisk itself uses. containerd 2.1 and newer reject the manifest of the chart's v3.4.0."""
# The lease is OpenWhisk's default. With the chart's 1 s, a GC pause unregisters a scheduler or invoker
_ETCD_LEASE_SECONDS = 10
IDLE_SECONDS = PATIENCE_SECONDS
# Longer startup timeouts. With Akka's defaults of 3 to 20 s, a component exits if it starts on a busy node
_JVM_OPTIONS = " ".join(
    f"-Dakka.{name}-timeout=120s" for name in ("logger-startup", "actor.creation", "remote.artery.bind.bind")
)


def openwhisk_values(settings: Settings, own: Mapping[str, Any] | None = None) -> Values:
    """Every value that the settings decide, with the user's own merged over them.

    Args:
        settings: the settings by their names in the role, without its prefix.
        own: values in the chart's own names.
    """
    settings = DEFAULTS | dict(settings)
    values = merged(
        _ingress(settings),
        _limits(settings),
        _invoker(settings),
        _persistence(settings),
        _services(settings),
        _probes(),
        {"k8s": {"dns": settings["dns"]}} if settings.get("dns") not in (None, "", _CHART_DNS) else {},
        {component: {"jvmOptions": _JVM_OPTIONS} for component in ("controller", "scheduler", "invoker")},
        own or {},
    )
    return _with_queue(values, settings) if settings.get("queue") else values


def _with_queue(values: Values, settings: Settings) -> Values:
    """Add the queue's values. The user's values take precedence, but their controller options are only appended."""
    timeout, replicas = settings["namenode_timeout_ms"], int(values["nginx"]["replicaCount"])
    queue = queue_values(settings["queue"]["limits"], settings["queue"]["concurrency"], replicas, timeout)
    options = f"{controller_options(timeout)} {values['controller']['options'] or ''}"
    return merged(queue, values, {"controller": {"options": options}})


def _ingress(settings: Settings) -> Values:
    host = settings["api_host_name"] or f"{settings['release']}-nginx.{settings['namespace']}.svc.cluster.local"
    ingress: Values = {
        "type": settings["ingress_type"],
        "apiHostName": host,
        "apiHostPort": 443,
        "apiHostProto": "https",
    }
    is_balanced = settings["ingress_type"] == "LoadBalancer"
    ingress["awsSSL"] = str(is_balanced and bool(settings["certificate_arn"])).lower()
    if is_balanced:
        ingress["annotations"] = _annotations(settings)
    return {"whisk": {"ingress": ingress}}


def _annotations(settings: Settings) -> dict[str, str | None]:
    """The load balancer's annotations. None removes one that the chart sets by default."""
    found: dict[str, str | None] = {f"{CLASSIC_LOAD_BALANCER}-{name}": None for name in CHART_ANNOTATIONS}
    found[f"{CLASSIC_LOAD_BALANCER}-connection-idle-timeout"] = str(IDLE_SECONDS)
    if settings["certificate_arn"]:
        found |= {
            f"{CLASSIC_LOAD_BALANCER}-ssl-cert": settings["certificate_arn"],
            f"{CLASSIC_LOAD_BALANCER}-ssl-ports": "https",
            # With http, the load balancer would turn a closed connection into an error status
            f"{CLASSIC_LOAD_BALANCER}-backend-protocol": "tcp",
        }
    if settings["internal"]:
        found[f"{CLASSIC_LOAD_BALANCER}-internal"] = "true"
    if settings.get("source_cidrs"):
        found[_SOURCE_RANGES] = ",".join(settings["source_cidrs"])
    if settings["certificate_arn"] and not settings["internal"]:
        # Port 80 of a public load balancer requires TLS too. It cannot be removed, because the chart's own pods use it
        found[f"{CLASSIC_LOAD_BALANCER}-ssl-ports"] = "http,https"
    if subnets := _balancer_subnets(settings.get("subnets", ()), settings["internal"]):
        found[f"{CLASSIC_LOAD_BALANCER}-subnets"] = ",".join(subnets)
    if settings["tags"]:
        tags = ",".join(f"{key}={value}" for key, value in sorted(settings["tags"].items()))
        found[f"{CLASSIC_LOAD_BALANCER}-additional-resource-tags"] = tags
    return found


def _balancer_subnets(subnets: Iterable[Mapping[str, Any]], is_internal: bool) -> list[str]:
    """Return one of the deployment's subnets for each zone. Kubernetes would choose among all subnets of the VPC."""
    role = ROLE_TAGS["private" if is_internal else "public"]
    usable = (one for one in subnets if role in one["tags"] or one.get("is_external"))
    return sorted({one["availability_zone"]: one["id"] for one in usable}.values())


def _limits(settings: Settings) -> Values:
    actions = {
        "memory": _with_unit(settings["memory_limits_mb"], "m"),
        "time": _with_unit(settings["time_limits_ms"], "ms"),
        "log": _with_unit(settings["log_limits_mb"], "m"),
        "concurrency": dict(settings["concurrency_limits"]),
    }
    return {
        "whisk": {
            "limits": {
                "actionsInvokesPerminute": settings["invocations_per_minute"],
                "actionsInvokesConcurrent": settings["concurrent_invocations"],
                "triggersFiresPerminute": settings["invocations_per_minute"],
                "actions": actions,
            }
        }
    }


def _with_unit(limits: Mapping[str, int], unit: str) -> dict[str, str]:
    return {bound: f"{number}{unit}" for bound, number in limits.items()}


def _invoker(settings: Settings) -> Values:
    image, _colon, tag = settings["invoker_image"].rpartition(":")
    return {
        "whisk": {
            "runtimes": RUNTIMES_FILE,
            "containerPool": {"userMemory": f"{settings['pool_memory_mb']}m"},
        },
        "invoker": {
            "imageName": image,
            "imageTag": tag,
            "options": invoker_options(settings),
            "jvmHeapMB": str(settings["invoker_heap_mb"]),
            "containerFactory": {
                "impl": "kubernetes",
                "enableConcurrency": settings["concurrency"],
                "kubernetes": {"replicaCount": settings["invoker_replicas"]},
            },
        },
        "affinity": {
            "enabled": settings["affinity"],
            "coreNodeLabel": settings["core_label"],
            "invokerNodeLabel": settings["invoker_label"],
        },
        "toleration": {"enabled": True, "coreValue": settings["core_label"], "invokerValue": settings["invoker_label"]},
    }


def persistence_values(enabled: bool, storage_class: str) -> Values:
    """The values that give the release its claims, of this class or of the default one."""
    persistence: Values = {"enabled": enabled, "hasDefaultStorageClass": not storage_class}
    if storage_class:
        persistence["explicitStorageClass"] = storage_class
    return {"k8s": {"persistence": persistence}}


def _persistence(settings: Settings) -> Values:
    sizes = {part: {"persistence": {"size": f"{mib}Mi"}} for part, mib in settings["volume_sizes_mib"].items()}
    return merged(persistence_values(settings["persistence"], settings["storage_class"]), sizes)


def _probes() -> Values:
    """Return the values that relax the chart's probes.

    The chart's timings kill a JVM that needs 40 s to start, or that takes more than 1 s for three probes in a row.
    """
    probes = {
        "livenessProbe": {"initialDelaySeconds": 300, "periodSeconds": 30, "timeoutSeconds": 30},
        "readinessProbe": {"timeoutSeconds": 30},
    }
    components = dict.fromkeys(("zookeeper", "kafka", "controller", "scheduler"), probes)
    # Kafka is probed less often, because each of its readiness probes starts a JVM
    return {"probes": merged(components, {"kafka": {"readinessProbe": {"periodSeconds": 30}}})}


def _services(settings: Settings) -> Values:
    return {
        "whisk": {"testing": {"includeTests": False}},
        "db": {"wipeAndInit": False},
        "controller": {
            "replicaCount": settings["controller_replicas"],
            "jvmHeapMB": str(settings["controller_heap_mb"]),
            # All invokers run NameNodes. By default, OpenWhisk reserves every tenth for actions with their own image
            "options": "-Dwhisk.loadbalancer.managed-fraction=100%",
        },
        "scheduler": {
            "enabled": settings["scheduler"],
            "options": "-Dwhisk.fraction.managed-fraction=100%",
            "inProgressJobRetention": f"{settings['pod_start_timeout']} seconds",
        },
        # Without the scheduler, etcd is declared external. The chart would otherwise claim a volume that no pod uses
        "etcd": {"imageTag": ETCD_TAG, "leaseTimeout": _ETCD_LEASE_SECONDS, "external": not settings["scheduler"]},
        "nginx": {"replicaCount": settings["nginx_replicas"]},
        "providers": {
            "alarm": {"enabled": settings["event_providers"]},
            "kafka": {"enabled": settings["event_providers"]},
        },
    }
