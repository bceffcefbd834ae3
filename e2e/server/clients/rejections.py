"""python e2e/server/clients/rejections.py ADDRESS: with grpcio, makes 100 calls of a node after 40 oversized ones.

The target lists the address twice, and grpcio sends that list as the authority, which is no valid host name.
"""

import sys

import grpc

channel = grpc.insecure_channel(f"ipv4:{sys.argv[1]},{sys.argv[1]}")
history = channel.unary_unary("/gossip.Gossip/History")
for size in [200_000, 2_000_000] * 20:
    try:
        history(bytes(size), timeout=120)
        sys.exit("an oversized call succeeded")
    except grpc.RpcError as error:
        assert error.code() == grpc.StatusCode.RESOURCE_EXHAUSTED, error
for _ in range(100):
    # One entry, with the start value 7.
    assert history(b"", timeout=120) == bytes([10, 2, 16, 7])
