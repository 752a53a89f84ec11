// Your implementation of Raft. To check step 1, run:
//
//	go build -o raft . && etcd-playground check-raft --step 1 -- ./raft
//
// Run the tests first and read the failure. Then work through the TODOs, one step at a time.
//
// Every member of the cluster runs this file. The harness calls the handlers one at a time. A
// handler changes state and acts through ctx, both of which are defined in harness.go.
// Keep everything that you need to remember in the state: one process serves all members of many
// runs. Loop over ctx.Peers instead of a map, because Go's map order is random.
package main

const (
	heartbeatMs = 100
	electionMs  = 400
)

// If this is true, or with --manual-disk, only ctx.Persist and ctx.PersistLater save the state.
// Otherwise, skip the TODOs that are marked "disk".
const manualDisk = false

// PersistentExtra holds your own fields that survive a crash. Their names must be capitalized.
type PersistentExtra struct{}

// VolatileExtra holds your own fields that are lost in a crash. Their names must be capitalized.
type VolatileExtra struct{}

// SnapshotExtra holds your own fields in a snapshot (step 6). Their names must be capitalized.
type SnapshotExtra struct{}

// Message has the fields of all the paper's messages. You may add fields and types.
type Message struct {
	// RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply or InstallSnapshot
	Type string `json:"type"`
	Term int    `json:"term"`

	CandidateID  MemberID `json:"candidateId,omitempty"`
	LastLogIndex int      `json:"lastLogIndex,omitempty"`
	LastLogTerm  int      `json:"lastLogTerm,omitempty"`

	VoteGranted bool `json:"voteGranted,omitempty"`

	LeaderID     MemberID   `json:"leaderId,omitempty"`
	PrevLogIndex int        `json:"prevLogIndex,omitempty"`
	PrevLogTerm  int        `json:"prevLogTerm,omitempty"`
	Entries      []LogEntry `json:"entries,omitempty"`
	LeaderCommit int        `json:"leaderCommit,omitempty"`

	Success       bool `json:"success,omitempty"`
	MatchIndex    int  `json:"matchIndex,omitempty"`
	ConflictIndex int  `json:"conflictIndex,omitempty"`

	Snapshot *Snapshot `json:"snapshot,omitempty"`
}

// onStart runs when the member starts, before any other handler.
func onStart(state *State, ctx *Context) {
	// TODO step 4: This also runs after a crash. state.Persistent is as you left it, but
	// state.Volatile is reset and no timer is set. Check that you overwrite nothing persistent, and
	// set up all that other handlers need.
	// TODO step 5: Create a table in state.Volatile.Extra for each client's latest request and its
	// result.
	// TODO step 6: A restart empties the state machine. If there is a snapshot, call
	// restoreSnapshot.
	resetElectionTimer(ctx)
}

// onTimer runs when a timer expires. A timer fires once, unless you set it again.
func onTimer(state *State, ctx *Context, name string) {
	switch name {
	case "election":
		startElection(state, ctx)
	case "heartbeat":
		broadcast(state, ctx)
	}
}

// onMessage runs when a message arrives. It may be late, or a duplicate.
func onMessage(state *State, ctx *Context, from MemberID, message Message) {
	// TODO step 1: If the message has a higher term, call stepDown first.
	switch message.Type {
	case "RequestVote":
		onRequestVote(state, ctx, message)
	case "RequestVoteReply":
		onRequestVoteReply(state, ctx, from, message)
	case "AppendEntries":
		onAppendEntries(state, ctx, message)
	case "AppendEntriesReply":
		onAppendEntriesReply(state, ctx, from, message)
	case "InstallSnapshot":
		onInstallSnapshot(state, ctx, message)
	}
}

// onClientRequest runs when a client request arrives. Any member may receive one.
func onClientRequest(state *State, ctx *Context, request ClientRequest) {
	// TODO step 2: A leader appends the request to its log and replicates it. Any other member
	// replies with ClientReply{OK: false}.
	// TODO disk: The leader counts its own copy toward the majority. Make sure that this copy would
	// survive a crash.
}

