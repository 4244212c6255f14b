"""The teardown of one host, on real files below a temporary root, with the units of the roles' templates."""

from __future__ import annotations

import hashlib
import os
import re
from functools import cache
from itertools import count
from pathlib import Path

import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown import servers, software, teardown
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown.host import Host
from ansible_collections.lambdafs.cluster.plugins.module_utils.own_teardown.remover import Remover
from ansible_collections.lambdafs.cluster.plugins.module_utils.software.tree import install_tree, is_unpacked
from ansible_collections.lambdafs.cluster.plugins.module_utils.vms.installed import (
    HEADER,
    is_users_file,
    read_installed,
    remember,
    remember_checksum,
)
from ansible_collections.lambdafs.cluster.plugins.module_utils.zookeeper.settings import super_digest
from ansible_collections.lambdafs.cluster.plugins.plugin_utils.given_settings import setting_defaults

from tests.repository import ROOT
from tests.unit.plugins.module_utils.own_teardown.sql_keys import generated_by_mysqld, key_pair
from tests.unit.roles.role_templates import content_of, on_server

MARK = "lambdafs 0123\n"
BLANK_DISK = {"device": "/dev/sdb", "mount": [], "has_data": False, "volume_missing": False}
NDB = "mysql-cluster-8.4.7"
HADOOP = "opt/hadoop-lambdafs-0123456789ab"
OF_THE_SYSTEM = (
    "etc/apt/keyrings/ etc/apt/preferences.d/ etc/apt/sources.list.d/ etc/systemd/system/multi-user.target.wants/ "
    "etc/profile.d/ etc/zookeeper/conf/zoo.cfg opt/matlab/bin proc/self/mounts run/ usr/local/lib/ var/lib/ var/log/"
)

OF_A_DATA_NODE = (
    "BACKUP/ ndb_1.pid ndb_1_out.log ndb_1_trace.log.2_t1 ndb_1_fs/undo_log_0.log ndb_1_fs/LCP/0/T12F0.ctl "
    "ndb_1_fs/LG/undo_log_0.log ndb_1_fs/TS/ts_1_data_file_0.dat "
    "ndb_1_fs/D1/DBDICT/T7/S0.TableList ndb_1_fs/D2/DBDIH/P0.sysfile ndb_1_fs/D8/DBLQH/S15.FragLog"
)
OF_AN_SQL_NODE = "auto.cnf ibdata1 #innodb_redo/#ib_redo9_tmp mysql/slow_log.CSV sys/sys_config.ibd hopsfs/ ndbinfo/"
OF_THE_OTHERS = (
    "data/zookeeper/version-2/snapshot.1a disk2/zookeeper/logs/version-2/log.1 "
    "etc/zookeeper/lambdafs/zoo.cfg.dynamic.100 "
    "etc/lambdafs-ndb/config.ini var/lib/lambdafs-ndb-mgmd/ndb_49_config.bin.1 var/lib/lambdafs/ndb-backup-3 "
    f"var/log/lambdafs/format-20260102T030405Z.log {HADOOP}/etc/hadoop/ndb-config.properties "
    f"{HADOOP}/logs/fairscheduler-statedump.log"
)
FOREIGN = (
    "notes.txt",
    "ndb_1_out.log.old",
    "snapshot.mine",
    "zoo.cfg.orig",
    "zoo.cfg.bak",
    "dump.sql",
    "mine/ibdata1",
    "server-key.pem",
)


@cache
def zookeeper_command() -> str:
    plan = on_server("zookeeper", zookeeper_conf_dir="@/etc/zookeeper/lambdafs").plan("zookeeper")
    return re.findall("^ExecStart=(.*)", content_of(plan, "zookeeper.service"), re.MULTILINE)[0]


