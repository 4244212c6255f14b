# Copyright: (c) 2026, lambdafs.cluster developers
# GNU General Public License v3.0+ (see COPYING or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The IAM policy of a deployment's operator, and the permissions boundary of the roles that the operator creates.

Nothing here talks to AWS. EC2 authorizes each resource of a request separately, so an action such as CreateSubnet is in
two statements: one for the new subnet, by its request tags, and one for the VPC, by its resource tags.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any

Statement = dict[str, Any]
Policy = dict[str, Any]

_TAGGED_WILDCARDS = """autoscaling:*AutoScalingGroup autoscaling:*MetricsCollection autoscaling:*Processes
    ec2:*Address ec2:*Instances ec2:*InternetGateway ec2:*LaunchTemplate* ec2:*NatGateway ec2:*Route ec2:*RouteTable
    ec2:*SecurityGroup* ec2:*Subnet* ec2:*Volume eks:UpdateCluster* iam:*OpenIDConnectProvider*"""
_TAGGING_WILDCARDS = "autoscaling:*Tags ec2:*Tags eks:*agResource elasticloadbalancing:*Tags iam:*agRole ssm:*Tags*"
_ARN_WILDCARDS = "eks:*Access* eks:*Addon eks:*Nodegroup* iam:*ServerCertificate ssm:*Parameter*"
_READING_WILDCARDS = "iam:GetOpenID* iam:ListOpenID*"
_PARTITIONS = {"cn-": "aws-cn", "us-gov-": "aws-us-gov"}
_S3 = re.compile(r"s3://(?P<bucket>[a-z0-9][a-z0-9.-]+)(?:/(?P<prefix>[^*?$]*))?")
_NETWORK_CHANGE = re.compile(r"ec2:(?!Describe|Get)\w*(Address|Gateway|Route|Subnet|Vpc)\w*")
_ROLE_POLICIES = (
    "AmazonEKSClusterPolicy",
    "AmazonEKSWorkerNodePolicy",
    "AmazonEKS_CNI_Policy",
    "AmazonEC2ContainerRegistryReadOnly",
    "service-role/AmazonEBSCSIDriverPolicy",
)


@dataclass(frozen=True)
class Scope:
    """The settings that the policies depend on.

    Attributes:
        eks_cluster: name of the EKS cluster.
        vpc_id: an existing VPC that the deployment uses, or empty.
        backup_location: only an ``s3://`` URL needs permissions.
        subnet_ids: the user's subnets that the deployment runs in, or none.

    Raises:
        ValueError: a value would act as a wildcard, or is no S3 URL.
    """

    project: str
    region: str
    eks_cluster: str
    vpc_id: str = ""
    backup_location: str = ""
    subnet_ids: Sequence[str] = ()

    def __post_init__(self) -> None:
        names = {
            "lambdafs_project": self.project,
            "lambdafs_eks_cluster_name": self.eks_cluster,
            "lambdafs_vpc_id": self.vpc_id,
            "lambdafs_subnet_ids": ", ".join(self.subnet_ids),
        }
        for setting, value in names.items():
            if set(value) & set("*?$"):
                raise ValueError(f"{setting} is {value!r}; expected no *, ? or $, which IAM expands; correct it")
        if self.backup_location.lower().startswith("s3:") and not _S3.fullmatch(self.backup_location):
            raise ValueError(
                f"backup_location is {self.backup_location!r}; expected s3://BUCKET/PREFIX without *, ? or $; "
                "correct it"
            )

    @property
    def partition(self) -> str:
        """The AWS partition of the region."""
        return partition_of(self.region)

    def arn(self, service: str, resource: str) -> str:
        """The ARN pattern of a resource in any region and account."""
        return f"arn:{self.partition}:{service}:{'' if service == 'iam' else '*'}:*:{resource}"

    @property
    def boundary(self) -> str:
        """The ARN pattern of the permissions boundary."""
        return self.arn("iam", f"policy/{self.project}/{self.eks_cluster}-boundary")


