"""λFS's NameNode jar: from the user's own build, else a valid jar that contains no NameNode."""

from __future__ import annotations

import io
import zipfile

from lab.hadoop import namenode_image, own_builds

MAIN_CLASS = "org/apache/hadoop/hdfs/serverless/OpenWhiskHandler.class"
_TIME = (2026, 1, 1, 0, 0, 0)


def content() -> bytes:
    """The jar's bytes, the same every time: its hash decides whether it is sent again.

    Raises:
        LabError: a variable names a build that cannot be used.
    """
    builds = own_builds.of_this_process()
    if own_builds.HADOOP in builds:
        return namenode_image.action_jar(builds[own_builds.HADOOP].directory()).read_bytes()
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as jar:
        for name, text in (("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\r\n\r\n"), (MAIN_CLASS, "the lab's own")):
            jar.writestr(zipfile.ZipInfo(name, _TIME), text)
    return buffer.getvalue()
