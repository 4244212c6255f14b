# Copyright: (c) lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Reads an AWS account over one boto3 session. A failed call becomes a message for the user."""

from __future__ import annotations

from typing import Any

try:
    import boto3
    import botocore
    from botocore.config import Config
    from botocore.exceptions import BotoCoreError, ClientError
except ImportError:
    pass  # AnsibleAWSModule reports it

from ansible_collections.amazon.aws.plugins.module_utils.retries import AWSRetry

from .request_advice import CREDENTIALS_ADVICE, disabled_region_problem, request_advice, unknown_region_problem

# A region's offerings rarely change
OFFERS = ("describe_availability_zones", "describe_instance_type_offerings", "describe_instance_types")
# For each partition, a region that is enabled in every account
HOME_REGIONS = {"aws": "us-east-1", "aws-cn": "cn-north-1", "aws-us-gov": "us-gov-west-1"}
# GetCallerIdentity needs no permission, so a denial is that of the profile's role
_ASSUME_ROLE = "allow the profile's source credentials to assume its role"


class AwsCallError(Exception):
    """A failed call. The text is the message to report."""


class Account:
    """Read access to one AWS account in one region."""

    def __init__(self, region: str, endpoint_url: str | None, connection: dict[str, Any]) -> None:
        """Open a session without sending a request.

        Args:
            region: name of the region.
            endpoint_url: the endpoint for all services, or None for the AWS endpoints.
            connection: the third value returned by amazon.aws's get_aws_connection_info.

        Raises:
            AwsCallError: the region is unknown, or there are no credentials.
        """
        options = dict(connection)
        try:
            self._session: Any = boto3.session.Session(profile_name=options.pop("profile_name", None))
            given = options.get("aws_access_key_id") or self._session.get_credentials()
        except BotoCoreError as error:
            advice = request_advice(error, _ASSUME_ROLE)
            raise AwsCallError(
                f"AWS credentials cannot be read ({error}); expected a key or a role; {advice}"
            ) from error
        if not given:
            raise AwsCallError(f"no AWS credentials were found; expected a key or a role; {CREDENTIALS_ADVICE}")
        defaults = Config(connect_timeout=10, read_timeout=30, retries={"total_max_attempts": 3})
        options["config"] = defaults.merge(options.pop("aws_config", Config()))
        self.partition = self._partition_of(region)
        self._options = {"endpoint_url": endpoint_url, **options}
        self._clients: dict[tuple[str, str], Any] = {}
        self._answers: dict[str, list[Any]] = {}
        self.region = region
        self.caller = ""
        self.offers: dict[str, Any] = {}
        """The last `request` and its `items`, for each operation in OFFERS."""

    def _partition_of(self, region: str) -> str:
        regions: dict[str, str] = {
            name: partition
            for partition in self._session.get_available_partitions()
            for name in self._session.get_available_regions("ec2", partition_name=partition)
        }
        if region not in regions:
            raise AwsCallError(unknown_region_problem(region, sorted(regions), botocore.__version__))
        return regions[region]

    def identify(self) -> str:
        """Return the account ID, and store the caller's ARN.

        Raises:
            AwsCallError: AWS rejects the credentials, or the region is not enabled for the account.
        """
        try:
            identity = self._client("sts", self.region).get_caller_identity()
            self.caller = str(identity["Arn"])
            return str(identity["Account"])
        except (ClientError, BotoCoreError) as error:
            advice = request_advice(error, _ASSUME_ROLE)
            if advice != CREDENTIALS_ADVICE:
                raise AwsCallError(
                    f"AWS did not identify the caller ({_words(error)}); expected an account; {advice}"
                ) from error
            home = HOME_REGIONS.get(self.partition, self.region)
            if home != self.region:
                self._refuse_disabled_region(home)
            raise AwsCallError(
                f"AWS rejected the credentials ({_words(error)}); expected valid credentials; {advice}"
            ) from error

    def _refuse_disabled_region(self, home: str) -> None:
        """A disabled region rejects valid credentials, so query a region that is always enabled."""
        try:
            regions = self._client("ec2", home).describe_regions(AllRegions=True)["Regions"]
        except (ClientError, BotoCoreError):
            return  # the credentials are rejected there too, which the caller reports
        problem = disabled_region_problem(self.region, regions)
        if problem:
            raise AwsCallError(problem)

    def _pages(self, service: str, operation: str, key: str, request: dict[str, Any]) -> list[Any]:
        client = self._client(service, self.region)
        if not hasattr(client, operation):
            raise AwsCallError(
                f"botocore {botocore.__version__} does not support {service}:{operation}; expected a newer version; "
                "upgrade botocore"
            )
        if client.can_paginate(operation):
            return [item for page in client.get_paginator(operation).paginate(**request) for item in page[key]]
        answer = getattr(client, operation)(**request)[key]
        return answer if isinstance(answer, list) else [answer]

    def read(self, service: str, operation: str, key: str, **request: Any) -> list[Any]:
        """Return the items under ``key`` from all pages of a response. Responses are cached.

        Raises:
            AwsCallError: the call failed. Throttled calls are retried first.
        """
        if self.offers.get(operation, {}).get("request") == request:
            return list(self.offers[operation]["items"])
        query = repr((service, operation, key, request))
        pages = AWSRetry.jittered_backoff(retries=5, delay=1, max_delay=10)(self._pages)
        try:
            if query not in self._answers:
                self._answers[query] = list(pages(service, operation, key, request))
            if operation in OFFERS:
                self.offers[operation] = {"request": request, "items": self._answers[query]}
            return self._answers[query]
        except (ClientError, BotoCoreError) as error:
            call = "".join(part.title() for part in operation.split("_"))
            advice = request_advice(error, "allow this action for these credentials")
            raise AwsCallError(
                f"{service}:{call} failed ({_words(error)}); expected it to succeed; {advice}"
            ) from error

    def find(self, service: str, operation: str, key: str, **request: Any) -> Any:
        """Return the value under ``key`` in a response, or None if the resource does not exist.

        Raises:
            AwsCallError: as for read.
        """
        try:
            found = self.read(service, operation, key, **request)[0]
        except AwsCallError as failure:
            error = failure.__cause__
            if isinstance(error, ClientError) and error.response["Error"]["Code"] == "ResourceNotFoundException":
                return None
            raise
        return found

    def client(self, service: str) -> Any:
        """A boto3 client of a service in the region."""
        return self._client(service, self.region)

    def _client(self, service: str, region: str) -> Any:
        if (service, region) not in self._clients:
            self._clients[service, region] = self._session.client(service, region_name=region, **self._options)
        return self._clients[service, region]


def _words(error: Exception) -> str:
    """The error message of the server or of botocore, on one line."""
    details = getattr(error, "response", {}).get("Error", {})
    text = f"{details['Code']}: {details.get('Message', '')}" if "Code" in details else str(error)
    return " ".join(text.split())
