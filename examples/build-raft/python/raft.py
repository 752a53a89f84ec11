"""Your implementation of Raft. To check step 1, run:

    etcd-playground check-raft --step 1 -- python3 raft.py

Run the tests first and read the failure. Then work through the TODOs, one step at a time.

Every member of the cluster runs this file. The harness calls the handlers one at a time. A handler
changes `state` and acts through `ctx`, whose methods are in harness.py. State, messages and
requests are dictionaries with the fields of api.d.ts, as in state["persistent"]["currentTerm"].
Keep everything that you need to remember in `state`, without sets or class instances: one process
serves all members of many runs.
"""

from harness import serve

HEARTBEAT_MS = 100
ELECTION_MS = 400

# If this is True, or with --manual-disk, only ctx.persist and ctx.persistLater save the state.
MANUAL_DISK = False


def onStart(state, ctx):
    """Runs when the member starts, before any other handler."""
    # TODO step 4: This also runs after a crash. state["persistent"] is as you left it, but
    # state["volatile"] is reset and no timer is set. Check that you overwrite nothing persistent,
    # and set up all that other handlers need.
    # TODO step 5: Create a table in state["volatile"]["extra"] for each client's latest request and
    # its result.
    # TODO step 6: If there is a snapshot, call restoreSnapshot.
    resetElectionTimer(ctx)


def onTimer(state, ctx, name):
    """Runs when a timer expires. A timer fires once, unless you set it again."""
    if name == "election":
        startElection(state, ctx)
    elif name == "heartbeat":
        broadcast(state, ctx)


def onMessage(state, ctx, sender, message):
    """Runs when a message arrives. It may be late, or a duplicate."""
    # TODO step 1: If the message has a higher term, call stepDown first.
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
    # TODO step 2: A leader appends the request to its log and replicates it. Any other member
    # replies with {"ok": False}.


def onPersisted(state, ctx, tag):
    """Runs when a write that you started with ctx.persistLater is on disk."""


# Leader election (§5.2)


def resetElectionTimer(ctx):
    """Replaces the running timer. The random part prevents split votes from repeating forever."""
    ctx.setTimer("election", ELECTION_MS * (1 + ctx.random()))


def isMajority(ctx, count):
    return count > (len(ctx.peers) + 1) / 2


def startElection(state, ctx):
    ctx.debug(f"Election timeout in term {state['persistent']['currentTerm']}")
    # TODO step 1: Become a candidate in the next term, vote for yourself, and send a RequestVote to
    # each of ctx.peers. Keep the votes that you collect in state["volatile"]["extra"]. Plan for an
    # election that has no winner.
    # TODO step 3: Voters now rely on lastLogIndex and lastLogTerm. Check that your RequestVote has
    # the index and term of your last entry.


def onRequestVote(state, ctx, request):
    # TODO step 1: Decide whether to vote for the candidate, and send it a RequestVoteReply. You can
    # ignore the logs until step 3.
    # TODO step 3: Grant the vote only if isUpToDate agrees.
    pass


def isUpToDate(state, request):
    """Checks the election restriction (§5.4.1)."""
    # TODO step 3: Return whether the candidate's log is at least as up-to-date as this member's.
    return True


def onRequestVoteReply(state, ctx, sender, reply):
    # TODO step 1: Count the vote, if it belongs to the election that you are running now. With a
    # majority, call becomeLeader.
    pass


def becomeLeader(state, ctx):
    # TODO step 1: Take the leader's role, stop the election timer, and call broadcast to announce
    # yourself.
    # TODO step 2: Set nextIndex and matchIndex for every peer, before the first broadcast.
    pass


def stepDown(state, ctx, term):
    # TODO step 1: Become a follower in term, with no vote cast yet. If you were the leader, think
    # about both timers.
    pass


# Heartbeats and log replication (§5.3)


def broadcast(state, ctx):
    for peer in ctx.peers:
        sendAppendEntries(state, ctx, peer)
    ctx.setTimer("heartbeat", HEARTBEAT_MS)


def sendAppendEntries(state, ctx, peer):
    # A heartbeat is an AppendEntries without entries. Step 2 fills in the rest.
    # TODO step 2: Send the entries from nextIndex[peer] on, the index and term of the entry before
    # them, and your commit index.
    # TODO step 6: If the peer needs an entry that you have discarded, send an InstallSnapshot.
    # TODO step 7: Avoid sending the entries that are already in flight again.
    ctx.send(peer, {
        "type": "AppendEntries", "term": state["persistent"]["currentTerm"], "leaderId": ctx.id,
        "prevLogIndex": 0, "prevLogTerm": 0, "entries": [], "leaderCommit": 0,
    })


def onAppendEntries(state, ctx, request):
    term = state["persistent"]["currentTerm"]

    def reply(success, matchIndex):
        ctx.send(request["leaderId"], {
            "type": "AppendEntriesReply", "term": term,
            "success": success, "matchIndex": matchIndex,
        })

    # TODO step 1: Reject a leader of an earlier term with reply(False, 0). Otherwise, follow this
    # leader and reset the election timer.
    # TODO step 2: Run the consistency check, store the entries, and reply. Update your commit index
    # from leaderCommit, and call applyCommitted. A successful reply carries the last index that
    # this request covers.
    # TODO step 6: A late request may start inside your snapshot.
    # TODO step 7: Add a field to a rejection that says where the conflict starts.


def onAppendEntriesReply(state, ctx, sender, reply):
    # TODO step 2: On success, record the follower's progress and call advanceCommitIndex. On
    # failure, try again from an earlier entry.
    # TODO step 7: Use the rejection to skip many conflicting entries at once.
    pass


def advanceCommitIndex(state, ctx):
    # TODO step 2: Commit up to the highest index that a majority has stored, and call
    # applyCommitted.
    # TODO step 3: Counting copies is not safe for every entry (Figure 8).
    pass


def applyCommitted(state, ctx):
    # TODO step 2: Call ctx.apply for each committed entry after lastApplied, in order, and update
    # lastApplied. The leader sends each result to its client.
    # TODO step 5: A retried request can be in the log more than once. Apply it only the first time,
    # and answer a retry with the original result. Advance lastApplied even when you skip ctx.apply.
    # TODO step 6: Call compactLog.
    pass


# Snapshots (§7)


def snapshotIndex(state):
    snapshot = state["persistent"].get("snapshot")
    return snapshot["index"] if snapshot else 0


def lastIndex(state):
    # TODO step 6: Count the entries that the snapshot replaces. Use lastIndex and entryAt wherever
    # you access the log.
    return len(state["persistent"]["log"]) - 1


def entryAt(state, index):
    # TODO step 6: log[0] now stands for the snapshot's last entry.
    return state["persistent"]["log"][index]


def compactLog(state, ctx):
    # TODO step 6: If ctx.maxLog is not None and the log has more applied entries than that, replace
    # them with a snapshot. Include your table of clients.
    pass


def restoreSnapshot(state, ctx, snapshot):
    # TODO step 6: Call ctx.restore, and bring the volatile state in line with the snapshot.
    pass


def onInstallSnapshot(state, ctx, request):
    # TODO step 6: Store and restore the snapshot, unless it is outdated. Decide which entries to
    # keep, and answer with an AppendEntriesReply.
    pass


if __name__ == "__main__":
    serve(onStart, onTimer, onMessage, onClientRequest, onPersisted, MANUAL_DISK)
