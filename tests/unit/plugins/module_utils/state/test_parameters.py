"""Parameter Store is eventually consistent, so a listing may lack a parameter that this run has created."""

import boto3
import pytest
from ansible_collections.lambdafs.cluster.plugins.module_utils.state.parameters import ParameterStore
from botocore.exceptions import ClientError
from botocore.stub import Stubber


def test_an_existing_parameter_that_was_taken_for_new_must_have_the_same_value():
    client = boto3.Session("any", "any", region_name="us-east-1").client("ssm", endpoint_url="http://127.0.0.1:9")
    store = ParameterStore(client, "/LambdaFS/one", {"Cluster": "one"})
    with Stubber(client) as responses:
        for _ in range(2):
            responses.add_client_error("put_parameter", "ParameterAlreadyExists")
            responses.add_response("get_parameter", {"Parameter": {"Value": "first"}})
        store.write("ndb_password", b"first", is_new=True)
        with pytest.raises(ClientError, match="ParameterAlreadyExists"):
            store.write("ndb_password", b"second", is_new=True)
        responses.assert_no_pending_responses()
