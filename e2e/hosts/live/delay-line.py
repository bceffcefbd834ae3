"""delay-line.py MILLISECONDS DEVICE=ADDRESS…: a network that delays every IPv4 packet, for kernels without netem.

Creates the TUN devices and prints a line. They may then be moved to other network namespaces. A packet that leaves
through any of them arrives, that much later, at the one with its destination's address. A line on standard
input sets the probability that a packet between two devices other than the first is lost.
"""

import collections
import fcntl
import os
import random
import select
import socket
import struct
import sys
import time

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000


def open_tun(name):
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TUN | IFF_NO_PI))
    return device


delay = float(sys.argv[1]) / 1000
pairs = (argument.split("=") for argument in sys.argv[2:])
devices = {socket.inet_aton(address): open_tun(name) for name, address in pairs}
# If busy hosts make the line late, CUBIC takes that for a queue, and leaves slow start (HyStart).
os.nice(-20)
print("ready", flush=True)

loss = 0.0
draws = random.Random(1)
spared = next(iter(devices))
waiting = collections.deque()
while True:
    # Unlike poll, select takes microseconds.
    timeout = max(0, waiting[0][0] - time.monotonic()) if waiting else None
    for device in select.select([sys.stdin, *devices.values()], [], [], timeout)[0]:
        if device is sys.stdin:
            line = sys.stdin.readline()
            if not line:
                sys.exit()
            loss = float(line)
            continue
        packet = os.read(device, 65535)
        if spared not in (packet[12:16], packet[16:20]) and draws.random() < loss:
            continue
        if packet[0] >> 4 == 4 and packet[16:20] in devices:
            waiting.append((time.monotonic() + delay, devices[packet[16:20]], packet))
    while waiting and waiting[0][0] <= time.monotonic():
        os.write(*waiting.popleft()[1:])
