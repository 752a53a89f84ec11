// The Go starter with every TODO done. It needs the starter's harness.go and go.mod.
package main

const (
	heartbeatMs = 100
	electionMs  = 400
)

const manualDisk = false

// PersistentExtra holds your own fields that survive a crash. Their names must be capitalized.
type PersistentExtra struct{}

// VolatileExtra holds your own fields that are lost in a crash. Their names must be capitalized.
type VolatileExtra struct {
	Votes    map[MemberID]bool
	Sessions map[string]Session
}

// SnapshotExtra holds your own fields in a snapshot (step 6). Their names must be capitalized.
type SnapshotExtra struct {
	Sessions map[string]Session
}

// Session is a client's latest request and its result.
type Session struct {
	Seq   int
	Value string
}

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
	state.Volatile.Extra.Sessions = map[string]Session{}
	if state.Persistent.Snapshot != nil {
		restoreSnapshot(state, ctx, state.Persistent.Snapshot)
	}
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
	if message.Term > state.Persistent.CurrentTerm {
		stepDown(state, ctx, message.Term)
	}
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
	if state.Volatile.Role != "leader" {
		ctx.Reply(request, ClientReply{LeaderID: state.Volatile.LeaderID})
		return
	}
	entry := LogEntry{Term: state.Persistent.CurrentTerm, Command: &request}
	state.Persistent.Log = append(state.Persistent.Log, entry)
	ctx.Persist()
	broadcast(state, ctx)
}

// onPersisted runs when a write that you started with ctx.PersistLater is on disk.
func onPersisted(state *State, ctx *Context, tag int) {
}

// The log, by index

func snapshotIndex(state *State) int {
	if state.Persistent.Snapshot == nil {
		return 0
	}
	return state.Persistent.Snapshot.Index
}

func lastIndex(state *State) int {
	return snapshotIndex(state) + len(state.Persistent.Log) - 1
}

func entryAt(state *State, index int) LogEntry {
	return state.Persistent.Log[index-snapshotIndex(state)]
}

func entriesAfter(state *State, index int) []LogEntry {
	return state.Persistent.Log[index-snapshotIndex(state)+1:]
}

// hasEntry is true inside the snapshot, whose entries are committed and so match the leader's.
func hasEntry(state *State, index, term int) bool {
	if index <= snapshotIndex(state) {
		return true
	}
	return index <= lastIndex(state) && entryAt(state, index).Term == term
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
	state.Persistent.CurrentTerm++
	state.Persistent.VotedFor = ctx.ID
	ctx.Persist()
	state.Volatile.Role, state.Volatile.LeaderID = "candidate", ""
	state.Volatile.Extra.Votes = map[MemberID]bool{ctx.ID: true}
	resetElectionTimer(ctx)
	for _, peer := range ctx.Peers {
		ctx.Send(peer, Message{
			Type: "RequestVote", Term: state.Persistent.CurrentTerm, CandidateID: ctx.ID,
			LastLogIndex: lastIndex(state), LastLogTerm: entryAt(state, lastIndex(state)).Term,
		})
	}
}

func onRequestVote(state *State, ctx *Context, request Message) {
	term, votedFor := state.Persistent.CurrentTerm, state.Persistent.VotedFor
	canVote := votedFor == "" || votedFor == request.CandidateID
	granted := request.Term == term && canVote && isUpToDate(state, request)
	if granted {
		state.Persistent.VotedFor = request.CandidateID
		ctx.Persist()
		resetElectionTimer(ctx)
	}
	ctx.Send(request.CandidateID, Message{Type: "RequestVoteReply", Term: term, VoteGranted: granted})
}

// isUpToDate checks the election restriction (§5.4.1).
func isUpToDate(state *State, request Message) bool {
	if lastTerm := entryAt(state, lastIndex(state)).Term; request.LastLogTerm != lastTerm {
		return request.LastLogTerm > lastTerm
	}
	return request.LastLogIndex >= lastIndex(state)
}

