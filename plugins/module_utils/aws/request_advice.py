# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Advises what to do about a failed AWS request, and about a region that cannot be used."""

from __future__ import annotations

import difflib
from collections.abc import Iterable, Mapping, Sequence
from http import HTTPStatus
from typing import Any

CREDENTIALS_ADVICE = (
    "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY (and AWS_SESSION_TOKEN for temporary credentials), or "
    "AWS_PROFILE, or run on an instance with an IAM role"
)
_DENIED = frozenset({"403", "AccessDenied", "AccessDeniedException", "UnauthorizedOperation"})
_CLOCK = "set the clock of this machine"
_LATER = "AWS is throttling requests or has a fault, so run the playbook again later"
# By error code, or by the name of a class of botocore; the first match counts
_ADVICE = {
    "ExpiredToken ExpiredTokenException LoginError SSOError TokenRetrievalError": (
        "renew the credentials, for example with aws login or aws sso login"
    ),
    "RequestExpired": f"renew the credentials if they are temporary, or {_CLOCK}",  # EC2's code for both
    "RequestTimeTooSkewed": _CLOCK,
    "AuthFailure InvalidAccessKeyId InvalidClientTokenId InvalidSignatureException InvalidToken NoCredentialsError "
    "PartialCredentialsError SignatureDoesNotMatch UnrecognizedClientException": CREDENTIALS_ADVICE,
    "ConfigParseError CredentialRetrievalError InvalidConfigError ProfileNotFound": (
        "correct AWS_PROFILE, or the profile in the AWS configuration"
    ),
    "Blocked OptInRequired PendingVerification SubscriptionRequiredException": (
        "check in the AWS console that the account is activated and may use this service"
    ),
    "RequestLimitExceeded SlowDown Throttling ThrottlingException TooManyRequestsException TooManyUpdates": _LATER,
    "NoSuchBucket": "create the bucket, or correct its name",
    "SSLError": "if a proxy intercepts TLS, set AWS_CA_BUNDLE to its CA certificate",
    "ConnectionError HTTPClientError": "check the network, proxy and AWS_ENDPOINT_URL",
}


def request_advice(error: BaseException, denied: str) -> str:
    """The advice for an error of botocore, or for one that it caused. `denied` is that for a missing permission."""
    cause: BaseException | None = error
    while cause:
        if advice := _advice(cause, denied):
            return advice
        cause = getattr(cause, "exception", None) or cause.__cause__ or cause.__context__
    return "correct what this error names, and run the playbook again"


def _advice(error: BaseException, denied: str) -> str:
    response = getattr(error, "response", None) or {}
    code, text = response.get("Error", {}).get("Code"), str(error)
    if code in _DENIED:
        if "service control policy" in text:
            return "ask the administrator of your AWS organization to allow it in the service control policy"
        return denied
    if "Signature expired" in text or "Signature not yet current" in text:
        return _CLOCK
    names = {code, *(kind.__name__ for kind in type(error).__mro__)}
    is_fault = response.get("ResponseMetadata", {}).get("HTTPStatusCode", 0) >= HTTPStatus.INTERNAL_SERVER_ERROR
    return next((advice for keys, advice in _ADVICE.items() if names & set(keys.split())), _LATER if is_fault else "")


def unknown_region_problem(region: str, known: Sequence[str], botocore_version: str) -> str:
    """The message for a region that botocore does not know."""
    close = difflib.get_close_matches(region, known, n=3)
    advice = f"did you mean {' or '.join(close)}?" if close else "correct it"
    return (
        f"lambdafs_region {region} is not a region that botocore {botocore_version} knows: {advice} (a new region "
        "needs a newer botocore)"
    )


def disabled_region_problem(region: str, regions: Iterable[Mapping[str, Any]]) -> str | None:
    """The message for a region that the account has not enabled, or None.

    Args:
        region: the region's name.
        regions: ``Regions`` of DescribeRegions with AllRegions.
    """
    status = next((item.get("OptInStatus") for item in regions if item["RegionName"] == region), "unknown to AWS")
    if status in ("opted-in", "opt-in-not-required"):
        return None
    return (
        f"lambdafs_region {region} is not enabled for this account (its status is {status}); expected an enabled "
        f"region; run aws account enable-region --region-name {region}, or choose another region"
    )
