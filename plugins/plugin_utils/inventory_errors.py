# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reports the cause when the inventory cannot be built."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleParserError


def query_problem(finder: Any, region: str, error: Exception) -> str:
    """Why the plugin amazon.aws.aws_ec2 failed. Region and credentials are diagnosed as the preflight does it."""
    # Imported here, so that the inventory plugin can report a missing amazon.aws
    from ansible_collections.amazon.aws.plugins.plugin_utils.botocore import get_aws_connection_info

    from ..module_utils.aws.account import Account, AwsCallError
    from ..module_utils.aws.request_advice import request_advice

    with suppress(Exception):  # a diagnosis that fails must not hide the error
        _region, endpoint_url, connection = get_aws_connection_info(finder)
        try:
            Account(region, endpoint_url, connection).identify()
        except AwsCallError as failure:
            return str(failure)
    advice = request_advice(error, "allow ec2:DescribeInstances for these credentials")
    return f"{' '.join(str(error).split())}; expected the instances in {region}: {advice}"


def unreadable_file(error: BaseException | None) -> str:
    """The message for an unreadable variables file, or an empty string if that is not the cause.

    For files next to an inventory, Ansible's own error does not name the file, but the error that caused it does.
    """
    while error:
        origin = error.obj if isinstance(error, AnsibleParserError) else None
        if path := getattr(origin, "path", None):
            file = Path(path).resolve()
            try:
                file.read_bytes().decode()
            except UnicodeDecodeError:
                return f"{file} has an unsupported encoding, expected UTF-8: save it as UTF-8"
            return f"{file} cannot be read, expected YAML, see line {getattr(origin, 'line_num', None) or 1}: {error}"
        error = error.__cause__ or error.__context__
    return ""
