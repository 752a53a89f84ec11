"""The Python starter with every TODO done. It needs the starter's harness.py."""

from harness import serve

HEARTBEAT_MS = 100
ELECTION_MS = 400

MANUAL_DISK = False


def onStart(state, ctx):
    """Runs when the member starts, before any other handler."""
    state["volatile"]["extra"]["sessions"] = {}
    if "snapshot" in state["persistent"]:
        restoreSnapshot(state, ctx, state["persistent"]["snapshot"])
    resetElectionTimer(ctx)


def onTimer(state, ctx, name):
    """Runs when a timer expires. A timer fires once, unless you set it again."""
    if name == "election":
        startElection(state, ctx)
    elif name == "heartbeat":
        broadcast(state, ctx)


def onMessage(state, ctx, sender, message):
    """Runs when a message arrives. It may be late, or a duplicate."""
    if message["term"] > state["persistent"]["currentTerm"]:
        stepDown(state, ctx, message["term"])
    if message["type"] == "RequestVote":
        onRequestVote(state, ctx, message)
    elif message["type"] == "RequestVoteReply":
        onRequestVoteReply(state, ctx, sender, message)
    elif message["type"] == "AppendEntries":
        onAppendEntries(state, ctx, message)
    elif message["type"] == "AppendEntriesReply":
        onAppendEntriesReply(state, ctx, sender, message)
    elif message["type"] == "InstallSnapshot":
        onInstallSnapshot(state, ctx, message)


def onClientRequest(state, ctx, request):
    """Runs when a client request arrives. Any member may receive one."""
    persistent, volatile = state["persistent"], state["volatile"]
    if volatile["role"] != "leader":
        ctx.reply(request, {"ok": False, "leaderId": volatile["leaderId"]})
        return
    persistent["log"].append({"term": persistent["currentTerm"], "command": request})
    ctx.persist()
    broadcast(state, ctx)


def onPersisted(state, ctx, tag):
    """Runs when a write that you started with ctx.persistLater is on disk."""


# The log, by index


def snapshotIndex(state):
    snapshot = state["persistent"].get("snapshot")
    return snapshot["index"] if snapshot else 0


def lastIndex(state):
    return snapshotIndex(state) + len(state["persistent"]["log"]) - 1


def entryAt(state, index):
    return state["persistent"]["log"][index - snapshotIndex(state)]


def entriesAfter(state, index):
    return state["persistent"]["log"][index - snapshotIndex(state) + 1:]


def hasEntry(state, index, term):
    """Entries inside the snapshot are committed, so they match the leader's."""
    if index <= snapshotIndex(state):
        return True
    return index <= lastIndex(state) and entryAt(state, index)["term"] == term


# Leader election (§5.2)


def resetElectionTimer(ctx):
    """Replaces the running timer. The random part prevents split votes from repeating forever."""
    ctx.setTimer("election", ELECTION_MS * (1 + ctx.random()))


def isMajority(ctx, count):
    return count > (len(ctx.peers) + 1) / 2


def startElection(state, ctx):
    persistent, volatile = state["persistent"], state["volatile"]
    persistent["currentTerm"] += 1
    persistent["votedFor"] = ctx.id
    ctx.persist()
    volatile.update(role="candidate", leaderId=None)
    volatile["extra"]["votes"] = [ctx.id]
    resetElectionTimer(ctx)
    for peer in ctx.peers:
        ctx.send(peer, {
            "type": "RequestVote", "term": persistent["currentTerm"], "candidateId": ctx.id,
            "lastLogIndex": lastIndex(state), "lastLogTerm": persistent["log"][-1]["term"],
        })


def onRequestVote(state, ctx, request):
    persistent, candidate = state["persistent"], request["candidateId"]
    term = persistent["currentTerm"]
    canVote = persistent["votedFor"] in (None, candidate)
    granted = request["term"] == term and canVote and isUpToDate(state, request)
    if granted:
        persistent["votedFor"] = candidate
        ctx.persist()
        resetElectionTimer(ctx)
    ctx.send(candidate, {"type": "RequestVoteReply", "term": term, "voteGranted": granted})