// onPersisted runs when a write that you started with ctx.PersistLater is on disk.
func onPersisted(state *State, ctx *Context, tag int) {
}

// The log, by index

func snapshotIndex(state *State) int {
	// TODO step 6: Return the last index that the snapshot covers, or 0 without a snapshot. This is
	// the index of Log[0].
	return 0
}

func lastIndex(state *State) int {
	// TODO step 6: Return the index of the last entry, counting the entries that the snapshot has
	// replaced.
	return len(state.Persistent.Log) - 1
}

func entryAt(state *State, index int) LogEntry {
	// TODO step 6: Return the entry with this index, which is no longer its position in the array.
	return state.Persistent.Log[index]
}

func entriesAfter(state *State, index int) []LogEntry {
	// TODO step 6: Return the entries with a higher index than this one.
	return state.Persistent.Log[index+1:]
}

// Leader election (§5.2)

// resetElectionTimer replaces the running election timer. The random part prevents split votes
// from repeating forever.
func resetElectionTimer(ctx *Context) {
	ctx.SetTimer("election", electionMs*(1+ctx.Random()))
}

func isMajority(ctx *Context, count int) bool {
	return count > (len(ctx.Peers)+1)/2
}

func startElection(state *State, ctx *Context) {
	ctx.Debug("Election timeout in term %d", state.Persistent.CurrentTerm)
	// TODO step 1: Become a candidate in the next term, vote for yourself, and send a RequestVote
	// to each of ctx.Peers. Keep the votes that you collect in state.Volatile.Extra. Plan for an
	// election that has no winner.
	// TODO step 3: Voters now rely on LastLogIndex and LastLogTerm. Check that your RequestVote has
	// the index and term of your last entry.
	// TODO step 6: Use lastIndex and entryAt instead of positions in the array.
	// TODO disk: A candidate that restarts must not run, or vote, in the same term again.
}

func onRequestVote(state *State, ctx *Context, request Message) {
	// TODO step 1: Decide whether to vote for the candidate, and send it a RequestVoteReply. You
	// can ignore the logs until step 3.
	// TODO step 3: Grant the vote only if isUpToDate agrees.
	// TODO disk: The candidate will count this vote even if you crash.
}

// isUpToDate checks the election restriction (§5.4.1).
func isUpToDate(state *State, request Message) bool {
	// TODO step 3: Return whether the candidate's log is at least as up-to-date as this member's.
	// TODO step 6: Use lastIndex instead of positions in the array.
	return true
}

func onRequestVoteReply(state *State, ctx *Context, from MemberID, reply Message) {
	// TODO step 1: Count the vote, if it belongs to the election that you are running now. With a
	// majority, call becomeLeader.
}

func becomeLeader(state *State, ctx *Context) {
	// TODO step 1: Take the leader's role, stop the election timer, and call broadcast to announce
	// yourself.
	// TODO step 2: Set NextIndex and MatchIndex for every peer, before the first broadcast.
	// TODO step 6: Use lastIndex instead of positions in the array.
}

func stepDown(state *State, ctx *Context, term int) {
	// TODO step 1: Become a follower in the given term, with no vote cast yet. If you were the
	// leader, think about both timers.
	// TODO disk: Figure 2 lists the fields that belong on disk. Which of them have just changed?
}

// Heartbeats and log replication (§5.3)

func broadcast(state *State, ctx *Context) {
	for _, peer := range ctx.Peers {
		sendAppendEntries(state, ctx, peer)
	}
	ctx.SetTimer("heartbeat", heartbeatMs)
}

func sendAppendEntries(state *State, ctx *Context, peer MemberID) {
	// A heartbeat is an AppendEntries without entries. Step 2 fills in the rest.
	// TODO step 2: Send the entries from NextIndex[peer] on, the index and term of the entry before
	// them, and your commit index.
	// TODO step 6: If the snapshot has replaced the entry at NextIndex[peer], send an
	// InstallSnapshot instead. Otherwise, use entryAt and entriesAfter.
	// TODO step 7: Don't send these entries again with the next request. Assume that they arrive,
	// and move NextIndex past them.
	ctx.Send(peer, Message{
		Type: "AppendEntries", Term: state.Persistent.CurrentTerm, LeaderID: ctx.ID,
		PrevLogIndex: 0, PrevLogTerm: 0, Entries: nil, LeaderCommit: 0,
	})
}

