"""A list or dictionary that is set and removed again leaves the files of a host that never had it."""

from __future__ import annotations

import shutil
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.openwhisk.certificate import alternative_names
from ansible_collections.lambdafs.cluster.plugins.module_utils.settings.omissions import OMISSIONS
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.fingerprints import _wanted
from ansible_collections.lambdafs.cluster.plugins.modules import _ndb_config, _zookeeper_config, hadoop_config
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.plain_values import plain
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.role_options import read_role_options
from cryptography import x509
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from tests.repository import ROOT
from tests.unit.plugins.modules import test_ndb_cluster_modules, test_zookeeper_modules
from tests.unit.plugins.modules.running import run
from tests.unit.roles import test_driver_vm, test_eks_openwhisk, test_file_system
from tests.unit.roles.role_templates import on_server


class Host:
    """A directory in which each method writes one role's files, on top of those of the previous run."""

    def __init__(self, root: Path, capsys: pytest.CaptureFixture[str]) -> None:
        self.root, self.capsys = root / "host", capsys
        self.fingerprints: dict[str, dict[str, str]] = {}
        self.owner = {"owner": root.owner(), "group": root.group()}

    def reinstall(self) -> None:
        shutil.rmtree(self.root, ignore_errors=True)
        self.root.mkdir()
        self.fingerprints = {}
        for name, source in (("hdfs-site.xml", "hdfs-site-lambdafs.xml"), ("core-site.xml", "core-site.xml")):
            shutil.copy(ROOT / "lab/hadoop/files" / source, self.root / name)

    def files(self) -> dict[str, str]:
        return {path.name: path.read_text(encoding="utf-8") for path in self.root.rglob("*") if path.is_file()}

    def _run(self, module, **arguments) -> None:
        result = run(module, self.capsys, **plain(arguments))
        assert "failed" not in result, result

    def _write(self, files) -> None:
        for file in files:
            (self.root / Path(file["path"]).name).write_text(str(file.get("content", "")), encoding="utf-8")

    def _hadoop(self, files) -> None:
        moved = [{**file, **self.owner, "path": str(self.root / Path(file["path"]).name)} for file in files]
        self._run(hadoop_config, files=moved)

    def _server(self, role, given):
        plan = on_server(role, **given).plan(role, {"fingerprints": self.fingerprints}, check=True)
        self.fingerprints |= {file["path"]: _wanted(file) for file in plan["files"]}
        self._write(plan["files"])
        return plan

    def driver(self, **given) -> None:
        roles = test_driver_vm.roles(group_names=["driver_lambdafs"], **given)
        plan = roles.variables["_driver_vm_plan"]
        self._write([plan["profile"], *plan["time_files"], *plan["known_hosts"]])
        self._hadoop(roles.value("__driver_vm_hadoop_files"))

    def hopsfs_namenode(self, **given) -> None:
        self._write([{"path": "unit", "content": test_driver_vm.unit(**given)}])

    def lambdafs_namenode(self, **given) -> None:
        self._hadoop(test_file_system.role(**given).value("__file_system_namenode_files"))

    def zookeeper(self, **given) -> None:
        settings = {**self._server("zookeeper", given)["settings"], "dataDir": str(self.root / "data")}
        password = str(self.root.with_name("password"))
        options = {"settings": settings, "super_password_file": password, **self.owner}
        self._run(_zookeeper_config, **test_zookeeper_modules.config(self.root, **options))

    def ndb_sql(self, **given) -> None:
        self._server("ndb_sql", given)

    def ndb_mgmd(self, **given) -> None:
        parameters = on_server("ndb_mgmd", **given).value("__ndb_mgmd_parameters | combine(ndb_mgmd_extra_parameters)")
        self._run(_ndb_config, **test_ndb_cluster_modules.config(self.root, parameters=parameters))
        (self.root / "config.ini.previous").unlink(missing_ok=True)
        (self.root / "cache").mkdir(exist_ok=True)
        (self.root / "cache/ndb_1_config.bin.1").touch()

    def openwhisk(self, **given) -> None:
        """The release's values and the NameNodes' options. Helm gets --reset-values."""
        callers = {"resources": {"subnets": [{"id": "subnet-1", "cidr_block": "10.0.0.0/20", "tags": {}}]}}
        roles = test_eks_openwhisk.role(**given | {"__eks_openwhisk_callers": callers})
        values = [
            roles.value(f"__eks_openwhisk_{name}") for name in ("values", "json_files", "image_digests", "jvm_options")
        ]
        self._write([{"path": "values", "content": values}])

    def certificate(self, **given) -> None:
        """The self-signed certificate of an API that has a DNS name."""
        path = self.root / "tls.crt"
        service = {
            "spec": {"type": "LoadBalancer"},
            "status": {"loadBalancer": {"ingress": [{"hostname": "a.example"}]}},
        }
        known = {"__eks_openwhisk_certificate_path": str(path), "__eks_openwhisk_cluster": {"services": [service]}}
        names = alternative_names(test_eks_openwhisk.role(**known, **given).value("__eks_openwhisk_names"))
        path.write_bytes(certificate_for(names))