def isUpToDate(state, request):
    """Checks the election restriction (§5.4.1)."""
    own = (state["persistent"]["log"][-1]["term"], lastIndex(state))
    return (request["lastLogTerm"], request["lastLogIndex"]) >= own


def onRequestVoteReply(state, ctx, sender, reply):
    volatile = state["volatile"]
    if volatile["role"] != "candidate" or reply["term"] != state["persistent"]["currentTerm"]:
        return
    votes = volatile["extra"]["votes"]
    if reply["voteGranted"] and sender not in votes:
        votes.append(sender)
    if isMajority(ctx, len(votes)):
        becomeLeader(state, ctx)


def becomeLeader(state, ctx):
    volatile = state["volatile"]
    volatile.update(role="leader", leaderId=ctx.id)
    for peer in ctx.peers:
        volatile["nextIndex"][peer] = lastIndex(state) + 1
        volatile["matchIndex"][peer] = 0
    ctx.cancelTimer("election")
    broadcast(state, ctx)


def stepDown(state, ctx, term):
    if state["volatile"]["role"] == "leader":
        ctx.cancelTimer("heartbeat")
        resetElectionTimer(ctx)
    state["persistent"].update(currentTerm=term, votedFor=None)
    ctx.persist()
    state["volatile"].update(role="follower", leaderId=None)


# Heartbeats and log replication (§5.3)


def broadcast(state, ctx):
    for peer in ctx.peers:
        sendAppendEntries(state, ctx, peer)
    ctx.setTimer("heartbeat", HEARTBEAT_MS)


def sendAppendEntries(state, ctx, peer):
    persistent, volatile = state["persistent"], state["volatile"]
    previous = volatile["nextIndex"][peer] - 1
    if previous < snapshotIndex(state):
        ctx.send(peer, {
            "type": "InstallSnapshot", "term": persistent["currentTerm"], "leaderId": ctx.id,
            "snapshot": persistent["snapshot"],
        })
        return
    ctx.send(peer, {
        "type": "AppendEntries", "term": state["persistent"]["currentTerm"], "leaderId": ctx.id,
        "prevLogIndex": previous, "prevLogTerm": entryAt(state, previous)["term"],
        "entries": entriesAfter(state, previous), "leaderCommit": volatile["commitIndex"],
    })
    # If the entries are lost, the follower rejects the next message.
    volatile["nextIndex"][peer] = lastIndex(state) + 1


def onAppendEntries(state, ctx, request):
    term = state["persistent"]["currentTerm"]

    def reply(success, matchIndex, conflictIndex=0):
        ctx.send(request["leaderId"], {
            "type": "AppendEntriesReply", "term": term,
            "success": success, "matchIndex": matchIndex, "conflictIndex": conflictIndex,
        })

    log, volatile = state["persistent"]["log"], state["volatile"]
    if request["term"] < term:
        return reply(False, 0)
    volatile.update(role="follower", leaderId=request["leaderId"])
    resetElectionTimer(ctx)

    index = request["prevLogIndex"]
    if not hasEntry(state, index, request["prevLogTerm"]):
        return reply(False, 0, findConflict(state, index))
    for entry in request["entries"]:
        index += 1
        if not hasEntry(state, index, entry["term"]):
            log[index - snapshotIndex(state):] = [entry]
    if request["entries"]:
        ctx.persist()
    volatile["commitIndex"] = max(volatile["commitIndex"], min(request["leaderCommit"], index))
    applyCommitted(state, ctx)
    reply(True, index)


