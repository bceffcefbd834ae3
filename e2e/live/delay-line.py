"""delay-line.py MILLISECONDS DEVICE=ADDRESS…: a network that delays every IPv4 packet, for kernels without netem.

Creates the TUN devices and prints a line. They may then be moved to other network namespaces. A packet that leaves
through any of them arrives, that much later, at the one with its destination's address.
"""

import collections
import fcntl
import os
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
print("ready", flush=True)

waiting = collections.deque()
while True:
    # Unlike poll, select takes microseconds.
    timeout = max(0, waiting[0][0] - time.monotonic()) if waiting else None
    for device in select.select(list(devices.values()), [], [], timeout)[0]:
        packet = os.read(device, 65535)
        if packet[0] >> 4 == 4 and packet[16:20] in devices:
            waiting.append((time.monotonic() + delay, devices[packet[16:20]], packet))
    while waiting and waiting[0][0] <= time.monotonic():
        os.write(*waiting.popleft()[1:])