def certificate_for(names: list[str]) -> bytes:
    """The same names give the same bytes."""
    key, subject = Ed25519PrivateKey.from_private_bytes(bytes(32)), x509.Name.from_rfc4514_string("CN=api")
    start = datetime(2026, 1, 1, tzinfo=UTC)
    entries = [x509.IPAddress(ip_address(one[3:])) if one[:3] == "IP:" else x509.DNSName(one[4:]) for one in names]
    builder = x509.CertificateBuilder(subject, subject, key.public_key(), 1, start, start + timedelta(days=1))
    signed = builder.add_extension(x509.SubjectAlternativeName(entries), critical=False).sign(key, None)
    return signed.public_bytes(serialization.Encoding.PEM)


# One that is new, one that the archive has, and one that the collection sets, in each file that has such a property
PROPERTIES = {
    "hdfs_site": {"mine": "a<b", "serverless.deployments.baseline": 9, "serverless.http.timeout": 30},
    "core_site": {"mine": [1, 2], "fs.trash.interval": 0, "hadoop.security.authorization": True},
    "ndb_config": {"my.password": "Hush7Hush", "io.hops.session.pool.size": 7},
}
LIMITS = {"min": 1, "std": 2, "max": 99999}
VALUES = {
    "driver_vm_class_path": (Host.driver, ["/mine/*"]),
    "driver_vm_databases": (Host.driver, {"lambdafs": "mine"}),
    "driver_vm_environment": (Host.driver, {"MINE": "1"}),
    "driver_vm_library_path": (Host.driver, ["/mine"]),
    "driver_vm_properties": (Host.driver, PROPERTIES),
    "driver_vm_time_servers": (Host.driver, ["ntp.example"]),
    "eks_openwhisk_concurrency_limits": (Host.openwhisk, LIMITS),
    "eks_openwhisk_image_digests": (Host.openwhisk, {"openwhisk/controller:ef725a6": f"sha256:{'0' * 64}"}),
    "eks_openwhisk_log_limits_mb": (Host.openwhisk, LIMITS),
    "eks_openwhisk_memory_limits_mb": (Host.openwhisk, LIMITS),
    "eks_openwhisk_namenode_jvm_options": (Host.openwhisk, ["-Dmine=1"]),
    "eks_openwhisk_runtimes": (Host.openwhisk, {"mine": []}),
    "eks_openwhisk_source_cidrs": (Host.openwhisk, ["192.0.2.0/24"]),
    "eks_openwhisk_time_limits_ms": (Host.openwhisk, LIMITS),
    "eks_openwhisk_tls_names": (Host.certificate, ["mine.example", "192.0.2.1"]),
    "eks_openwhisk_values": (Host.openwhisk, {"mine": 1}),
    "file_system_namenode_properties": (Host.lambdafs_namenode, PROPERTIES),
    "hopsfs_namenode_jvm_options": (Host.hopsfs_namenode, ["-Dmine=1"]),
    "ndb_mgmd_extra_parameters": (Host.ndb_mgmd, {"MaxNoOfConcurrentScans": 300, "TransactionInactiveTimeout": 9000}),
    "ndb_sql_extra_settings": (Host.ndb_sql, {"sort_buffer_size": "1M"}),
    "zookeeper_extra_settings": (Host.zookeeper, {"snapCount": 1000}),
    "zookeeper_four_letter_words": (Host.zookeeper, ["conf", "mntr", "srvr", "wchs"]),
    "zookeeper_jvm_options": (Host.zookeeper, ["-Dmine=1"]),
}
EXEMPT = {
    "applies to new instances": """
        lambdafs_driver_hopsfs_private_ips lambdafs_driver_lambdafs_private_ips lambdafs_ndb_datanode_amis
        lambdafs_ndb_datanode_private_ips lambdafs_ndb_mgmd_private_ips lambdafs_ndb_sql_private_ips
        lambdafs_zookeeper_private_ips""",
    "is in no file that a role renders": """
        awx_settings lambdafs_operator_keys ndb_sql_further_databases""",
    "names hosts, or what is installed on them": """
        driver_vm_clients driver_vm_drivers driver_vm_namenode_hosts driver_vm_ndb_mgmd_hosts driver_vm_ndb_sql_hosts
        driver_vm_preinstalled_benchmark_dirs driver_vm_preinstalled_homes driver_vm_zookeeper_hosts
        hopsfs_namenode_hosts hopsfs_namenode_ndb_sql_hosts ndb_common_datanode_hosts ndb_common_mgmd_hosts
        ndb_common_programs ndb_common_sql_hosts zookeeper_hosts""",
    "applies to one run": """
        aws_prices_instance_types aws_scaling_refresh benchmark_directories benchmark_environment benchmark_followers
        benchmark_java_options benchmark_labels benchmark_workload_extra benchmark_workload_percentages
        experiment_beside file_system_format_ignored_errors ndb_sql_schema_confirm_loss renew_now teardown_state_files
        zookeeper_leaving_hosts zookeeper_leaving_ids""",
}


