# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a benchmark needs to know about a VM, for its checks and its manifest."""

from __future__ import annotations

import os
import platform
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ansible.module_utils.common.sys_info import get_distribution, get_distribution_version

from ..common.checksums import sha256_of
from ..common.mixed_secrets import MixedSecretsModule
from ..file_system.hadoop_build import describe_build
from ..file_system.server_versions import server_versions
from ..vms import transient_unit
from ..vms.program_output import program_output


def inspect_host(module: MixedSecretsModule) -> dict[str, Any]:
    """The result of the module _benchmark_host_info."""
    given = module.params
    jar, run = Path(given["jar"]), transient_unit.runner(module)
    found = {
        **describe_build(Path(given["hadoop_home"])),
        "program_checksum": sha256_of(jar) if jar.is_file() else "",
        "units": [asdict(transient_unit.query(name, run)) for name in given["units"]],
        "facts": _facts(),
        **({"versions": server_versions(**given["servers"])} if given["servers"] else {}),
    }
    # Otherwise the check of all VMs has better advice than a program that fails
    if found["program_checksum"] and all(found["classes"].values()):
        _output, java = program_output(module, [f"{given['java_home']}/bin/java", "-version"], {})
        found["java"] = module.redactor.values(java.partition("\n")[0])
        if environment := given["environment"]:
            hadoop, _errors = program_output(module, [f"{given['hadoop_home']}/bin/hdfs", "version"], environment)
            found["hadoop"] = module.redactor.values(hadoop).splitlines()
    return found


def _facts() -> dict[str, Any]:
    """Manifests have them under the names of Ansible's facts."""
    return {
        "ansible_distribution": get_distribution(),
        "ansible_distribution_version": get_distribution_version(),
        "ansible_kernel": platform.release(),
        "ansible_processor_vcpus": os.cpu_count(),
        "ansible_memtotal_mb": os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") >> 20,
    }