def partition_of(region: str) -> str:
    """The AWS partition of a region."""
    return next((name for prefix, name in _PARTITIONS.items() if region.startswith(prefix)), "aws")


def document(statements: list[Statement]) -> Policy:
    """A policy with these statements."""
    return {"Version": "2012-10-17", "Statement": statements}


def iam_policies(settings: Mapping[str, Any]) -> dict[str, Policy]:
    """The `permissions` that an operator needs, the same as a `managed` policy, and the `boundary` of the roles.

    Args:
        settings: the attributes of Scope.
    """
    scope = Scope(**settings)
    general = _in_user_subnets(scope) if scope.subnet_ids else [*_general(scope), *_existing_vpc(scope)]
    statements = [*general, *_kubernetes(scope), *_identities(scope), *_backups(scope)]
    documents = {"permissions": statements, "managed": _compact(statements), "boundary": _boundary(scope)}
    return {name: document(content) for name, content in documents.items()}


def _compact(statements: list[Statement]) -> list[Statement]:
    """Shorten the statements so that they fit into one managed policy, which has at most 6144 characters.

    Unconditional statements on ARNs are merged; outside EC2, their actions apply only to their own resource types.
    Actions are abbreviated only where a tag or an ARN confines whatever else a wildcard matches, or if
    they only read, or set and remove tags, and the wildcard adds no more than reading tags.
    """
    plain = [one for one in statements if "Condition" not in one and one["Resource"] != "*"]
    plain = [one for one in plain if not listed(one["Action"])[0].startswith("ec2:")]
    merged = allow(
        " ".join(action for one in plain for action in listed(one["Action"])),
        *(resource for one in plain for resource in listed(one["Resource"])),
    )
    others = [
        _abbreviated(one, _TAGGED_WILDCARDS) if _needs_tag(one) else _abbreviated(one, _READING_WILDCARDS, least=1)
        for one in statements
        if one not in plain
    ]
    return [_abbreviated(one, _TAGGING_WILDCARDS) for one in (*others, _abbreviated(merged, _ARN_WILDCARDS))]


def _needs_tag(statement: Statement) -> bool:
    return any(key.startswith("aws:ResourceTag/") for key in statement.get("Condition", {}).get("StringEquals", {}))


def _abbreviated(statement: Statement, wildcards: str, least: int = 2) -> Statement:
    actions = set(listed(statement["Action"]))
    for wildcard in wildcards.split():
        matched = {action for action in actions if fnmatchcase(action, wildcard)}
        if len(matched) >= least:
            actions = (actions - matched) | {wildcard}
    return {**statement, "Action": _short(sorted(actions))}


def _boundary(scope: Scope) -> list[Statement]:
    """The most that the roles of the control plane, the nodes and the EBS driver may do, whoever assumes them."""
    interfaces = scope.arn("ec2", "network-interface/*")
    volumes = "ec2:AttachVolume DeleteVolume DetachVolume ModifyVolume"
    return [
        allow(
            """autoscaling:Describe* ec2:Describe* CreateNetworkInterface CreateSecurityGroup
            ecr:BatchCheckLayerAvailability BatchGetImage GetAuthorizationToken GetDownloadUrlForLayer
            eks:DescribeCluster eks-auth:AssumeRoleForPodIdentity elasticloadbalancing:CreateLoadBalancer Describe*
            kms:DescribeKey"""
        ),
        allow("ec2:CreateVolume", scope.arn("ec2", "volume/*")),
        allow("ec2:CreateTags", when={"Null": {"ec2:CreateAction": "false"}}),
        allow("elasticloadbalancing:AddTags", when={"Null": {"elasticloadbalancing:CreateAction": "false"}}),
        allow(
            f"""{volumes} AttachNetworkInterface AuthorizeSecurityGroupIngress CreateTags DeleteSecurityGroup
            DetachNetworkInterface ModifyNetworkInterfaceAttribute RevokeSecurityGroupIngress elasticloadbalancing:*""",
            when=_owned(scope),
        ),
        allow(volumes, scope.arn("ec2", "volume/*"), when=_tagged("Project", scope.project)),
        # A node's first interface has no tag that a condition could test until the CNI plugin tags it
        allow(
            """ec2:AssignPrivateIpAddresses AttachNetworkInterface DeleteNetworkInterface DetachNetworkInterface
            ModifyNetworkInterfaceAttribute UnassignPrivateIpAddresses""",
            interfaces,
        ),
        allow("ec2:CreateTags", interfaces, when={"Null": {"aws:RequestTag/Project": "true"}}),
        allow(
            "kms:CreateGrant Decrypt GenerateDataKeyWithoutPlaintext ReEncrypt*",
            when={"StringLike": {"kms:ViaService": "ec2.*"}},
        ),
        _service_roles(scope, "elasticloadbalancing"),
    ]


