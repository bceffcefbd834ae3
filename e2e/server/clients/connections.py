"""The grpcio client of connections.ts.

For a line "ADDRESS METHOD", it connects and prints the first answer of the health service. The next line closes the connection.
"""

import sys

import grpc

OPTIONS = [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1)]

for line in sys.stdin:
    address, method = line.split()
    with grpc.insecure_channel(address, OPTIONS) as channel:
        call = channel.unary_stream(f"/grpc.health.v1.Health/{method}")(b"")
        answer = next(call) if method == "Watch" else b"".join(call)
        print(answer.hex(), flush=True)
        next(sys.stdin)
    print("closed", flush=True)
