# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Selects the names in the self-signed certificate of OpenWhisk's API, and checks whether it is current."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any

from ..common.steps import is_forced


def certificate_is_current(certificate: Mapping[str, Any], key: Mapping[str, Any], names: Sequence[str]) -> bool:
    """Return whether the certificate has not expired, matches the key and covers exactly these names.

    `certificate` and `key` are results of community.crypto's filters x509_certificate_info and openssl_privatekey_info.
    """
    return (
        not certificate["expired"]
        and certificate["public_key_fingerprints"] == key["public_key_fingerprints"]
        and list(certificate["subject_alt_name"] or ()) == alternative_names(names)
        and not is_forced()
    )


def certificate_names(own: list[str], service: str, namespace: str, region: str, addresses: Sequence[str]) -> list[str]:
    """Return the names of AWS's load balancers and of the Service, the user's own, and the API's IP addresses."""
    balancers = [f"*.{region}.elb.amazonaws.com"] if region else []
    internal = [f"{service}.{namespace}.svc.cluster.local", service]
    return balancers + internal + own + [address for address in addresses if address not in own]


def alternative_names(names: Sequence[str]) -> list[str]:
    """Return DNS names and IP addresses as a certificate lists them."""
    return [f"{'IP' if _is_address(name) else 'DNS'}:{name}" for name in names]


def certified_addresses(certificate: Mapping[str, Any]) -> list[str]:
    """Return the IP addresses in a result of x509_certificate_info."""
    return [name.removeprefix("IP:") for name in certificate["subject_alt_name"] or () if name.startswith("IP:")]


def address_in(api_host: str) -> list[str]:
    """Return the IPv4 address in `HOST` or `HOST:PORT`, or nothing for a name."""
    return list(filter(_is_address, [api_host.partition(":")[0]]))


def _is_address(name: str) -> bool:
    try:
        return bool(ipaddress.IPv4Address(name))
    except ValueError:
        return False