func onRequestVoteReply(state *State, ctx *Context, from MemberID, reply Message) {
	if state.Volatile.Role != "candidate" || reply.Term != state.Persistent.CurrentTerm {
		return
	}
	if reply.VoteGranted {
		state.Volatile.Extra.Votes[from] = true
	}
	if isMajority(ctx, len(state.Volatile.Extra.Votes)) {
		becomeLeader(state, ctx)
	}
}

func becomeLeader(state *State, ctx *Context) {
	state.Volatile.Role, state.Volatile.LeaderID = "leader", ctx.ID
	for _, peer := range ctx.Peers {
		state.Volatile.NextIndex[peer] = lastIndex(state) + 1
		state.Volatile.MatchIndex[peer] = 0
	}
	ctx.CancelTimer("election")
	broadcast(state, ctx)
}

func stepDown(state *State, ctx *Context, term int) {
	if state.Volatile.Role == "leader" {
		ctx.CancelTimer("heartbeat")
		resetElectionTimer(ctx)
	}
	state.Persistent.CurrentTerm, state.Persistent.VotedFor = term, ""
	ctx.Persist()
	state.Volatile.Role, state.Volatile.LeaderID = "follower", ""
}

// Heartbeats and log replication (§5.3)

func broadcast(state *State, ctx *Context) {
	for _, peer := range ctx.Peers {
		sendAppendEntries(state, ctx, peer)
	}
	ctx.SetTimer("heartbeat", heartbeatMs)
}

func sendAppendEntries(state *State, ctx *Context, peer MemberID) {
	previous := state.Volatile.NextIndex[peer] - 1
	if previous < snapshotIndex(state) {
		ctx.Send(peer, Message{
			Type: "InstallSnapshot", Term: state.Persistent.CurrentTerm, LeaderID: ctx.ID,
			Snapshot: state.Persistent.Snapshot,
		})
		return
	}
	ctx.Send(peer, Message{
		Type: "AppendEntries", Term: state.Persistent.CurrentTerm, LeaderID: ctx.ID,
		PrevLogIndex: previous, PrevLogTerm: entryAt(state, previous).Term,
		Entries: entriesAfter(state, previous), LeaderCommit: state.Volatile.CommitIndex,
	})
	// If the entries are lost, the follower rejects the next message.
	state.Volatile.NextIndex[peer] = lastIndex(state) + 1
}

func onAppendEntries(state *State, ctx *Context, request Message) {
	term := state.Persistent.CurrentTerm
	conflictIndex := 0
	reply := func(success bool, matchIndex int) {
		ctx.Send(request.LeaderID, Message{
			Type: "AppendEntriesReply", Term: term, Success: success, MatchIndex: matchIndex,
			ConflictIndex: conflictIndex,
		})
	}
	if request.Term < term {
		reply(false, 0)
		return
	}
	state.Volatile.Role, state.Volatile.LeaderID = "follower", request.LeaderID
	resetElectionTimer(ctx)

	index := request.PrevLogIndex
	if !hasEntry(state, index, request.PrevLogTerm) {
		conflictIndex = findConflict(state, index)
		reply(false, 0)
		return
	}
	for _, entry := range request.Entries {
		index++
		if !hasEntry(state, index, entry.Term) {
			state.Persistent.Log = append(state.Persistent.Log[:index-snapshotIndex(state)], entry)
		}
	}
	if len(request.Entries) > 0 {
		ctx.Persist()
	}
	for state.Volatile.CommitIndex < request.LeaderCommit && state.Volatile.CommitIndex < index {
		state.Volatile.CommitIndex++
	}
	applyCommitted(state, ctx)
	reply(true, index)
}

func findConflict(state *State, prevLogIndex int) int {
	if prevLogIndex > lastIndex(state) {
		return lastIndex(state) + 1
	}
	index, term := prevLogIndex, entryAt(state, prevLogIndex).Term
	for index > state.Volatile.CommitIndex && hasEntry(state, index, term) {
		index--
	}
	return index + 1
}