def _general(scope: Scope) -> list[Statement]:
    children = "CreateNatGateway CreateRouteTable CreateSecurityGroup CreateSubnet RunInstances"
    return [
        # AWS has no resource-level permission for DeleteSubnetCidrReservation
        allow(
            """autoscaling:Describe* ec2:DeleteSubnetCidrReservation Describe* GetEbsDefaultKmsKeyId
            GetSubnetCidrReservations ecr:DescribeImages eks:Describe* List* elasticloadbalancing:Describe*
            freetier:GetAccountPlanState
            iam:GetOpenIDConnectProvider GetRole ListAttachedRolePolicies ListInstanceProfiles*
            ListOpenIDConnectProviders ListPolicies ListRole* ListServerCertificate* SimulatePrincipalPolicy
            kms:DescribeKey GetKeyPolicy ListGrants logs:DescribeLogGroups pricing:GetProducts
            servicequotas:GetServiceQuota"""
        ),
        allow(
            f"""autoscaling:CreateAutoScalingGroup ec2:AllocateAddress CreateInternetGateway CreateLaunchTemplate
            CreateVpc ImportKeyPair {children} eks:CreateCluster""",
            when={"StringEquals": {"aws:RequestTag/Project": scope.project}},
        ),
        allow("ec2:CreateTags", when={"Null": {"ec2:CreateAction": "false"}}),
        # stop.yml tags the deployment's groups of any name. Preflight does not require a wildcard such as *Tags
        allow(
            f"""autoscaling:DeleteAutoScalingGroup DisableMetricsCollection EnableMetricsCollection ResumeProcesses
            StartInstanceRefresh SuspendProcesses UpdateAutoScalingGroup *Tags
            ec2:{children} AssociateRouteTable AttachInternetGateway AuthorizeSecurityGroupEgress
            AuthorizeSecurityGroupIngress CreateLaunchTemplateVersion CreateRoute CreateSubnetCidrReservation CreateTags
            DeleteInternetGateway DeleteKeyPair DeleteLaunchTemplate DeleteNatGateway DeleteNetworkInterface DeleteRoute
            DeleteRouteTable DeleteSecurityGroup DeleteSubnet DeleteTags DeleteVolume DeleteVpc DetachInternetGateway
            DisassociateAddress DisassociateRouteTable GetConsoleOutput ModifyInstanceAttribute ModifyLaunchTemplate
            ModifySubnetAttribute ModifyVolume ModifyVpcAttribute ReleaseAddress ReplaceRoute RevokeSecurityGroupEgress
            RevokeSecurityGroupIngress StartInstances StopInstances TerminateInstances
            UpdateSecurityGroupRuleDescriptionsEgress UpdateSecurityGroupRuleDescriptionsIngress
            eks:CreateAccessEntry CreateAddon CreateNodegroup DeleteCluster UpdateClusterConfig UpdateClusterVersion""",
            when=_tagged("Project", scope.project),
        ),
        # What a launch uses besides the instance and its subnet, which need the tag
        allow(
            "ec2:RunInstances",
            *(
                scope.arn("ec2", f"{kind}/*")
                for kind in ("image", "key-pair", "network-interface", "security-group", "snapshot", "volume")
            ),
        ),
        # Auto Scaling and EKS cannot distinguish tagging on creation from later tagging, so only the name can restrict
        # it. An asterisk matches a colon only at the end of a segment, so the group's ID has its own
        allow(
            "autoscaling:CreateOrUpdateTags DeleteTags",
            scope.arn("autoscaling", "autoScalingGroup:*:*lambda_fs_clients_ags"),
            scope.arn("autoscaling", "autoScalingGroup:*:*hopsfs_*_ags"),
            when=_not_of_another_project(scope),
        ),
        allow(
            """ssm:AddTagsToResource DeleteParameter* GetParameter* ListTagsForResource PutParameter
            RemoveTagsFromResource""",
            scope.arn("ssm", f"parameter/{scope.project}/*"),
        ),
    ]