def test_every_list_and_dictionary_has_a_value_or_a_reason():
    options = (option for role in read_role_options(ROOT / "roles").values() for option in role.items())
    settings = {name for name, spec in options if spec.get("type") in ("list", "dict")}
    remembered_or_rejected = {name for row in OMISSIONS for name in row.settings} - VALUES.keys()
    assert sorted([*VALUES, *" ".join(EXEMPT.values()).split()]) == sorted(settings - remembered_or_rejected)


@pytest.mark.parametrize(
    "name",  # only root can write the file with ZooKeeper's password
    [pytest.param(name, marks=pytest.mark.system if name.startswith("zookeeper") else ()) for name in VALUES],
)
def test_set_and_removed_equals_never_set(name, tmp_path, capsys):
    host, (deploy, value) = Host(tmp_path, capsys), VALUES[name]
    host.reinstall()
    deploy(host)
    never_set = host.files()
    for _first_set_on in ("a deployed host", "a new host"):
        deploy(host, **{name: value})
        assert host.files() != never_set
        deploy(host)
        assert host.files() == never_set
        host.reinstall()


@pytest.mark.parametrize(
    ("services", "certified", "kept"),
    [
        ([], ["10.0.0.1"], ["10.0.0.1"]),
        ([{"spec": {"type": "NodePort"}}], ["10.0.0.1"], ["10.0.0.1"]),
        (
            [{"spec": {"type": "LoadBalancer"}, "status": {"loadBalancer": {"ingress": [{"ip": "10.0.0.1"}]}}}],
            ["192.0.2.1", "10.0.0.1"],
            ["10.0.0.1"],
        ),
    ],
)
def test_the_certificate_keeps_the_address_of_the_api(services, certified, kept):
    known = {"__eks_openwhisk_cluster": {"services": services}, "__eks_openwhisk_certified": certified}
    assert [name for name in test_eks_openwhisk.role(**known).value("__eks_openwhisk_names") if name[0] == "1"] == kept
