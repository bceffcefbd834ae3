"""python e2e/server/clients/grpcio.py ADDRESS ADDRESS: makes five published calls with grpcio and a stub (gossip_pb2 on the path).

The addresses are two neighbors with the start values 7 and 3 and one exchange. Also compresses calls, and ends streams without a
message. Stops both at the end. Fails if a response is wrong.
"""

import sys

import gossip_pb2 as messages
import grpc
from gossip_pb2_grpc import GossipStub

first, second = (GossipStub(grpc.insecure_channel(address)) for address in sys.argv[1:])


def value(stub):
    return stub.CurrentValue(messages.CurrentValueRequest()).value


def history(stub):
    return [(entry.participations, entry.value) for entry in stub.History(messages.HistoryRequest()).value_entries]


def expect(got, wanted):
    if got != wanted:
        sys.exit(f"got {got}, not {wanted}")


expect([value(first), value(second)], [3, 3])
expect(history(second), [(0, 3), (1, 3)])
for stub in first, second:
    stub.Reset(messages.ResetRequest())
expect([value(first), value(second)], [7, 3])
expect(history(first), [(0, 7)])
second.Gossip(messages.GossipRequest())
expect(history(first), [(0, 7), (1, 3)])
for compression in grpc.Compression.Deflate, grpc.Compression.Gzip:
    channel = grpc.insecure_channel(sys.argv[1], compression=compression)
    expect([value(GossipStub(channel)), history(GossipStub(channel))], [3, [(0, 7), (1, 3)]])
    # grpcio compresses only a message that shrinks, such as this one with an unknown field of 100 zeros.
    padded = bytes([15 << 3 | 2, 100]) + bytes(100)
    expect(channel.unary_unary("/gossip.Gossip/CurrentValue")(padded), bytes([8, 3]))
take_steps = grpc.insecure_channel(sys.argv[1]).stream_stream("/gossip.v1.StepService/TakeSteps")
# Whether the end arrives together with the headers varies from call to call.
for timeout in [None, 120] * 10:
    expect(list(take_steps(iter([]), timeout=timeout)), [])
calls = [stub.StopApplication.future(messages.StopApplicationRequest()) for stub in (first, second)]
for call in calls:
    call.result(timeout=120)
