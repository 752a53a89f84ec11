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

	Success    bool `json:"success,omitempty"`
	MatchIndex int  `json:"matchIndex,omitempty"`

	Snapshot *Snapshot `json:"snapshot,omitempty"`
}

// onStart runs when the member starts, before any other handler.
func onStart(state *State, ctx *Context) {
	// TODO step 4: This also runs after a crash. state.Persistent is as you left it, but
	// state.Volatile is reset and no timer is set. Check that you overwrite nothing persistent, and
	// set up all that other handlers need.
	// TODO step 5: Create a table in state.Volatile.Extra for each client's latest request and its
	// result.
	// TODO step 6: If there is a snapshot, call restoreSnapshot.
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
}

// onPersisted runs when a write that you started with ctx.PersistLater is on disk.
func onPersisted(state *State, ctx *Context, tag int) {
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
}

func onRequestVote(state *State, ctx *Context, request Message) {
	// TODO step 1: Decide whether to vote for the candidate, and send it a RequestVoteReply. You
	// can ignore the logs until step 3.
	// TODO step 3: Grant the vote only if isUpToDate agrees.
}

// isUpToDate checks the election restriction (§5.4.1).
func isUpToDate(state *State, request Message) bool {
	// TODO step 3: Return whether the candidate's log is at least as up-to-date as this member's.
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
}

func stepDown(state *State, ctx *Context, term int) {
	// TODO step 1: Become a follower in term, with no vote cast yet. If you were the leader, think
	// about both timers.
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
	// TODO step 6: If the peer needs an entry that you have discarded, send an InstallSnapshot.
	// TODO step 7: Avoid sending the entries that are already in flight again.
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
	// TODO step 6: A late request may start inside your snapshot.
	// TODO step 7: Add a field to a rejection that says where the conflict starts.
}

func onAppendEntriesReply(state *State, ctx *Context, from MemberID, reply Message) {
	// TODO step 2: On success, record the follower's progress and call advanceCommitIndex. On
	// failure, try again from an earlier entry.
	// TODO step 7: Use the rejection to skip many conflicting entries at once.
}

func advanceCommitIndex(state *State, ctx *Context) {
	// TODO step 2: Commit up to the highest index that a majority has stored, and call
	// applyCommitted.
	// TODO step 3: Counting copies is not safe for every entry (Figure 8).
}

func applyCommitted(state *State, ctx *Context) {
	// TODO step 2: Call ctx.Apply for each committed entry after LastApplied, in order, and update
	// LastApplied. The leader sends each result to its client.
	// TODO step 5: A retried request can be in the log more than once. Apply it only the first
	// time, and answer a retry with the original result. Advance LastApplied even when you skip
	// ctx.Apply.
	// TODO step 6: Call compactLog.
}

// Snapshots (§7)

func snapshotIndex(state *State) int {
	if state.Persistent.Snapshot == nil {
		return 0
	}
	return state.Persistent.Snapshot.Index
}

func lastIndex(state *State) int {
	// TODO step 6: Count the entries that the snapshot replaces. Use lastIndex and entryAt wherever
	// you access the log.
	return len(state.Persistent.Log) - 1
}

func entryAt(state *State, index int) LogEntry {
	// TODO step 6: Log[0] now stands for the snapshot's last entry.
	return state.Persistent.Log[index]
}

func compactLog(state *State, ctx *Context) {
	// TODO step 6: If ctx.MaxLog is not 0 and the log has more applied entries than that, replace
	// them with a snapshot. Include your table of clients.
}

func restoreSnapshot(state *State, ctx *Context, snapshot *Snapshot) {
	// TODO step 6: Call ctx.Restore, and bring the volatile state in line with the snapshot.
}

func onInstallSnapshot(state *State, ctx *Context, request Message) {
	// TODO step 6: Store and restore the snapshot, unless it is outdated. Decide which entries to
	// keep, and answer with an AppendEntriesReply.
}
