"""Runs playbooks in any order under writers, and checks after each what must always hold."""

from __future__ import annotations

import random
import shlex
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass

from lab.machines import podman
from tests.e2e.aws.scaling import NAMENODE_PORT, NAMENODES, answers, running
from tests.e2e.harness.advice import advice
from tests.e2e.harness.faults import container
from tests.e2e.harness.result import Result
from tests.e2e.harness.site import CLUSTER, Site
from tests.e2e.services.backups import DATA_NODES, stored
from tests.e2e.services.database import MANAGER, password_file, sql
from tests.e2e.services.drivers import HOPSFS_DRIVER, formats, on_driver
from tests.e2e.services.writers import ENSEMBLE, Writers

SETTINGS = (
    "lambdafs_size=trial",
    "lambdafs_eks=false",
    "lambdafs_driver_lambdafs_count=0",
    "lambdafs_namenode_deployments=2",
)
"""ZooKeeper, NDB and HopsFS."""
VERIFY = "ansible-playbook playbooks/verify.yml"
_UNITS = dict.fromkeys(ENSEMBLE, "zookeeper") | dict.fromkeys(DATA_NODES, "ndb-datanode") | {MANAGER: "ndb-sql"}
_TIERS = {"zookeeper": "ZooKeeperVM", "ndb_mgmd": "NDB_MGM_VM", "ndb_datanode": "NDB_DataNodeVM"}
_KINDS = ("site", "scale", "backup", "drill", "restore", "resize", "restart", "renew", "stop", "start")
_KILLED_SHARE = 0.5
_MOST_ADVICE = 5
_WRITE_INTERVAL = 0.2


@dataclass(frozen=True)
class Step:
    """A command, about how many tasks it has, and the assertion that its job was done."""

    command: str
    tasks: int
    check: Callable[[], None]


