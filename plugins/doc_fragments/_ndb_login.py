# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Options for logging in to an SQL node."""

from __future__ import annotations


class ModuleDocFragment:
    """Options of modules that connect to an SQL node."""

    DOCUMENTATION = r"""
options:
  login_socket:
    description: Path of the SQL node's Unix socket. Either this option or O(login_host) is required.
    type: path
  login_host:
    description: Address of the SQL node. The connection uses TLS.
    type: str
  login_port:
    description: Port of the SQL node.
    type: int
    default: 3306
  login_user:
    description: MySQL user name. Over the Unix socket, the operating system user authenticates the login.
    type: str
    default: root
  login_password:
    description: Password of the MySQL user.
    type: str
    default: ""
  login_ca:
    description:
      - CA certificate file used to verify the SQL node's certificate.
      - If omitted, the connection is encrypted but the certificate is not verified.
    type: path
  login_timeout:
    description: Seconds to wait for a connection.
    type: int
    default: 10
requirements:
  - PyMySQL
"""
