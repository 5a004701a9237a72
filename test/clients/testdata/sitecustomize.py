"""Confines the Python clients to loopback.

Ironic looks up the host's name and default route when it starts, and sushy would download a registry that a service
only links to. Both carry on when that fails.
"""
import sys


def confine(event, args):
    if event in ("socket.connect", "socket.sendto") and isinstance(args[1], tuple):
        host = args[1][0]
    elif event in ("socket.getaddrinfo", "socket.gethostbyname", "socket.gethostbyaddr"):
        host = args[0]
    else:
        return
    if host != "127.0.0.1":
        raise PermissionError(f"the client tests use only 127.0.0.1, not {host}")


sys.addaudithook(confine)
sys.modules["_uuid"] = None  # it would ask the host's uuidd