func onAppendEntries(state *State, ctx *Context, request Message) {
	term := state.Persistent.CurrentTerm
	reply := func(success bool, matchIndex int) {
		ctx.Send(request.LeaderID, Message{
			Type: "AppendEntriesReply", Term: term, Success: success, MatchIndex: matchIndex,
		})
	}
	_ = reply // Delete this line once you call reply.

	// TODO step 1: Reject a leader of an earlier term with reply(false, 0). Otherwise, follow this
	// leader and reset the election timer.
	// TODO step 2: Run the consistency check, store the entries, and reply. Update your commit
	// index from LeaderCommit, and call applyCommitted. A successful reply carries the last index
	// that this request covers.
	// TODO step 6: Convert indexes to positions, also when you truncate. A late request can start
	// inside your snapshot: skip the part that it covers.
	// TODO step 7: Add a ConflictIndex from findConflict to a rejection.
	// TODO disk: A successful reply promises that the entries are on disk. Does a heartbeat need a
	// write too?
}

func findConflict(state *State, prevLogIndex int) int {
	// TODO step 7: Return the index from which the leader should try again. Your log may be too
	// short, or have the wrong term at PrevLogIndex. Skip that whole term, but stay above your
	// commit index.
	return prevLogIndex
}

func onAppendEntriesReply(state *State, ctx *Context, from MemberID, reply Message) {
	// TODO step 2: On success, record the follower's progress and call advanceCommitIndex. On
	// failure, try again from an earlier entry.
	// TODO step 7: Later entries may be in flight, so a success must not lower NextIndex.
	// TODO step 7: After a rejection, go back to reply.ConflictIndex. The reply may be late: never
	// go forward, or below MatchIndex + 1.
}

func advanceCommitIndex(state *State, ctx *Context) {
	// TODO step 2: Commit up to the highest index that a majority has stored, and call
	// applyCommitted.
	// TODO step 3: Counting copies is not safe for every entry (Figure 8).
	// TODO step 6: Use lastIndex and entryAt instead of positions in the array.
}

func applyCommitted(state *State, ctx *Context) {
	// TODO step 2: Call ctx.Apply for each committed entry after LastApplied, in order, and update
	// LastApplied. The leader sends each result to its client.
	// TODO step 5: A retried request can be in the log more than once. Apply it only the first
	// time, and answer a retry with the original result. Advance LastApplied even when you skip
	// ctx.Apply.
	// TODO step 6: Use entryAt, but keep passing the index to ctx.Apply. Call compact after the
	// loop.
}

// Snapshots (§7)

func storeSnapshot(state *State, ctx *Context, snapshot *Snapshot) {
	// TODO step 6: Set state.Persistent.Snapshot, and start the log with LogEntry{Term:
	// snapshot.Term}. Keep the entries after the snapshot only if your entry at snapshot.Index has
	// the snapshot's term.
	// TODO disk: If you use the manual disk in this step, save the snapshot too.
}

func compact(state *State, ctx *Context) {
	// TODO step 6: If ctx.MaxLog isn't 0 and the log has more applied entries than that, pass a
	// snapshot at LastApplied to storeSnapshot. It needs that entry's term, ctx.Dump() and a copy
	// of your table of clients.
}

func restoreSnapshot(state *State, ctx *Context, snapshot *Snapshot) {
	// TODO step 6: Call ctx.Restore. Then set CommitIndex, LastApplied and your table of clients
	// from the snapshot.
}

func onInstallSnapshot(state *State, ctx *Context, request Message) {
	// TODO step 6: Check the term and follow the leader, as in onAppendEntries. Store and restore
	// the snapshot, unless you have already committed that far. In both cases, acknowledge
	// snapshot.Index with an AppendEntriesReply.
}
