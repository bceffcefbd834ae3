#!/usr/bin/env python3
"""A broadcast that follows Maelstrom's node protocol, using only the standard library.

A node forwards each new item to its neighbors, and sends it again until they acknowledge it. Items therefore survive
lost messages and partitions.

    gossip run --nodes 10 --protocol examples/programs/broadcast.py --live --on processes --loss 0.1
"""

import json
import sys
import threading
import time

RETRY_SECONDS = 0.5


class Node:
    def __init__(self):
        self.id = None
        self.neighbors = []
        self.items = set()
        # Maps (neighbor, item) to the time of the next attempt.
        self.unacknowledged = {}

    def send(self, dest, body):
        # Without the flush, the line would stay in Python's buffer.
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    def reply(self, request, **fields):
        body = request["body"]
        self.send(request["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields})

    def forward(self, neighbor, item):
        self.unacknowledged[neighbor, item] = time.monotonic() + RETRY_SECONDS
        self.send(neighbor, {"type": "forward", "message": item})

    def accept(self, item, sender):
        if item in self.items:
            return
        self.items.add(item)
        for neighbor in self.neighbors:
            if neighbor != sender:
                self.forward(neighbor, item)

    def handle(self, message):
        sender, body = message["src"], message["body"]
        kind = body["type"]
        if kind == "init":
            self.id = body["node_id"]
            self.reply(message)
        elif kind == "topology":
            self.neighbors = body["topology"][self.id]
            self.reply(message)
        elif kind == "broadcast":
            self.accept(body["message"], sender)
            self.reply(message)
        elif kind == "read":
            self.reply(message, messages=sorted(self.items))
        elif kind == "forward":
            self.accept(body["message"], sender)
            self.send(sender, {"type": "ack", "message": body["message"]})
        elif kind == "ack":
            self.unacknowledged.pop((sender, body["message"]), None)
        else:
            print(f"ignored a message of type {kind}", file=sys.stderr)

    def retry(self):
        now = time.monotonic()
        for (neighbor, item), due in list(self.unacknowledged.items()):
            if due <= now:
                self.forward(neighbor, item)


def main():
    node = Node()
    lock = threading.Lock()

    def keep_retrying():
        while True:
            time.sleep(RETRY_SECONDS / 10)
            with lock:
                node.retry()

    threading.Thread(target=keep_retrying, daemon=True).start()
    for line in sys.stdin:
        with lock:
            node.handle(json.loads(line))


if __name__ == "__main__":
    main()
