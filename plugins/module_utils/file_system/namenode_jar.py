# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Finds the jar of λFS's serverless NameNodes in a Hadoop distribution."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from .hadoop_classes import JARS, members_of
from .hadoop_vm import has_hadoop


def find_jar(homes: Sequence[Path], main_class: str) -> Path | None:
    """The jar with the main class, of the first of `homes` that is a Hadoop distribution.

    Where the distribution is inside its source tree, as on upstream's AMI, the jar of the module's own build comes
    first: that is the one that upstream's scripts register.
    """
    home = next(filter(has_hadoop, homes), None)
    if home is None:
        return None
    built = []
    if home.parent.match("hadoop-dist/target"):
        target = home.parents[2] / "hadoop-hdfs-project/hadoop-hdfs/target"
        built = [target / f"{home.name.replace('hadoop-', 'hadoop-hdfs-', 1)}.jar"]
    member = f"{main_class.replace('.', '/')}.class"
    return next((jar for jar in [*built, *sorted(home.glob(JARS))] if member in members_of(jar)), None)
