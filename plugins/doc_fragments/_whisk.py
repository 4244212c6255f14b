# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Connection options for OpenWhisk."""

from __future__ import annotations


class ModuleDocFragment:
    """Options of modules that call the OpenWhisk API."""

    DOCUMENTATION = r"""
options:
  api_host:
    description:
      - Address of the API, as C(HOST), C(HOST:PORT), C(http://HOST) or C(https://HOST). Without a scheme, TLS is used.
      - Proxy environment variables are ignored.
    type: str
    required: true
  auth:
    description: API key of the namespace, as C(UUID:SECRET). It is never logged.
    type: str
    required: true
  ca_file:
    description: PEM file with certificates to trust instead of the system CAs, such as a self-signed certificate.
    type: path
  validate_certs:
    description: Whether to validate the server's certificate.
    type: bool
    default: true
  request_timeout:
    description: Timeout in seconds for connecting and for each read of a response.
    type: float
    default: 120
notes:
  - The module needs only the Python standard library and runs on any host that can reach the API.
"""