def findConflict(state, prevLogIndex):
    if prevLogIndex > lastIndex(state):
        return lastIndex(state) + 1
    index, term = prevLogIndex, entryAt(state, prevLogIndex)["term"]
    while index > state["volatile"]["commitIndex"] and hasEntry(state, index, term):
        index -= 1
    return index + 1


def onAppendEntriesReply(state, ctx, sender, reply):
    volatile = state["volatile"]
    if volatile["role"] != "leader" or reply["term"] != state["persistent"]["currentTerm"]:
        return
    nextIndex, matchIndex = volatile["nextIndex"], volatile["matchIndex"]
    if reply["success"]:
        matchIndex[sender] = max(matchIndex[sender], reply["matchIndex"])
        nextIndex[sender] = max(nextIndex[sender], matchIndex[sender] + 1)
        advanceCommitIndex(state, ctx)
    elif (retry := max(matchIndex[sender] + 1, reply["conflictIndex"])) < nextIndex[sender]:
        nextIndex[sender] = retry
        sendAppendEntries(state, ctx, sender)


def advanceCommitIndex(state, ctx):
    volatile = state["volatile"]
    for index in range(volatile["commitIndex"] + 1, lastIndex(state) + 1):
        copies = 1 + sum(volatile["matchIndex"][peer] >= index for peer in ctx.peers)
        if isMajority(ctx, copies) and hasEntry(state, index, state["persistent"]["currentTerm"]):
            volatile["commitIndex"] = index
    applyCommitted(state, ctx)


def applyCommitted(state, ctx):
    volatile = state["volatile"]
    sessions = volatile["extra"]["sessions"]
    while volatile["lastApplied"] < volatile["commitIndex"]:
        volatile["lastApplied"] += 1
        command = entryAt(state, volatile["lastApplied"])["command"]
        if command is None:
            continue
        client, seq = command["clientId"], command["seq"]
        if client not in sessions or seq > sessions[client]["seq"]:
            sessions[client] = {"seq": seq, "value": ctx.apply(volatile["lastApplied"])}
        if volatile["role"] == "leader" and seq == sessions[client]["seq"]:
            ctx.reply(command, {"ok": True, "value": sessions[client]["value"]})
    compact(state, ctx)


# Snapshots (§7)


def storeSnapshot(state, ctx, snapshot):
    index, term = snapshot["index"], snapshot["term"]
    rest = entriesAfter(state, index) if hasEntry(state, index, term) else []
    state["persistent"].update(snapshot=snapshot, log=[{"term": term, "command": None}] + rest)
    ctx.persist()


def compact(state, ctx):
    index = state["volatile"]["lastApplied"]
    if ctx.maxLog is not None and index - snapshotIndex(state) > ctx.maxLog:
        storeSnapshot(state, ctx, {
            "index": index, "term": entryAt(state, index)["term"], "store": ctx.dump(),
            "extra": {"sessions": dict(state["volatile"]["extra"]["sessions"])},
        })


def restoreSnapshot(state, ctx, snapshot):
    ctx.restore(snapshot)
    state["volatile"].update(commitIndex=snapshot["index"], lastApplied=snapshot["index"])
    state["volatile"]["extra"]["sessions"] = dict(snapshot["extra"]["sessions"])


def onInstallSnapshot(state, ctx, request):
    term, snapshot = state["persistent"]["currentTerm"], request["snapshot"]
    success = request["term"] == term
    if success:
        state["volatile"].update(role="follower", leaderId=request["leaderId"])
        resetElectionTimer(ctx)
        if snapshot["index"] > state["volatile"]["commitIndex"]:
            storeSnapshot(state, ctx, snapshot)
            restoreSnapshot(state, ctx, snapshot)
    ctx.send(request["leaderId"], {
        "type": "AppendEntriesReply", "term": term, "success": success,
        "matchIndex": snapshot["index"] if success else 0, "conflictIndex": 0,
    })


if __name__ == "__main__":
    serve(onStart, onTimer, onMessage, onClientRequest, onPersisted, MANUAL_DISK)
