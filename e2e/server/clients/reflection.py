"""python e2e/server/clients/reflection.py ADDRESS TOKEN: calls a host with grpcio, without proto files. Fails if a response is wrong.

Python's reflection client speaks only v1alpha. The host must have played the round of grpc.sh.
"""

import sys
import threading

import grpc
from google.protobuf.descriptor_pool import DescriptorPool
from google.protobuf.message_factory import GetMessageClass
from grpc_reflection.v1alpha.proto_reflection_descriptor_database import ProtoReflectionDescriptorDatabase

address, token = sys.argv[1:]
channel = grpc.insecure_channel(address, options=[("grpc.enable_http_proxy", 0)])
database = ProtoReflectionDescriptorDatabase(channel)
assert "gossip.v1.HostService" in database.get_services()
service = DescriptorPool(database).FindServiceByName("gossip.v1.HostService")


def call(kind, name, **options):
    method = service.methods_by_name[name]
    request, response = GetMessageClass(method.input_type), GetMessageClass(method.output_type)
    stub = kind(f"/{service.full_name}/{name}", request.SerializeToString, response.FromString)
    return stub(request(), **options)


owner = [("gossip-token", token)]
assert [node.value for node in call(channel.unary_unary, "Values", metadata=owner).nodes] == [3, 3]
try:
    call(channel.unary_unary, "Values")
    sys.exit("the host answers without its token")
except grpc.RpcError as error:
    assert error.code() == grpc.StatusCode.UNAUTHENTICATED, error

# With a deadline in a year, the stream stays open until this side cancels it.
rounds = call(channel.unary_stream, "Watch", metadata=owner, timeout=365 * 86400)
assert next(rounds).round == 1
threading.Timer(0.5, rounds.cancel).start()
assert rounds.code() == grpc.StatusCode.CANCELLED, rounds.code()
