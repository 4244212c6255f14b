# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Loads and removes the firewall of one of the user's own machines. Runs there, as root."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..vms.files import ensure
from ..vms.installed import OWNER_FILE, is_same_deployment, remember
from ..vms.state import is_settled, parse_properties, read_text
from .firewall_host import CHECK_FILE, UNIT_FILE, FirewallHost
from .firewall_table import SETS, TABLE, TABLE_FILE, Table, is_loaded, is_ours
from .units import CHECK_UNIT, FIREWALL_UNIT

if TYPE_CHECKING:
    from ansible.module_utils.basic import AnsibleModule


class Firewall:
    """Each state of the module _own_host_firewall is a method that returns the module's result."""

    def __init__(self, module: AnsibleModule) -> None:
        self._module = module
        self._options = module.params | module.params["table"]
        self._host = FirewallHost(module.params["host"])
        self._nft = module.get_bin_path("nft")
        options = {"tcp_ports": "tcp", "udp_ports": "udp", "pod_ports": "pods"}
        ports = {name: [*map(str, self._options[option])] for name, option in options.items()}
        self._given = Table(self._options["members"] | ports)

    def present(self) -> dict[str, Any]:
        """Write the table and the units, load the table, and make the servers depend on it."""
        wanted = self._host.wanted(self._given, self._options["shared"], self._options["kept"])
        listing, unit = self._listing(), self._unit()
        if foreign := self._host.foreign_parts(listing):
            self._module.fail_json(
                msg=f"Found {' and '.join(foreign)}, which the deployment did not write; expected these names to be "
                "free: rename yours, or set lambdafs_firewall to false"
            )
        is_current = is_settled(unit) and is_loaded(wanted.text, listing)
        if not is_current:
            self._check(wanted)
        files = {TABLE_FILE: wanted.text, UNIT_FILE: self._options["unit"], CHECK_FILE: self._options["check_unit"]}
        diff = [one for path, content in files.items() for one in self._write(path, content)]
        servers = set(self._options["servers"])
        changed = bool(diff) or not is_current or self._host.checked_servers() != servers
        if changed and not self._module.check_mode:
            self._host.remove_checks(self._host.checked_servers() - servers)
            self._systemctl("enable", FIREWALL_UNIT, *([CHECK_UNIT] if servers else []))  # also reloads systemd's units
            self._restart()
        return {
            "changed": changed,
            "diff": diff,
            "needs_package": self._nft is None,
            "problems": [*self._host.stranger_problems(wanted)],
            "drift": [*self._host.drift(self._given, is_settled(unit) and is_loaded(self._host.text, listing))],
            "refusals": [*self._host.refusal_warnings(wanted, listing)],
        }

    def absent(self) -> dict[str, Any]:
        """Remove the units, the table and its file, and stop no server. What the deployment did not write stays."""
        listing = self._listing()
        foreign = self._host.foreign_parts(listing)
        names = (CHECK_FILE, UNIT_FILE, TABLE_FILE)
        files = [Path(name) for name in names if name not in foreign and Path(name).exists()]
        diff = [{"before_header": str(path), "before": read_text(path), "after": ""} for path in files]
        changed = bool(files) or is_ours(listing)
        if changed and not self._module.check_mode:
            if Path(CHECK_FILE) in files:
                self._systemctl("disable", CHECK_UNIT)  # a stop would propagate to the servers
            if Path(UNIT_FILE) in files:
                self._systemctl("disable", "--now", FIREWALL_UNIT)
            if units := [path.name for path in files if path.suffix == ".service"]:
                self._module.run_command(["systemctl", "reset-failed", *units])  # fails for a unit that is not loaded
            if is_ours(self._listing()):
                self._module.run_command([self._nft, f"delete table {TABLE}"], check_rc=True)
            for path in files:
                path.unlink()
            self._systemctl("daemon-reload")
        return {"changed": changed, "diff": diff}

    def extended(self) -> dict[str, Any]:
        """Add members and ports to the table of a host that has one."""
        if not self._has_our_table():
            return {"changed": False}
        wanted, listing = self._given.keeping(Table.parse(self._host.text), SETS), self._listing()
        diff = self._write(TABLE_FILE, wanted.text)
        is_stale = bool(listing) and not is_loaded(wanted.text, listing)
        if is_stale and not self._module.check_mode:
            self._module.run_command([self._nft, "--file", TABLE_FILE], check_rc=True)
        return {"changed": bool(diff) or is_stale, "diff": diff}

    def guests(self) -> dict[str, Any]:
        """Admit hosts to a loaded table, until their entries expire or the table is loaded again."""
        if self._has_our_table() and self._listing():
            guests = ", ".join(self._given.sets["hosts"])
            script = f"flush set {TABLE} guests; add element {TABLE} guests {{ {guests} }}"
            self._module.run_command([self._nft, script], check_rc=True)
        return {"changed": False}

    def _has_our_table(self) -> bool:
        """The run has not inspected a host that --limit excludes, so it may belong to another deployment by now."""
        mark, own = (read_text(Path(OWNER_FILE)) or "").strip(), self._options["mark"].strip()
        return is_ours(self._host.text) and is_same_deployment(mark, own)

    def _listing(self) -> str:
        """The loaded table; empty if there is none."""
        return str(self._module.run_command([self._nft, "--numeric", f"list table {TABLE}"])[1]) if self._nft else ""

    def _unit(self) -> dict[str, str]:
        properties = "--property=ActiveState,UnitFileState,NeedDaemonReload"
        return parse_properties(self._systemctl("show", properties, FIREWALL_UNIT))

    def _restart(self) -> None:
        """Fail unless the unit starts, which includes that its monitor works."""
        code, _output, error = self._module.run_command(["systemctl", "restart", FIREWALL_UNIT])
        if code:
            query = ["--unit", FIREWALL_UNIT, "--identifier=sh", "--identifier=nft", "--lines=3", "--output=cat"]
            logged = self._module.run_command(["journalctl", *query])[1]
            self._module.fail_json(
                msg=f"{FIREWALL_UNIT} does not start ({' '.join((logged or error).split())}); expected it to load and "
                f"monitor its table: correct the cause that journalctl --unit {FIREWALL_UNIT} shows, or set "
                "lambdafs_firewall to false"
            )

    def _systemctl(self, *arguments: str) -> str:
        return str(self._module.run_command(["systemctl", *arguments], check_rc=True)[1])

    def _check(self, table: Table) -> None:
        """Fail if the kernel would not accept the table. Check mode does not install nftables."""
        if self._nft is None and self._module.check_mode:
            return
        code, _output, error = self._module.run_command([self._nft, "--check", "--file", "-"], data=table.text)
        if code:
            self._module.fail_json(
                msg=f"nftables rejects the firewall's table ({error.strip().splitlines()[0]}); expected a kernel with "
                "nf_tables and the permission to use it: use another host, or set lambdafs_firewall to false"
            )

    def _write(self, path: str, content: str) -> list[dict[str, Any]]:
        if not self._module.check_mode:
            remember([Path(path)])
        file = {"path": path, "state": "file", "content": content, "owner": "root", "group": "root", "mode": "0644"}
        return ensure(self._module, file)
