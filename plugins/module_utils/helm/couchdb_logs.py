# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keeps OpenWhisk's API keys and CouchDB's passwords out of the logs of CouchDB and of the Job that initializes it."""

from __future__ import annotations

import re
from pathlib import Path
from textwrap import indent

_IMAGE = re.compile(r"^ *- name: couchdb\n *(image: .*)$", re.MULTILINE)
_MOUNTS = re.compile(r"^ *volumeMounts:\n(?=( *)- name: database-storage$)", re.MULTILINE)
_VOLUMES = re.compile(r"^( *)volumes:\n(?=( *)- name: database-storage$)", re.MULTILINE)

# By default, CouchDB logs the URL of each request, and OpenWhisk looks up an API key by putting it into the URL. The
# file is in an emptyDir, because the image's entrypoint changes its owner, and exits if it is read-only
_INIT_CONTAINER = """\
initContainers:
  - name: log-level
    %s
    command: [sh, -c, '{ echo "[log]"; echo "level = warning"; } > /log-level/log.ini']
    volumeMounts:
      - name: log-level
        mountPath: /log-level
"""
_MOUNT = """\
- name: log-level
  mountPath: /opt/couchdb/etc/default.d/90-log.ini
  subPath: log.ini
"""
_VOLUME = """\
- name: log-level
  emptyDir: {}
"""

_INIT_SCRIPT = "configMapFiles/initCouchDB/initdb.sh"
# The script's playbooks print each CouchDB account with its password. They also create three accounts that the chart
# does not use, but that can read all API keys. By default, those have passwords that are published
_WRAPPED_SCRIPT = """\
export OW_DB_{CONTROLLER,INVOKER,SCHEDULER}_PASSWORD="$COUCHDB_PASSWORD"
set -o pipefail
{
%s
} 2>&1 | while IFS= read -r line || [ -n "$line" ]; do printf '%%s\\n' "${line//"$COUCHDB_PASSWORD"/(hidden)}"; done
"""


def hide_couchdb_secrets(chart: Path) -> None:
    """Edit the parts of a staged chart that are like those of openwhisk-deploy-kube."""
    for path in filter(Path.is_file, (chart / "templates").rglob("*")):
        text = path.read_text(encoding="utf-8", errors="surrogateescape")
        if (edited := _with_log_level(text)) != text:
            path.write_text(edited, encoding="utf-8", errors="surrogateescape")
    if (script := chart / _INIT_SCRIPT).is_file():
        script.write_bytes(_WRAPPED_SCRIPT.encode() % script.read_bytes())


def _with_log_level(template: str) -> str:
    image = _IMAGE.search(template)
    if not (image and _MOUNTS.search(template) and _VOLUMES.search(template)) or "initContainers" in template:
        return template
    container = _INIT_CONTAINER % image[1]
    template = _MOUNTS.sub(lambda found: found[0] + _if_persistent(_MOUNT, found[1]), template)
    return _VOLUMES.sub(
        lambda found: _if_persistent(container, found[1]) + found[0] + _if_persistent(_VOLUME, found[2]), template
    )


def _if_persistent(text: str, indentation: str) -> str:
    """Without a volume, any change to the pod would erase the database."""
    return f"{{{{- if .Values.k8s.persistence.enabled }}}}\n{indent(text, indentation)}{{{{- end }}}}\n"