func onAppendEntriesReply(state *State, ctx *Context, from MemberID, reply Message) {
	if state.Volatile.Role != "leader" || reply.Term != state.Persistent.CurrentTerm {
		return
	}
	next, match := state.Volatile.NextIndex, state.Volatile.MatchIndex
	before := next[from]
	if reply.Success && reply.MatchIndex > match[from] {
		match[from] = reply.MatchIndex
		advanceCommitIndex(state, ctx)
	} else if !reply.Success && reply.ConflictIndex < next[from] {
		next[from] = reply.ConflictIndex
	}
	if next[from] <= match[from] {
		next[from] = match[from] + 1
	}
	if next[from] < before {
		sendAppendEntries(state, ctx, from)
	}
}

func advanceCommitIndex(state *State, ctx *Context) {
	for index := state.Volatile.CommitIndex + 1; index <= lastIndex(state); index++ {
		copies := 1
		for _, peer := range ctx.Peers {
			if state.Volatile.MatchIndex[peer] >= index {
				copies++
			}
		}
		if isMajority(ctx, copies) && hasEntry(state, index, state.Persistent.CurrentTerm) {
			state.Volatile.CommitIndex = index
		}
	}
	applyCommitted(state, ctx)
}

func applyCommitted(state *State, ctx *Context) {
	for state.Volatile.LastApplied < state.Volatile.CommitIndex {
		state.Volatile.LastApplied++
		command := entryAt(state, state.Volatile.LastApplied).Command
		if command == nil {
			continue
		}
		session := state.Volatile.Extra.Sessions[command.ClientID]
		if command.Seq > session.Seq {
			session = Session{Seq: command.Seq, Value: ctx.Apply(state.Volatile.LastApplied)}
			state.Volatile.Extra.Sessions[command.ClientID] = session
		}
		if state.Volatile.Role == "leader" && command.Seq == session.Seq {
			ctx.Reply(*command, ClientReply{OK: true, Value: session.Value})
		}
	}
	compact(state, ctx)
}

// Snapshots (§7)

func storeSnapshot(state *State, ctx *Context, snapshot *Snapshot) {
	log := []LogEntry{{Term: snapshot.Term}}
	if hasEntry(state, snapshot.Index, snapshot.Term) {
		log = append(log, entriesAfter(state, snapshot.Index)...)
	}
	state.Persistent.Snapshot, state.Persistent.Log = snapshot, log
	ctx.Persist()
}

func compact(state *State, ctx *Context) {
	index := state.Volatile.LastApplied
	if ctx.MaxLog > 0 && index-snapshotIndex(state) > ctx.MaxLog {
		storeSnapshot(state, ctx, &Snapshot{
			Index: index, Term: entryAt(state, index).Term, Store: ctx.Dump(),
			Extra: SnapshotExtra{Sessions: copyMap(state.Volatile.Extra.Sessions)},
		})
	}
}

func restoreSnapshot(state *State, ctx *Context, snapshot *Snapshot) {
	ctx.Restore(snapshot)
	state.Volatile.CommitIndex, state.Volatile.LastApplied = snapshot.Index, snapshot.Index
	state.Volatile.Extra.Sessions = copyMap(snapshot.Extra.Sessions)
}

func onInstallSnapshot(state *State, ctx *Context, request Message) {
	reply := Message{Type: "AppendEntriesReply", Term: state.Persistent.CurrentTerm}
	if request.Term == reply.Term {
		state.Volatile.Role, state.Volatile.LeaderID = "follower", request.LeaderID
		resetElectionTimer(ctx)
		if request.Snapshot.Index > state.Volatile.CommitIndex {
			storeSnapshot(state, ctx, request.Snapshot)
			restoreSnapshot(state, ctx, request.Snapshot)
		}
		reply.Success, reply.MatchIndex = true, request.Snapshot.Index
	}
	ctx.Send(request.LeaderID, reply)
}