class Sequence:
    """A deployment, and what its user knows about it."""

    def __init__(self, site: Site, chance: random.Random) -> None:
        self.site, self.chance = site, chance
        self.writers = Writers(site, site.state_root, interval=_WRITE_INTERVAL)
        self.is_restoring = False
        """From the start of a confirmed restore until verify passes. Like NameNodes, no client writes rows then."""
        self.backups: dict[str, tuple[int, int]] = {}
        """How many rows were acknowledged before and after the run that wrote each backup."""
        self.before_restart: set[str] = set()
        """The servers' processes before a restart, which the next one resumes if it was interrupted."""
        on_driver(site, "hdfs dfs -mkdir /kept", HOPSFS_DRIVER)
        self.verify()
        self.run("backup")

    def run_at_random(self, steps: int) -> None:
        """Run every kind of step in random order, kill some, and repeat; no kind follows itself."""
        kinds: list[str] = []
        while len(kinds) < steps:
            order = self.chance.sample(_KINDS, len(_KINDS))
            kinds += order[::-1] if kinds[-1:] == order[:1] else order
        for number, kind in enumerate(kinds[:steps], 1):
            print(f"Step {number}: {kind}", flush=True)
            if self.chance.random() < _KILLED_SHARE:
                self.kill(kind)
            else:
                self.run(kind)
        self.verify()

    def run(self, kind: str) -> None:
        """Run a playbook to its end, and follow its advice until the deployment is verified or stopped."""
        step = getattr(self, f"_{kind}")()
        result = self._play(step.command)
        if result.code == 0:
            step.check()
        else:
            self._follow(result, step.command)
        if result.code != 0 or kind != "stop":
            self.verify()

    def kill(self, kind: str) -> None:
        """Run a playbook, and kill it at a random task."""
        step = getattr(self, f"_{kind}")()
        number, delay = self.chance.randrange(1, step.tasks), self.chance.uniform(0, 2)
        print(f"{step.command}: killed at task {number}", flush=True)
        playbook, *arguments = shlex.split(step.command)[1:]
        with self._writing(step.command):
            self.site.play_until_task(playbook, number, delay, *arguments)

    def verify(self) -> None:
        """Follow advice until verify.yml passes; no acknowledged write is lost then, except by a restore."""
        for _attempt in range(_MOST_ADVICE):
            result = self._play(VERIFY)
            if result.code == 0:
                break
            self._follow(result, VERIFY)
        result.succeeded()
        if self.is_restoring:
            self.writers.rows.keep_first(self.backups[stored(self.site)[-1].name][0])
            self.is_restoring = False
        with self._writing(""):
            for writer in (self.writers.rows, self.writers.znodes):
                writer.await_more(5)
        assert self.writers.lost() == [0, 0]
        assert formats(self.site, HOPSFS_DRIVER) == 1
        assert "/kept" in on_driver(self.site, "hdfs dfs -ls /", HOPSFS_DRIVER)

    def _follow(self, result: Result, command: str) -> None:
        for _attempt in range(_MOST_ADVICE):
            command = advice(result, command)
            result = self._play(command)
            if result.code == 0:
                return
        result.succeeded()

    def _play(self, command: str) -> Result:
        with self._writing(command):
            result = self.site.shell(command)
        print(f"{command}: exit code {result.code} {result.errors[:500]}", flush=True)
        return result

    @contextmanager
    def _writing(self, command: str) -> Iterator[None]:
        self.is_restoring |= "confirm_restore" in command
        before = self.writers.rows.count()
        with ExitStack() as stack:
            stack.enter_context(self.writers.znodes)
            if not self.is_restoring:
                stack.enter_context(self.writers.rows)
            yield
        for backup in stored(self.site):
            self.backups.setdefault(backup.name, (before, self.writers.rows.count()))

    def _running_names(self) -> set[str]:
        return {tag["Value"] for one in running(self.site) for tag in one["Tags"] if tag["Key"] == "Name"}

    def _all_run(self) -> None:
        assert self._running_names() >= {*_UNITS, HOPSFS_DRIVER}

    def _site(self) -> Step:
        return Step("ansible-playbook site.yml", 360, self._all_run)

    def _start(self) -> Step:
        return Step("ansible-playbook playbooks/start.yml", 360, self._all_run)

    def _stop(self) -> Step:
        def check() -> None:
            assert running(self.site) == []

        return Step("ansible-playbook playbooks/stop.yml", 44, check)

    def _scale(self) -> Step:
        count = 1 if len(running(self.site, Component=NAMENODES)) > 1 else 2

        def check() -> None:
            found = running(self.site, Component=NAMENODES)
            assert [answers(one["PrivateIpAddress"], NAMENODE_PORT) for one in found] == [True] * count

        return Step(f"ansible-playbook playbooks/scale.yml -e lambdafs_hopsfs_namenode_count={count}", 150, check)

    def _backup(self) -> Step:
        before = set(stored(self.site))

        def check() -> None:
            assert len(set(stored(self.site)) - before) == 1

        return Step("ansible-playbook playbooks/backup.yml", 73, check)

    def _drill(self) -> Step:
        def check() -> None:
            assert sql(self.site, "SHOW DATABASES LIKE 'drill%'") == []

        return Step(f"ansible-playbook playbooks/restore.yml --tags drill {self._last_backup()}", 87, check)

    def _restore(self) -> Step:
        def check() -> None:
            later = self.writers.rows.count() - self.backups[stored(self.site)[-1].name][1]
            assert self.writers.rows.lost() >= later

        options = f"-e confirm_restore={CLUSTER} {self._last_backup()}"
        return Step(f"ansible-playbook playbooks/restore.yml {options}", 160, check)

    def _last_backup(self) -> str:
        """The option that selects the last regular backup, which a safety backup may follow."""
        return f"-e backup_name={stored(self.site)[-1].name}"

    def _resize(self) -> Step:
        tier, component = self.chance.choice(sorted(_TIERS.items()))

        def types() -> set[str]:
            return {one["InstanceType"] for one in running(self.site, Component=component)}

        wanted = self.chance.choice(sorted({"r5.large", "r5.xlarge", "r5.2xlarge"} - types()))

        def check() -> None:
            assert types() == {wanted}

        setting = f"lambdafs_{tier}_instance_type={wanted}"
        return Step(f"ansible-playbook site.yml -e {setting} -e confirm_resize={CLUSTER}", 200, check)

    def _restart(self) -> Step:
        def processes() -> set[str]:
            """Read without SSH, which a VM may not accept yet after a killed run."""
            command = ("systemctl", "show", "-p", "InvocationID")
            found = _UNITS.keys() & self._running_names()
            return {podman.podman("exec", container(self.site, vm), *command, _UNITS[vm]) for vm in found}

        self.before_restart = self.before_restart or processes()

        def check() -> None:
            assert (len(processes()), processes() & self.before_restart) == (len(_UNITS), set())
            self.before_restart = set()

        return Step("ansible-playbook playbooks/rolling_restart.yml", 100, check)

    def _renew(self) -> Step:
        before = password_file(self.site).read_bytes()

        def check() -> None:
            assert password_file(self.site).read_bytes() != before

        return Step("ansible-playbook playbooks/renew.yml -e renew_now=ndb_password", 150, check)
