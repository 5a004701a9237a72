"""Calls methods of one pyghmi client, which keeps what it has read between them.

Usage: pyghmi_calls.py HOST PORT USER PASSWORD SYSTEM_URI

Each line of the input is a method's name and its arguments. Each line of the output is "ok" or the error's message ID.
"""
import sys

from pyghmi.exceptions import RedfishError
from pyghmi.redfish.command import Command

host, port, user, password, system = sys.argv[1:]
client = Command(host, user, password, verifycallback=lambda _: True, sysurl=system, port=int(port))
for line in sys.stdin:
    # pyghmi reads the System again after a second, which would make the result depend on the machine's speed.
    client._urlcache[system]["vintage"] = float("inf")
    method, *arguments = line.split()
    try:
        getattr(client, method)(*arguments)
        print("ok", flush=True)
    except RedfishError as error:
        print(error.msgid, flush=True)
