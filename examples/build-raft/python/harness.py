"""Connects your handlers to `etcd-playground check-raft`. You do not need to change this file."""

import json
import random
import sys

_encode = json.JSONEncoder(separators=(",", ":"), allow_nan=False).encode


class Context:
    """The `ctx` argument of a handler. It is valid during one call only."""

    def __init__(self, call):
        self.id = call["id"]
        self.peers = call["peers"]
        # The most applied entries that the log may keep (step 6), or None if there is no limit.
        self.maxLog = call.get("maxLog")
        self._call = call
        self._random = None
        self._effects = []

    def send(self, to, message):
        """Sends a copy of a dictionary with a string "type" to one of `peers`."""
        self._add(type="send", to=to, message=message)

    def setTimer(self, name, ms):
        """Calls onTimer after `ms` milliseconds. Replaces any timer of the same name."""
        self._add(type="setTimer", name=name, ms=ms)

    def cancelTimer(self, name):
        self._add(type="cancelTimer", name=name)

    def random(self):
        """Returns a number in [0, 1). Use no other source of randomness."""
        if self._random is None:
            self._random = random.Random(self._call["seed"])
        return self._random.random()

    def apply(self, index):
        """Executes a log entry on this member's state machine, and returns the result."""
        persistent = self._call["state"]["persistent"]
        snapshot = persistent.get("snapshot")
        position = index - (snapshot["index"] if snapshot else 0)
        if not 1 <= position < len(persistent["log"]):
            raise IndexError(f"ctx.apply({index}): the log has no entry at this index")
        command = persistent["log"][position]["command"]
        self._add(type="apply", index=index)
        if command is None:
            return ""
        operation = command["operation"]
        key = operation["key"]
        if operation["type"] == "put":
            self._call["store"][key] = operation["value"]
        elif operation["type"] == "append":
            self._call["store"][key] = self.read(key) + operation["value"]
        return self.read(key)

    def read(self, key):
        """Returns the key's value in this member's state machine, which may be stale."""
        return self._call["store"].get(key, "")

    def dump(self):
        """Returns a copy of this member's state machine, for a snapshot."""
        return dict(self._call["store"])

    def restore(self, snapshot):
        """Replaces the state machine. Updating lastApplied and commitIndex is your job."""
        self._add(type="restore", snapshot=snapshot)
        self._call["store"] = dict(snapshot["store"])

    def persist(self):
        """Saves state["persistent"] as this handler leaves it, before its messages are sent."""
        self._add(type="persist")

    def persistLater(self, tag):
        """Starts saving in the background, then calls onPersisted. Messages do not wait."""
        self._add(type="persistLater", tag=tag)

    def reply(self, request, reply):
        """Answers a client with {"ok": True, "value": ...} or {"ok": False, "leaderId": ...}."""
        self._add(type="reply", clientId=request["clientId"], seq=request["seq"], reply=reply)

    def debug(self, text):
        """Adds a line to this event in the report of a failure."""
        self._add(type="debug", text=str(text))

    def _add(self, **effect):
        # Encoding it now keeps later changes to the state out of the message.
        self._effects.append(_encode(effect))


def serve(onStart, onTimer, onMessage, onClientRequest, onPersisted=None, manualDisk=False):
    """Answers calls until standard input is closed."""
    output = sys.stdout
    # Standard output is reserved for the protocol, so print() goes to standard error.
    sys.stdout = sys.stderr
    print(_encode({"protocol": 1, "manualDisk": manualDisk}), file=output, flush=True)
    for line in sys.stdin.buffer:
        call = json.loads(line)
        state, event, ctx = call["state"], call["event"], Context(call)
        if event["type"] == "start":
            onStart(state, ctx)
        elif event["type"] == "timer":
            onTimer(state, ctx, event["name"])
        elif event["type"] == "message":
            onMessage(state, ctx, event["from"], event["message"])
        elif event["type"] == "request":
            onClientRequest(state, ctx, event["request"])
        elif event["type"] == "persisted":
            if onPersisted is None:
                raise TypeError("ctx.persistLater needs a handler: pass onPersisted to serve")
            onPersisted(state, ctx, event["tag"])
        output.write('{"state":%s,"effects":[%s]}\n' % (_encode(state), ",".join(ctx._effects)))
        output.flush()