def _existing_vpc(scope: Scope) -> list[Statement]:
    actions = "ec2:CreateNatGateway CreateRouteTable CreateSecurityGroup CreateSubnet"
    return [allow(actions, scope.arn("ec2", f"vpc/{scope.vpc_id}"))] if scope.vpc_id else []


def _in_user_subnets(scope: Scope) -> list[Statement]:
    """The general statements without any change to a network. Only AWS knows the subnets' VPC unless it is named."""
    return [
        *(
            one | {"Action": _short([name for name in listed(one["Action"]) if not _NETWORK_CHANGE.fullmatch(name)])}
            for one in _general(scope)
        ),
        allow("ec2:CreateSecurityGroup", scope.arn("ec2", f"vpc/{scope.vpc_id or '*'}")),
        allow("ec2:RunInstances", *(scope.arn("ec2", f"subnet/{subnet}") for subnet in scope.subnet_ids)),
        allow("ec2:CreateTags", scope.arn("ec2", "security-group/*"), when=_owned(scope)),
        allow("ec2:GetManagedPrefixListEntries", scope.arn("ec2", "prefix-list/*")),
    ]


def _kubernetes(scope: Scope) -> list[Statement]:
    name = scope.eks_cluster
    return [
        allow(
            "eks:TagResource UntagResource",
            scope.arn("eks", f"cluster/{name}"),
            # EKS has been reported to authorize the tags of a new add-on against this ARN
            scope.arn("eks", "/createaddon"),
            when=_not_of_another_project(scope),
        ),
        allow(
            """eks:AssociateAccessPolicy DeleteAccessEntry DeleteAddon DeleteNodegroup DisassociateAccessPolicy
            TagResource UntagResource UpdateAccessEntry UpdateAddon UpdateNodegroupConfig UpdateNodegroupVersion""",
            *(scope.arn("eks", f"{kind}/{name}/*") for kind in ("nodegroup", "addon", "access-entry")),
        ),
        allow(
            """ec2:AuthorizeSecurityGroupIngress DeleteSecurityGroup DeleteVolume RevokeSecurityGroupEgress
            RevokeSecurityGroupIngress UpdateSecurityGroupRuleDescriptionsIngress
            elasticloadbalancing:AddTags DeleteLoadBalancer RemoveTags""",
            when=_owned(scope),
        ),
        allow("ec2:DeleteNetworkInterface", when=_tagged("cluster.k8s.amazonaws.com/name", name)),
        allow("logs:DeleteLogGroup", scope.arn("logs", f"log-group:/aws/eks/{name}/*")),
    ]