class Machine:
    """Only systemd, dpkg and umount are fake."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.running: set[str] = set()
        self.enabled: set[str] = set()
        self.packages: list[str] = []
        self.commands: list[list[str]] = []
        defaults = {name: str(setting_defaults()[name] or "") for name in teardown.SETTINGS}
        self.settings = {name: f"{root}{text}" if text.startswith("/") else text for name, text in defaults.items()}
        self.create(*OF_THE_SYSTEM.split())

    def create(self, *names: str, text: str = "") -> None:
        for name in names:
            path = self.root / name
            (path if name.endswith("/") else path.parent).mkdir(parents=True, exist_ok=True)
            if not name.endswith("/"):
                path.write_text(text.replace("@", str(self.root)), encoding="utf-8")

    def mark(self, has_record: bool = True) -> None:
        self.create("etc/lambdafs/deployment", text=MARK)
        if has_record:
            self.create("etc/lambdafs/installed", text=HEADER)

    def install(self, *names: str, text: str = "") -> None:
        """As a role does, or as one of 0.7.0 did if the host has no record."""
        if (self.root / "etc/lambdafs/installed").exists():
            remember([self.root / name for name in names], root=self.root)
        self.create(*names, text=text)

    def unpack(self, home: str, *names: str) -> None:
        if not (self.root / "etc/lambdafs/installed").exists():
            self.create(*(f"{home}/{name}" for name in names))
            return
        self.create(*(f"../staging/{name}" for name in names))
        install_tree(self.root.parent / "staging", self.root / home, self.root)

    def unit(self, name: str, **values: str) -> None:
        """Its template, in which each expression that has one of the names gets that value."""
        (template,) = ROOT.glob(f"roles/*/templates/{name}.service.j2")

        def value(found: re.Match[str]) -> str:
            return next((text for key, text in values.items() if key in found[0]), "x")

        text = re.sub(r"\{\{.*?\}\}", value, template.read_text(encoding="utf-8"), flags=re.DOTALL)
        self.create(f"etc/systemd/system/{name}.service", text=text)
        self.running.add(f"{name}.service")
        self.enabled.add(f"{name}.service")

    def configure_zookeeper(self) -> None:
        self.install("data/zookeeper/myid", "disk2/zookeeper/logs/")
        self.install("etc/zookeeper/super-password", text="secret\n")
        config = (
            "dataDir=@/data/zookeeper\ndataLogDir=@/disk2/zookeeper/logs\n"
            f"DigestAuthenticationProvider.superDigest={super_digest('secret')}\n"
        )
        self.install("etc/zookeeper/lambdafs/zoo.cfg", text=config)

    def deploy(self, ndb_data: str = "data/ndb", sql_data: str = "var/lib/ndb-sql/data", has_record: bool = True):
        self.mark(has_record)
        self.install("etc/needrestart/conf.d/lambdafs.conf", "etc/lambdafs/openwhisk.crt", "etc/ndb-sql/init.sql")
        self.install("usr/local/lib/lambdafs/ndb_stop_node.py", "var/lib/lambdafs/ndb-data-nodes.json")
        self.install(f"{ndb_data}/", f"{sql_data}/", "etc/lambdafs-ndb/", "var/lib/lambdafs-ndb-mgmd/")
        self.install("etc/ndb-sql/my.cnf", text=f"[mysqld]\ndatadir = @/{sql_data}\n")
        self.unpack(HADOOP, "bin/hdfs")
        self.unpack(f"opt/{NDB}", "bin/ndbmtd")
        self.install("opt/hadoop-lambdafs")
        (self.root / "opt/hadoop-lambdafs").unlink()
        (self.root / "opt/hadoop-lambdafs").symlink_to(self.root / HADOOP)
        self.configure_zookeeper()
        # What the programs write
        self.create(*(f"{ndb_data}/{name}" for name in OF_A_DATA_NODE.split()))
        self.create(*(f"{sql_data}/{name}" for name in OF_AN_SQL_NODE.split()), *OF_THE_OTHERS.split())
        for name, text in generated_by_mysqld().items():
            self.create(f"{sql_data}/{name}", text=text)
        self.unit("zookeeper", command=zookeeper_command(), zookeeper_conf_dir="@/etc/zookeeper/lambdafs")
        self.unit("ndb-datanode", data_dir=f"@/{ndb_data}", ndbmtd=f"@/opt/{NDB}/bin/ndbmtd")
        self.unit("ndb-mgmd", data_dir="@/var/lib/lambdafs-ndb-mgmd", config="@/etc/lambdafs-ndb/config.ini")
        self.unit("ndb-sql", my_cnf="@/etc/ndb-sql/my.cnf")
        self.unit("ndb-mgmd-shutdown", wait_script="@/usr/local/lib/lambdafs/ndb_await_data_nodes.py")
        for name in ("zookeeper-exporter", "hopsfs-namenode", "lambdafs-firewall", "lambdafs-firewall-check"):
            self.unit(name)

    def tear_down(self, check_mode: bool = False, **options) -> dict:
        usual = {"mark": MARK, "state": "absent", "hadoop_home": "", "checksums": [], "settings": self.settings}
        return teardown.tear_down(Host(self._run, self.root), usual | options, check_mode)

    def paths(self) -> set[str]:
        return {str(path.relative_to(self.root)) for path in self.root.rglob("*")}

    def _run(self, command) -> str:
        self.commands.append(list(command))
        if command[0] == "dpkg-query":
            return "".join(f"installed {name}\n" for name in self.packages)
        if command[1] == "show":
            active = "active" if command[-1] in self.running else "inactive"
            return f"ActiveState={active}\nUnitFileState={'enabled' if command[-1] in self.enabled else ''}\n"
        {"stop": self.running, "disable": self.enabled}.get(command[1], set()).difference_update(command)
        return ""


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path / "root")


def stays(result: dict, *words: str) -> bool:
    return any(all(word in phrase for word in words) for phrase in result["remaining"])


def test_the_host_ends_as_it_began_and_check_mode_predicts_that(machine):
    before = machine.paths()
    machine.deploy()
    deployed = machine.paths()
    predicted = machine.tear_down(check_mode=True)
    assert (machine.paths(), len(machine.running)) == (deployed, len(servers.SIGNATURES))
    assert machine.tear_down() == predicted
    assert (machine.paths(), machine.running, machine.enabled, predicted["remaining"]) == (before, set(), set(), [])
    assert not machine.tear_down()["changed"]


def test_data_behind_a_link_to_an_unmounted_disk_is_named(machine):
    machine.create("disk/ndb/", "data/")
    (machine.root / "data/ndb").symlink_to(machine.root / "disk/ndb")
    machine.deploy()
    (machine.root / "disk").rename(machine.root / "unmounted")
    assert stays(machine.tear_down(check_mode=True), "data/ndb", "disk/ndb")


def test_stopping_deletes_nothing(machine):
    machine.deploy()
    deployed = machine.paths()
    assert machine.tear_down(state="stopped")["changed"]
    assert (machine.paths(), machine.running, machine.enabled) == (deployed, set(), set())
    assert not machine.tear_down(state="stopped")["changed"]


@pytest.mark.parametrize("owner", ["", "lambdafs 4567\n"])
def test_a_host_without_our_mark_is_not_touched(machine, owner):
    machine.deploy()
    machine.create("etc/lambdafs/deployment", text=owner)
    deployed = machine.paths()
    assert not machine.tear_down()["is_ours"]
    assert (machine.paths(), machine.commands) == (deployed, [])


@pytest.mark.parametrize("has_record", [True, False])
def test_a_run_finishes_one_that_was_interrupted_after_any_deletion(machine, monkeypatch, has_record):
    undisturbed = Machine(machine.root.parent / "other/root")
    undisturbed.deploy(has_record=has_record)
    undisturbed.tear_down()
    machine.deploy(has_record=has_record)
    mark, delete = machine.root / "etc/lambdafs/deployment", Remover.delete

    def delete_one(remover, path):
        existed = os.path.lexists(path)
        delete(remover, path)
        if existed and not os.path.lexists(path) and mark.exists():
            raise KeyboardInterrupt

    monkeypatch.setattr(Remover, "delete", delete_one)
    for runs in count():  # noqa: B007
        try:
            machine.tear_down()
            break
        except KeyboardInterrupt:
            continue
    files = [{path for path in one.paths() if (one.root / path).is_file()} for one in (machine, undisturbed)]
    assert files[0] == files[1]
    assert runs > 20


def test_a_half_installed_host_is_cleaned(machine):
    before = machine.paths()
    machine.mark()
    machine.install("opt/.lambdafs-x.tar", "data/ndb/")
    machine.configure_zookeeper()
    machine.tear_down()
    assert machine.paths() == before


@pytest.mark.parametrize("has_record", [True, False])
def test_a_file_of_the_user_in_any_directory_stays_and_ours_go(machine, has_record):
    before = machine.paths()
    machine.deploy(has_record=has_record)
    directories = [path for path in machine.paths() if (machine.root / path).resolve() == machine.root / path]
    theirs = {f"{path}/{name}" for path in directories if (machine.root / path).is_dir() for name in FOREIGN}
    theirs |= {"var/lib/lambdafs/backups/a/manifest.json", "data/ndb/BACKUP/BACKUP-1/BACKUP-1.1.ctl"}
    theirs |= {"opt/mysql-cluster-9.7.4/bin/ndbmtd", "opt/hadoop-hopsfs-0123456789ab/etc/hadoop/hdfs-site.xml"}
    machine.create(*theirs)
    result = machine.tear_down()
    archives = set() if has_record else {f"{HADOOP}/bin/hdfs", f"opt/{NDB}/bin/ndbmtd"}
    assert {path for path in machine.paths() - before if (machine.root / path).is_file()} == theirs | archives
    assert stays(result, "/var/lib/lambdafs/backups") and stays(result, "/var/lib/ndb-sql/", "dump.sql")


def test_a_host_of_0_7_0_keeps_only_its_archives_and_empty_directories(machine):
    before = machine.paths()
    machine.deploy(has_record=False)
    result = machine.tear_down()
    left = {path for path in machine.paths() - before if not path.startswith((HADOOP, f"opt/{NDB}"))}
    assert [path for path in left if "lambdafs" in path or "sql" in path or (machine.root / path).is_file()] == []
    assert stays(result, HADOOP) and stays(result, NDB) and f"{HADOOP}/etc" not in machine.paths()


def test_an_archive_fills_a_directory_that_a_teardown_has_left_and_replaces_nothing(machine):
    machine.create(f"{HADOOP}/bin/mine", f"{HADOOP}/README", text="mine")
    before = machine.paths()
    machine.mark()
    machine.unpack(HADOOP, "bin/hdfs", "README", "lib/a.jar")
    assert machine.paths() >= {f"{HADOOP}/bin/hdfs", f"{HADOOP}/lib/a.jar"}
    machine.tear_down()
    assert (machine.paths(), (machine.root / HADOOP / "README").read_text()) == (before, "mine")


def test_a_damaged_line_of_the_record_proves_nothing_and_spoils_no_other(machine):
    machine.mark()
    machine.create("etc/lambdafs/installed", text=HEADER + '"relative"\n7\n{}\n"@/opt/matl')
    machine.install("opt/a\nb λ")
    assert read_installed(machine.root).paths == {machine.root / "opt/a\nb λ"}


def test_a_host_without_a_mark_gets_no_record(machine):
    before = machine.paths()
    remember([machine.root / "opt/a"], root=machine.root)
    assert machine.paths() == before


def test_directories_come_from_the_units_and_not_from_the_settings(machine):
    machine.create("scratch/")
    before = machine.paths()
    machine.deploy(ndb_data="scratch/ndb", sql_data="scratch/a/sql")
    theirs = {"data/ndb/ndb_1_out.log", "var/lib/ndb-sql/data/ibdata1"}
    machine.create(*theirs)
    machine.tear_down()
    assert {path for path in machine.paths() - before if (machine.root / path).is_file()} == theirs
    assert list((machine.root / "scratch").iterdir()) == []


@pytest.mark.parametrize("kind", ["older", "mounted", "link"])
def test_a_data_directory_of_the_owner_is_emptied(machine, kind):
    if kind == "mounted":
        machine.create("proc/self/mounts", text="/dev/sdb @/data/ndb ext4 rw 0 0\n")
    elif kind == "link":
        machine.create("big/", "data/")
        (machine.root / "data/ndb").symlink_to("../big")
    else:
        machine.create("data/ndb/")
    machine.deploy()
    (machine.root / "data/ndb").chmod(0o750)
    assert stays(machine.tear_down(), "/big" if kind == "link" else "/data/ndb")
    assert (machine.root / "data/ndb").stat().st_mode & 0o777 == 0o755
    assert list((machine.root / "data/ndb").iterdir()) == []


def test_the_data_of_another_sql_server_stays(machine):
    machine.create("var/lib/mysql/ibdata1")
    machine.deploy(sql_data="var/lib/mysql")
    assert stays(machine.tear_down(), "/var/lib/mysql")
    assert "var/lib/mysql/ibdata1" in machine.paths()


def test_no_table_is_listed_as_staying_without_its_dictionary(machine):
    machine.deploy()
    tables = ("lab/runs.ibd", "lab/log#p#p0.ibd", "lab/old.MYD", "lab/old_412.sdi", "my@002ddb/t.CSV", "shared.ibd")
    machine.create(*(f"var/lib/ndb-sql/data/{name}" for name in (*tables, "lab/dump.sql", "lab.saved/runs.ibd")))
    planned = machine.tear_down(check_mode=True)
    assert [name for name in tables if stays(planned, name)] == []
    machine.tear_down()
    data = machine.root / "var/lib/ndb-sql/data"
    assert {str(path.relative_to(data)) for path in data.rglob("*/*")} == {"lab/dump.sql", "lab.saved/runs.ibd"}


@pytest.mark.system
def test_a_table_of_another_user_stays(machine):
    machine.deploy()
    machine.create("var/lib/ndb-sql/data/mysql/copy.ibd")
    os.chown(machine.root / "var/lib/ndb-sql/data/mysql/copy.ibd", 1234, 1234)
    assert stays(machine.tear_down(), "copy.ibd")


def test_no_deletion_follows_a_link(machine):
    machine.create("theirs/hdfs", "theirs/T12F0.ctl")
    machine.deploy()
    for path in (machine.root / HADOOP / "bin", machine.root / "data/ndb/ndb_1_fs/LCP/0"):
        path.rename(machine.root.parent / path.name)
        path.symlink_to(machine.root / "theirs")
    machine.tear_down()
    assert machine.paths() >= {"theirs/hdfs", "theirs/T12F0.ctl"}


@pytest.mark.parametrize("has_record", [True, False])
@pytest.mark.parametrize("name", ["var/lib/lambdafs", "var/log/lambdafs", "var/lib/ndb-sql", "etc/lambdafs"])
def test_the_users_link_to_another_disk_stays_and_what_is_ours_there_goes(machine, name, has_record):
    machine.create("big/")
    (machine.root / name).symlink_to(machine.root / "big")
    machine.deploy(has_record=has_record)
    machine.tear_down()
    assert (machine.root / name).is_symlink()
    assert list((machine.root / "big").glob("*")) == []


@pytest.mark.parametrize("name", ["data/ndb", "var/lib/ndb-sql/data", HADOOP, "etc/needrestart", "usr/local"])
def test_what_the_user_has_moved_keeps_its_link_and_is_named(machine, name):
    machine.deploy()
    (machine.root / name).rename(machine.root / "big")
    (machine.root / name).symlink_to(machine.root / "big")
    assert stays(machine.tear_down(), name)
    assert (machine.root / name).is_symlink()
    assert list(machine.root.rglob("ndb-config.properties")) == []


@pytest.mark.parametrize(
    "name", [f"{HADOOP}/bin/hdfs", "usr/local/bin/helm", "usr/local/bin/kubectl", "etc/systemd/system/mysql.service"]
)
def test_what_the_user_has_put_in_place_of_ours_stays_and_is_named(machine, name):
    machine.create("usr/local/bin/")
    machine.deploy()
    links = {"usr/local/bin/helm": "/opt/helm-lambdafs/helm", "etc/systemd/system/mysql.service": "/dev/null"}
    remember([machine.root / link for link in links], root=machine.root)
    for link, target in links.items():
        (machine.root / link).symlink_to(target)
    machine.install("usr/local/bin/kubectl", text="ours")
    machine.settings["driver_vm_kubectl_checksum"] = f"sha256:{hashlib.sha256(b'ours').hexdigest()}"
    (machine.root / name).unlink()
    machine.create(name, text="my own build")
    assert stays(machine.tear_down(), name)
    assert machine.paths() & {name, "usr/local/bin/kubectl", *links} == {name}


def test_the_files_of_an_archive_that_the_deployment_rewrites_go(machine):
    before = machine.paths()
    machine.mark()
    machine.unpack(HADOOP, "etc/hadoop/hadoop-env.sh")
    machine.unpack("opt/benchmark", "config.yaml")
    machine.create(f"{HADOOP}/etc/hadoop/hadoop-env.sh", "opt/benchmark/config.yaml", text="configured")
    assert (machine.tear_down()["remaining"], machine.paths()) == ([], before)


def test_the_users_unit_in_place_of_ours_stays(machine):
    unit = "etc/systemd/system/zookeeper.service"
    machine.mark()
    machine.install(unit)
    machine.create(unit, text="[Service]\nExecStart=/usr/bin/zkServer.sh\n")
    assert stays(machine.tear_down(), "zookeeper.service")
    assert unit in machine.paths()


@pytest.mark.parametrize("has_record", [True, False])
def test_a_dump_in_a_database_and_a_copy_of_ours_stay(machine, has_record):
    machine.deploy(has_record=has_record)
    theirs = {f"var/lib/ndb-sql/data/{name}" for name in ("results/runs.sql", "sys.bak/sys_config.ibd")}
    machine.create(*theirs)
    assert stays(machine.tear_down(), *theirs)
    assert machine.paths() >= theirs


def test_the_password_goes_from_a_hadoop_that_an_earlier_teardown_has_left(machine):
    machine.create(f"{HADOOP}/bin/hdfs", f"{HADOOP}/etc/hadoop/log4j.properties")
    before = machine.paths()
    machine.deploy()
    machine.create("etc/profile.d/lambdafs.sh", text="export HADOOP_HOME=@/opt/hadoop-lambdafs\n")
    machine.tear_down()
    assert machine.paths() - before == {"etc/profile.d/lambdafs.sh"}


def test_the_password_in_a_hadoop_that_0_7_0_has_replaced_is_named(machine):
    machine.deploy(has_record=False)
    machine.create("opt/hadoop-lambdafs-ba9876543210/etc/hadoop/ndb-config.properties")
    assert stays(machine.tear_down(), "hadoop-lambdafs-ba9876543210", "password")


def test_check_mode_predicts_that_the_mount_point_of_our_volume_goes(machine, monkeypatch):
    line = "LABEL=ndb-data @/data/ndb ext4 defaults,noatime,nofail 0 0\n"
    machine.create("etc/fstab", text=f"# theirs\r\n{line}")
    machine.create("proc/self/mounts", text=line)
    machine.deploy()
    machine.create("data/ndb/lost+found/")
    predicted, run = machine.tear_down(check_mode=True), machine._run

    def unmounting(command):
        if command[0] == "umount":
            (machine.root / "data/ndb/lost+found").rmdir()
        return run(command)

    monkeypatch.setattr(machine, "_run", unmounting)
    assert (machine.tear_down(), (machine.root / "etc/fstab").read_bytes()) == (predicted, b"# theirs\r\n")


def test_a_foreign_zookeeper_stays(machine):
    machine.mark()
    machine.create("etc/systemd/system/zookeeper.service", text="[Service]\nExecStart=/usr/bin/zkServer.sh\n")
    machine.create("etc/zookeeper/lambdafs/zoo.cfg", "data/zookeeper/myid", text="dataDir=@/data/zookeeper\n")
    machine.running.add("zookeeper.service")
    theirs = {path for path in machine.paths() if "zookeeper" in path}
    assert stays(machine.tear_down(), "zookeeper.service")
    assert machine.paths() >= theirs
    assert machine.running == {"zookeeper.service"}


@pytest.mark.parametrize("is_empty", [True, False])
def test_our_volume_is_unmounted_only_if_it_is_empty(machine, is_empty):
    theirs = "/dev/sda1 / ext4 defaults 0 1\n"
    ours = f"LABEL=ndb-data {machine.root}/data/ndb xfs defaults,noatime,nofail 0 0\n"
    machine.create("etc/fstab", text=theirs + ours)
    machine.create("proc/self/mounts", text="/dev/sdb @/data/ndb xfs rw 0 0\n")
    machine.deploy()
    machine.create(*([] if is_empty else ["data/ndb/thesis"]))
    assert stays(machine.tear_down(), "ndb-data" if is_empty else "fstab")
    assert (machine.root / "etc/fstab").read_text(encoding="utf-8") == (theirs if is_empty else theirs + ours)
    assert any(command[0] == "umount" for command in machine.commands) == is_empty


@pytest.mark.parametrize("has_record", [True, False])
@pytest.mark.parametrize("packages", [[], ["mysql-cluster-community-server"]])
def test_the_mask_of_mysql_stays_as_long_as_our_package_needs_it(machine, packages, has_record):
    machine.packages = packages
    before, mask = machine.paths(), "etc/systemd/system/mysql.service"
    machine.mark(has_record)
    machine.install("etc/apt/sources.list.d/mysql.sources", "etc/apt/keyrings/mysql.asc", mask)
    machine.install("etc/apt/preferences.d/lambdafs-ndb")
    (machine.root / mask).unlink()
    (machine.root / mask).symlink_to("/dev/null")
    machine.tear_down()
    assert machine.paths() - before == ({mask} if packages else set())


def test_the_owners_repository_and_apparmor_rules_stay(machine):
    machine.create("etc/apt/sources.list.d/mysql.sources", text="Signed-By: /etc/apt/keyrings/mysql.asc\n")
    block = f"# BEGIN {teardown.APPARMOR_MARKER}\n/data/ r,\n# END {teardown.APPARMOR_MARKER}\n"
    machine.create("etc/apparmor.d/local/usr.sbin.mysqld", text=f"/theirs/ r,\n{block}")
    machine.create("etc/apt/keyrings/mysql.asc")
    before = machine.paths()
    machine.mark()
    machine.tear_down()
    assert machine.paths() == before
    assert (machine.root / "etc/apparmor.d/local/usr.sbin.mysqld").read_text(encoding="utf-8") == "/theirs/ r,\n"


@pytest.mark.parametrize("is_ours", [True, False])
def test_only_our_node_exporter_is_stopped(machine, is_ours):
    link = machine.root / software.NODE_EXPORTER_LINK[1:]
    machine.running.add(link.name)
    machine.mark()
    steps = [lambda: remember([link], root=machine.root), lambda: link.symlink_to("x")]
    for step in steps if is_ours else reversed(steps):
        step()
    result = machine.tear_down()
    assert (link.name in machine.running) == stays(result, link.name) == (not is_ours)


def test_the_password_of_0_7_0_is_found_where_the_profile_said(machine):
    machine.deploy(has_record=False)
    machine.settings["driver_vm_archive_dir"] = "/nonexistent"
    machine.create("etc/profile.d/lambdafs.sh", text="export HADOOP_HOME=@/opt/hadoop-lambdafs\n")
    home = machine.tear_down(check_mode=True)["hadoop_home"]
    (machine.root / "etc/profile.d/lambdafs.sh").unlink()
    machine.tear_down(hadoop_home=home)
    assert machine.paths().isdisjoint({"opt/hadoop-lambdafs", f"{HADOOP}/etc/hadoop/ndb-config.properties"})


@pytest.mark.parametrize(
    ("file", "texts"),
    [
        ("ndb_sql/tasks/apparmor.yml", [teardown.APPARMOR_MARKER]),
        ("deployment_metrics/templates/sql-exporter.yml.j2", [software.SQL_EXPORTER_QUERY]),
        ("deployment_metrics/tasks/main.yml", [software.SQL_EXPORTER_QUERY, software.NODE_EXPORTER_LINK]),
    ],
)
def test_the_roles_write_what_the_teardown_recognizes(file, texts):
    written = (ROOT / "roles" / file).read_text(encoding="utf-8")
    assert [text for text in texts if text not in written] == []


def test_the_plans_write_what_the_teardown_recognizes():
    volume = on_server("ndb_datanode").plan("ndb_datanode", {"data_node": BLANK_DISK})["volume"]
    assert (volume["label"], volume["opts"]) == (teardown.VOLUME_LABEL, teardown.VOLUME_OPTIONS)


def test_every_unit_of_a_role_is_known():
    """driver_vm removes its own."""
    templates = (path for path in ROOT.glob("roles/*/templates/*.service.j2") if "driver_vm" not in path.parts)
    assert {path.stem for path in templates} == servers.SIGNATURES.keys()


def test_the_staging_directory_of_an_interrupted_installation_is_named_unless_it_is_empty(machine):
    machine.mark()
    machine.install("opt/.lambdafs-a.new/", "opt/.lambdafs-b.new/")
    machine.create("opt/.lambdafs-a.new/notes.txt")
    assert stays(machine.tear_down(), ".lambdafs-a.new/notes.txt")
    assert [path.name for path in machine.root.glob("opt/.*")] == [".lambdafs-a.new"]


def test_a_file_beside_those_of_an_interrupted_benchmark_stays(machine):
    machine.mark()
    machine.create("var/tmp/lambdafs-benchmark/leader.log", "var/tmp/lambdafs-benchmark/leader.log.1")
    assert stays(machine.tear_down(), "leader.log.1")
    assert [path.name for path in machine.root.glob("var/tmp/*/*")] == ["leader.log.1"]


@pytest.mark.parametrize("others", [[], ["notes.txt"]])
def test_the_variants_of_an_interrupted_experiment_are_deleted_and_other_files_stay(machine, others):
    mark, checksum = "created-by-lambdafs.cluster", "0f" * 32
    machine.mark()
    machine.create(*(f"var/tmp/lambdafs-variants/{name}" for name in (mark, f"{checksum}/bin/hdfs", *others)))
    machine.tear_down()
    left = {path.name for path in machine.root.glob("var/tmp/**/*")}
    assert left == ({"lambdafs-variants", mark, *others} if others else set())


@pytest.mark.parametrize("names", [["server-key.pem"], ["server-key.pem", "server-cert.pem"], ["private_key.pem"]])
def test_the_users_key_in_place_of_a_generated_one_stays(machine, names):
    machine.deploy()
    for name, text in zip(names, key_pair("db.example.org"), strict=False):
        machine.create(f"var/lib/ndb-sql/data/{name}", text=text)
    assert stays(machine.tear_down(), *names)
    assert {path.name for path in machine.root.glob("var/lib/ndb-sql/data/*")} == set(names)


@pytest.mark.parametrize("proof", ["the host's record", "the deployment's software"])
@pytest.mark.parametrize("text", ["ours", "my own build"])
def test_the_basic_test_goes_only_if_it_is_the_installed_one(machine, proof, text):
    jar, checksum = "usr/local/lib/lambdafs/BasicTest.jar", f"sha256:{hashlib.sha256(b'ours').hexdigest()}"
    machine.mark()
    machine.install(jar, text=text)
    if is_recorded := proof == "the host's record":
        remember_checksum(machine.root / jar, checksum, machine.root)
    result = machine.tear_down(checksums=[] if is_recorded else [checksum])
    assert (jar in machine.paths()) == (text != "ours")
    assert stays(result, jar) == (text != "ours")


def test_a_basic_test_that_a_teardown_has_kept_is_the_users_in_the_next_deployment(machine):
    jar = "usr/local/lib/lambdafs/BasicTest.jar"
    machine.mark()
    assert not is_users_file(machine.root / jar, machine.root)
    machine.install(jar, text="my own build")
    assert not is_users_file(machine.root / jar, machine.root)
    machine.tear_down()
    machine.mark()
    assert is_users_file(machine.root / jar, machine.root)


@pytest.mark.parametrize("release", ["0.8.0", "current"])
def test_an_archive_no_longer_counts_as_installed_once_its_deletion_has_begun(machine, monkeypatch, release):
    machine.deploy()
    record, homes = machine.root / "etc/lambdafs/installed", [machine.root / HADOOP, machine.root / "opt" / NDB]
    if release == "0.8.0":
        record.write_text(re.sub(r'\n\{"unpacked".*', "", record.read_text(encoding="ascii")), encoding="ascii")
    assert [is_unpacked(home, machine.root) for home in homes] == [True, True]

    def interrupted(_remover, _path):
        raise KeyboardInterrupt

    monkeypatch.setattr(Remover, "delete", interrupted)
    with pytest.raises(KeyboardInterrupt):
        machine.tear_down()
    assert [is_unpacked(home, machine.root) for home in homes] == [False, False]
