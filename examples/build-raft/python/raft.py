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
# Otherwise, skip the TODOs that are marked "disk".
MANUAL_DISK = False


def onStart(state, ctx):
    """Runs when the member starts, before any other handler."""
    # TODO step 4: This also runs after a crash. state["persistent"] is as you left it, but
    # state["volatile"] is reset and no timer is set. Check that you overwrite nothing persistent,
    # and set up all that other handlers need.
    # TODO step 5: Create a table in state["volatile"]["extra"] for each client's latest request and
    # its result.
    # TODO step 6: A restart empties the state machine. If there is a snapshot, call
    # restoreSnapshot.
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
    # TODO disk: The leader counts its own copy toward the majority. Make sure that this copy would
    # survive a crash.


def onPersisted(state, ctx, tag):
    """Runs when a write that you started with ctx.persistLater is on disk."""


# The log, by index


def snapshotIndex(state):
    # TODO step 6: Return the last index that the snapshot covers, or 0 without a snapshot. This is
    # the index of log[0].
    return 0


def lastIndex(state):
    # TODO step 6: Return the index of the last entry, counting the entries that the snapshot has
    # replaced.
    return len(state["persistent"]["log"]) - 1


def entryAt(state, index):
    # TODO step 6: Return the entry with this index, which is no longer its position in the array.
    return state["persistent"]["log"][index]


def entriesAfter(state, index):
    # TODO step 6: Return the entries with a higher index than this one.
    return state["persistent"]["log"][index + 1:]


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
    # TODO step 6: Use lastIndex and entryAt instead of positions in the array.
    # TODO disk: A candidate that restarts must not run, or vote, in the same term again.


def onRequestVote(state, ctx, request):
    # TODO step 1: Decide whether to vote for the candidate, and send it a RequestVoteReply. You can
    # ignore the logs until step 3.
    # TODO step 3: Grant the vote only if isUpToDate agrees.
    # TODO disk: The candidate will count this vote even if you crash.
    pass


def isUpToDate(state, request):
    """Checks the election restriction (§5.4.1)."""
    # TODO step 3: Return whether the candidate's log is at least as up-to-date as this member's.
    # TODO step 6: Use lastIndex instead of positions in the array.
    return True


def onRequestVoteReply(state, ctx, sender, reply):
    # TODO step 1: Count the vote, if it belongs to the election that you are running now. With a
    # majority, call becomeLeader.
    pass


def becomeLeader(state, ctx):
    # TODO step 1: Take the leader's role, stop the election timer, and call broadcast to announce
    # yourself.
    # TODO step 2: Set nextIndex and matchIndex for every peer, before the first broadcast.
    # TODO step 6: Use lastIndex instead of positions in the array.
    pass


def stepDown(state, ctx, term):
    # TODO step 1: Become a follower in the given term, with no vote cast yet. If you were the
    # leader, think about both timers.
    # TODO disk: Figure 2 lists the fields that belong on disk. Which of them have just changed?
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
    # TODO step 6: If the snapshot has replaced the entry at nextIndex[peer], send an
    # InstallSnapshot instead. Otherwise, use entryAt and entriesAfter.
    # TODO step 7: Don't send these entries again with the next request. Assume that they arrive,
    # and move nextIndex past them.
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
    # TODO step 6: Convert indexes to positions, also when you truncate. A late request can start
    # inside your snapshot: skip the part that it covers.
    # TODO step 7: Add a conflictIndex from findConflict to a rejection.
    # TODO disk: A successful reply promises that the entries are on disk. Does a heartbeat need a
    # write too?


def findConflict(state, prevLogIndex):
    # TODO step 7: Return the index from which the leader should try again. Your log may be too
    # short, or have the wrong term at prevLogIndex. Skip that whole term, but stay above your
    # commit index.
    return prevLogIndex


def onAppendEntriesReply(state, ctx, sender, reply):
    # TODO step 2: On success, record the follower's progress and call advanceCommitIndex. On
    # failure, try again from an earlier entry.
    # TODO step 7: Later entries may be in flight, so a success must not lower nextIndex.
    # TODO step 7: After a rejection, go back to reply["conflictIndex"]. The reply may be late:
    # never go forward, or below matchIndex + 1.
    pass


def advanceCommitIndex(state, ctx):
    # TODO step 2: Commit up to the highest index that a majority has stored, and call
    # applyCommitted.
    # TODO step 3: Counting copies is not safe for every entry (Figure 8).
    # TODO step 6: Use lastIndex and entryAt instead of positions in the array.
    pass


def applyCommitted(state, ctx):
    # TODO step 2: Call ctx.apply for each committed entry after lastApplied, in order, and update
    # lastApplied. The leader sends each result to its client.
    # TODO step 5: A retried request can be in the log more than once. Apply it only the first time,
    # and answer a retry with the original result. Advance lastApplied even when you skip ctx.apply.
    # TODO step 6: Use entryAt, but keep passing the index to ctx.apply. Call compact after the
    # loop.
    pass


# Snapshots (§7)


def storeSnapshot(state, ctx, snapshot):
    # TODO step 6: Set state["persistent"]["snapshot"], and start the log with {"term":
    # snapshot["term"], "command": None}. Keep the entries after the snapshot only if your entry at
    # snapshot["index"] has the snapshot's term.
    # TODO disk: If you use the manual disk in this step, save the snapshot too.
    pass


def compact(state, ctx):
    # TODO step 6: If ctx.maxLog isn't None and the log has more applied entries than that, pass a
    # snapshot at lastApplied to storeSnapshot. It needs that entry's term, ctx.dump() and a copy of
    # your table of clients.
    pass


def restoreSnapshot(state, ctx, snapshot):
    # TODO step 6: Call ctx.restore. Then set commitIndex, lastApplied and your table of clients
    # from the snapshot.
    pass


def onInstallSnapshot(state, ctx, request):
    # TODO step 6: Check the term and follow the leader, as in onAppendEntries. Store and restore
    # the snapshot, unless you have already committed that far. In both cases, acknowledge
    # snapshot["index"] with an AppendEntriesReply.
    pass


if __name__ == "__main__":
    serve(onStart, onTimer, onMessage, onClientRequest, onPersisted, MANUAL_DISK)
