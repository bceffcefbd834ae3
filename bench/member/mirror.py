"""mirror.py MILLISECONDS: a network that delays and counts every packet, for a network namespace of its own.

Programs listen on 10.79.0.1, and call each other at 10.79.0.2. A packet to that address comes back after the delay,
with its two addresses swapped, which leaves its checksums valid. Each line on standard input lists the ports whose
packets are lost from then on, and is answered with the counts so far.
"""

import collections
import fcntl
import json
import os
import select
import socket
import struct
import subprocess
import sys
import time

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000
IPV4_WITHOUT_OPTIONS, IP_HEADER, UDP_HEADER = 0x45, 20, 8
SETUP = """link set lo up
addr add 10.79.0.1/32 dev mirror
link set mirror up txqueuelen 10000
route add 10.79.0.2 dev mirror congctl cubic
"""

# If it falls behind, its queue delays calls beyond their deadline, and their retries keep the queue full.
os.nice(-10)
delay = float(sys.argv[1]) / 1000
device = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", b"mirror", IFF_TUN | IFF_NO_PI))
subprocess.run(["ip", "-batch", "-"], input=SETUP, text=True, check=True)

counts = {"bytes": 0, "messages": 0, "wireBytes": 0, "packets": 0}
lost = set()
waiting = collections.deque()


def count(packet):
    header = 4 * (packet[IP_HEADER + 12] >> 4) if packet[9] == socket.IPPROTO_TCP else UDP_HEADER
    payload = len(packet) - IP_HEADER - header
    counts["bytes"] += payload
    counts["messages"] += payload > 0
    counts["wireBytes"] += len(packet)
    counts["packets"] += 1


while True:
    timeout = max(0, waiting[0][0] - time.monotonic()) if waiting else None
    ready = select.select([sys.stdin, device], [], [], timeout)[0]
    if sys.stdin in ready:
        line = sys.stdin.readline()
        if not line:
            sys.exit()
        lost.update(map(int, line.split()))
        print(json.dumps(counts), flush=True)
    if device in ready and (packet := os.read(device, 65535))[0] == IPV4_WITHOUT_OPTIONS:
        count(packet)
        if lost.isdisjoint(struct.unpack_from("!HH", packet, IP_HEADER)):
            waiting.append((time.monotonic() + delay, packet[:12] + packet[16:20] + packet[12:16] + packet[20:]))
    while waiting and waiting[0][0] <= time.monotonic():
        os.write(device, waiting.popleft()[1])
