"""A node that speaks only the protocols of the original Python implementation, written from their description.

It needs grpcio and a stub (gossip_pb2 on the path). Like the original, it reads each message once, serves one connection
at a time, and fails on a message that it cannot parse. Unlike it, it takes addresses in NEIGHBORS and seeds its picks.
"""

import random
import socket
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from os import environ

import gossip_pb2 as messages
import gossip_pb2_grpc as services
import grpc

NAME = environ["HOSTNAME"]
PORTS = [int(neighbor.split(":")[1]) for neighbor in environ["NEIGHBORS"].split(",")]
history = [int(environ["NODE_VALUE"])]
picks = random.Random(NAME)
stopped = threading.Event()


def send(connection: socket.socket) -> None:
    connection.sendall(f"{NAME}:{history[-1]}".encode())


def receive(connection: socket.socket) -> None:
    _, value = connection.recv(1024).decode().split(":")
    history.append(min(history[-1], int(value)))


def answer_neighbors(listener: socket.socket) -> None:
    while True:
        with listener.accept()[0] as connection:
            receive(connection)
            send(connection)


class Node(services.GossipServicer):
    def Gossip(self, *_):
        with socket.create_connection(("127.0.0.1", picks.choice(PORTS))) as connection:
            send(connection)
            receive(connection)
        return messages.GossipResponse()

    def Reset(self, *_):
        del history[1:]
        return messages.ResetResponse()

    def CurrentValue(self, *_):
        return messages.CurrentValueResponse(value=history[-1])

    def History(self, *_):
        entries = [messages.ValueEntry(participations=count, value=value) for count, value in enumerate(history)]
        return messages.HistoryResponse(value_entries=entries)

    def StopApplication(self, *_):
        stopped.set()
        return messages.StopApplicationResponse()


peer_port = socket.create_server(("127.0.0.1", int(environ["PEER_PORT"])), backlog=1)
threading.Thread(target=answer_neighbors, args=[peer_port], daemon=True).start()
server = grpc.server(ThreadPoolExecutor())
services.add_GossipServicer_to_server(Node(), server)
server.add_insecure_port(f"127.0.0.1:{environ['GRPC_PORT']}")
server.start()
print('{"message":"listening"}', file=sys.stderr, flush=True)
stopped.wait()
server.stop(1).wait()
