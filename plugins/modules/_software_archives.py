# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Pack a driver's software."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _software_archives
short_description: Internal. Pack the software of a driver into the archives of a software bundle
description:
  - Packs Hadoop, Java, the NDB client library, the benchmark utility and the basic test into a new temporary directory,
    which the caller must remove. The module copies files and builds nothing.
  - The archive of the NDB client library also gets the shared libraries that Hadoop and Java link to, except those that
    every host has.
  - Secret properties in C(etc/hadoop), such as the database password, are cleared. Logs and results are skipped.
  - The archives are reproducible, so the same files produce the same archives.
author:
  - lambdafs.cluster developers (@lambdafs)
options:
  system:
    description: The file system of the driver.
    type: str
    required: true
    choices: [lambdafs, hopsfs]
  hadoop_home:
    description: The Hadoop distribution.
    type: path
    required: true
  java_home:
    description: The JDK.
    type: path
    required: true
  benchmark_dir:
    description: The benchmark utility, which may be absent.
    type: path
    required: true
  basic_test_jar:
    description: λFS's basic test, which may be absent.
    type: path
    required: true
  library_path:
    description: Directories to search for C(libndbclient.so) and for what it links to, before Hadoop's C(lib/native).
    type: list
    elements: path
    default: []
  owner:
    description: The user who owns the temporary directory and can therefore download the archives.
    type: str
    required: true
  directory:
    description:
      - An existing temporary directory to use instead of a new one, so that the caller can remove it even if the
        connection is lost. It is given to O(owner), and is not used in check mode.
    type: path
extends_documentation_fragment:
  - lambdafs.cluster._mixed_secrets
attributes:
  check_mode:
    description: Can run in check mode.
    support: full
    details:
      - The archives are created to compute their checksums and are then removed.
  diff_mode:
    description: Returns details on what has changed.
    support: none
"""

EXAMPLES = "\n# Internal\n"

# The result:
#   directory (success, unless in check mode): The temporary directory with the archives.
#   archives: The checksum of each archive, by file name.

import shutil
import tempfile
from pathlib import Path

from ..module_utils.common.failure_message import reports_errors
from ..module_utils.common.file_lock import one_at_a_time
from ..module_utils.common.mixed_secrets import MixedSecretsModule
from ..module_utils.file_system import packing
from ..module_utils.software.bundle import SYSTEMS, BundleError, sha256_of

_PATHS = ("hadoop_home", "java_home", "benchmark_dir", "basic_test_jar")


@reports_errors
def main() -> None:
    """Run the module."""
    module = MixedSecretsModule(
        argument_spec={
            "system": {"type": "str", "required": True, "choices": list(SYSTEMS)},
            **{name: {"type": "path", "required": True} for name in _PATHS},
            "library_path": {"type": "list", "elements": "path", "default": []},
            "owner": {"type": "str", "required": True},
            "directory": {"type": "path"},
        },
        supports_check_mode=True,
    )
    given = module.params
    driver = packing.Driver(
        system=given["system"],
        library_path=[*map(Path, given["library_path"])],
        **{name: Path(given[name]) for name in _PATHS},
    )
    callers = None if module.check_mode else given["directory"]
    # Not /tmp, which may be in memory
    directory = Path(callers or tempfile.mkdtemp(prefix="lambdafs-software-", dir="/var/tmp"))
    try:
        with one_at_a_time(module, callers):
            contents, warnings = packing.plan(driver)
            for name, content in contents.items():
                packing.write(content, directory / name, given["hidden"])
            for path in (directory, *(directory / name for name in contents)):
                shutil.chown(path, given["owner"])
            archives = {name: sha256_of(directory / name) for name in contents}
    except (BundleError, OSError, LookupError) as error:
        if not callers:
            shutil.rmtree(directory)
        module.fail_json(msg=f"could not pack the driver's software: {error}")
    for warning in warnings:
        module.warn(warning)
    if module.check_mode:
        shutil.rmtree(directory)
        module.exit_json(changed=False, archives=archives)
    module.exit_json(changed=False, archives=archives, directory=str(directory))


if __name__ == "__main__":
    main()