def _identities(scope: Scope) -> list[Statement]:
    roles = scope.arn("iam", f"role/{scope.project}/*")
    providers = scope.arn("iam", "oidc-provider/oidc.eks.*")
    attachable = [f"arn:{scope.partition}:iam::aws:policy/{name}" for name in _ROLE_POLICIES]
    bounded = {"iam:PermissionsBoundary": scope.boundary}
    return [
        allow("iam:CreateRole PutRolePermissionsBoundary UpdateAssumeRolePolicy", roles, when={"ArnLike": bounded}),
        allow("iam:AttachRolePolicy", roles, when={"ArnLike": {**bounded, "iam:PolicyARN": attachable}}),
        allow("iam:DeleteRole DeleteRolePolicy DetachRolePolicy TagRole UntagRole UpdateRole", roles),
        allow(
            "iam:PassRole",
            roles,
            when={"StringEquals": {"iam:PassedToService": ["ec2.amazonaws.com", "eks.amazonaws.com"]}},
        ),
        _service_roles(scope, "autoscaling", "eks-nodegroup", "eks", "elasticloadbalancing", "spot"),
        allow("iam:CreateOpenIDConnectProvider", providers),
        # IAM takes the tags of a request that creates a resource as that resource's tags
        allow(
            """iam:AddClientIDToOpenIDConnectProvider DeleteOpenIDConnectProvider
            RemoveClientIDFromOpenIDConnectProvider TagOpenIDConnectProvider UntagOpenIDConnectProvider
            UpdateOpenIDConnectProviderThumbprint""",
            providers,
            when=_tagged("Project", scope.project),
        ),
        allow(
            "iam:DeleteServerCertificate TagServerCertificate UntagServerCertificate UploadServerCertificate",
            scope.arn("iam", f"server-certificate/{scope.project}/*"),
        ),
        allow(
            "iam:DeleteInstanceProfile RemoveRoleFromInstanceProfile",
            scope.arn("iam", f"instance-profile/{scope.project}/*"),
        ),
    ]


def _backups(scope: Scope) -> list[Statement]:
    location = _S3.fullmatch(scope.backup_location)
    if not location:
        return []
    bucket = f"arn:{scope.partition}:s3:::{location['bucket']}"
    objects = "/".join(part for part in (bucket, (location["prefix"] or "").strip("/"), "*") if part)
    return [
        allow("s3:GetBucketLocation ListBucket", bucket),
        allow("s3:AbortMultipartUpload DeleteObject GetObject PutObject", objects),
    ]


def _service_roles(scope: Scope, *services: str) -> Statement:
    names = [f"{service}.amazonaws.com" for service in services]
    roles = scope.arn("iam", "role/aws-service-role/*")
    return allow("iam:CreateServiceLinkedRole", roles, when={"StringEquals": {"iam:AWSServiceName": names}})


def _tagged(key: str, value: str) -> dict[str, Any]:
    return {"StringEquals": {f"aws:ResourceTag/{key}": value}}


def _owned(scope: Scope) -> dict[str, Any]:
    """The tag that EKS and Kubernetes put on what they create for the cluster."""
    return _tagged(f"kubernetes.io/cluster/{scope.eks_cluster}", "owned")


def _not_of_another_project(scope: Scope) -> dict[str, Any]:
    return {"StringEqualsIfExists": {"aws:ResourceTag/Project": scope.project}}


def allow(actions: str, *resources: str, when: dict[str, Any] | None = None) -> Statement:
    """A statement, on any resource if none is named. An action without a service has that of the action before it."""
    service, names = "", set()
    for word in actions.split():
        prefix, _colon, name = word.rpartition(":")
        service = prefix or service
        names.add(f"{service}:{name}")
    statement = {"Effect": "Allow", "Action": _short(sorted(names)), "Resource": _short([*resources] or ["*"])}
    return {**statement, "Condition": when} if when else statement


def _short(values: list[str]) -> str | list[str]:
    return values[0] if len(values) == 1 else values


def listed(value: str | list[str]) -> list[str]:
    """An element of a statement, which IAM allows as one value or as a list."""
    return value if isinstance(value, list) else [value]
