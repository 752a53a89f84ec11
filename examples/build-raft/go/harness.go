// Connects your handlers to `etcd-playground check-raft`. You do not need to change this file.

package main

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand"
	"os"
	"runtime"
)

// MemberID is an opaque name such as "s1". The empty string means no member.
type MemberID string

func (id MemberID) MarshalJSON() ([]byte, error) {
	if id == "" {
		return []byte("null"), nil
	}
	return json.Marshal(string(id))
}

type State struct {
	Persistent struct {
		CurrentTerm int      `json:"currentTerm"`
		VotedFor    MemberID `json:"votedFor"`
		// Log[0] is a placeholder that must stay as it is, so the last index is len(Log) - 1.
		Log []LogEntry `json:"log"`
		// Nil until step 6. With a snapshot, Log[i] is the entry at index Snapshot.Index + i, and
		// Log[0] must have the snapshot's term and no command.
		Snapshot *Snapshot       `json:"snapshot,omitempty"`
		Extra    PersistentExtra `json:"extra"`
	} `json:"persistent"`
	Volatile struct {
		// follower, candidate or leader
		Role        string           `json:"role"`
		LeaderID    MemberID         `json:"leaderId"`
		CommitIndex int              `json:"commitIndex"`
		LastApplied int              `json:"lastApplied"`
		NextIndex   map[MemberID]int `json:"nextIndex"`
		MatchIndex  map[MemberID]int `json:"matchIndex"`
		Extra       VolatileExtra    `json:"extra"`
	} `json:"volatile"`
}

type Snapshot struct {
	// The index and term of the last entry that the snapshot replaces.
	Index int `json:"index"`
	Term  int `json:"term"`
	// The state machine after that entry, from ctx.Dump.
	Store map[string]string `json:"store"`
	Extra SnapshotExtra     `json:"extra"`
}

type LogEntry struct {
	Term int `json:"term"`
	// A request exactly as onClientRequest received it, or nil for a no-op.
	Command *ClientRequest `json:"command"`
}

type ClientRequest struct {
	ClientID  string    `json:"clientId"`
	Seq       int       `json:"seq"`
	Operation Operation `json:"operation"`
}

type Operation struct {
	// put, append or get
	Type  string `json:"type"`
	Key   string `json:"key"`
	Value string `json:"value"`
}

// MarshalJSON leaves out the value of a get, so that a request stays exactly as it arrived.
func (operation Operation) MarshalJSON() ([]byte, error) {
	fields := object{"type": operation.Type, "key": operation.Key}
	if operation.Type != "get" {
		fields["value"] = operation.Value
	}
	return json.Marshal(fields)
}

// ClientReply has a Value if OK is true. Otherwise, LeaderID may say where to try again.
type ClientReply struct {
	OK       bool
	Value    string
	LeaderID MemberID
}

// Context is valid during one call only.
type Context struct {
	ID    MemberID
	Peers []MemberID
	// The most applied entries that the log may keep (step 6), or 0 if there is no limit.
	MaxLog int

	call    *call
	random  *rand.Rand
	effects []json.RawMessage
}

// standardFields has the empty values of each of the paper's messages. Message omits empty fields,
// but a failure's report and replay need to show values such as "success": false.
var standardFields = map[string]object{
	"RequestVote":        {"lastLogIndex": 0, "lastLogTerm": 0},
	"RequestVoteReply":   {"voteGranted": false},
	"AppendEntries":      {"prevLogIndex": 0, "prevLogTerm": 0, "entries": []any{}, "leaderCommit": 0},
	"AppendEntriesReply": {"success": false, "matchIndex": 0},
}

// Send sends a copy of the message to one of Peers.
func (ctx *Context) Send(to MemberID, message Message) {
	var fields map[string]json.RawMessage
	check(json.Unmarshal(encode(message), &fields))
	for name, empty := range standardFields[message.Type] {
		if fields[name] == nil {
			fields[name] = encode(empty)
		}
	}
	ctx.add(object{"type": "send", "to": to, "message": fields})
}

// SetTimer calls onTimer after ms milliseconds. It replaces any timer of the same name.
func (ctx *Context) SetTimer(name string, ms float64) {
	ctx.add(object{"type": "setTimer", "name": name, "ms": ms})
}

func (ctx *Context) CancelTimer(name string) {
	ctx.add(object{"type": "cancelTimer", "name": name})
}

// Random returns a number in [0, 1). Use no other source of randomness.
func (ctx *Context) Random() float64 {
	if ctx.random == nil {
		ctx.random = rand.New(rand.NewSource(ctx.call.Seed))
	}
	return ctx.random.Float64()
}

// Apply executes a log entry on this member's state machine, and returns the result.
func (ctx *Context) Apply(index int) string {
	persistent, position := &ctx.call.State.Persistent, index
	if persistent.Snapshot != nil {
		position -= persistent.Snapshot.Index
	}
	if position < 1 || position >= len(persistent.Log) {
		panic(fmt.Sprintf("ctx.Apply(%d): the log has no entry at this index", index))
	}
	command := persistent.Log[position].Command
	ctx.add(object{"type": "apply", "index": index})
	if command == nil {
		return ""
	}
	operation := command.Operation
	switch operation.Type {
	case "put":
		ctx.call.Store[operation.Key] = operation.Value
	case "append":
		ctx.call.Store[operation.Key] += operation.Value
	}
	return ctx.Read(operation.Key)
}

// Read returns the key's value in this member's state machine, which may be stale.
func (ctx *Context) Read(key string) string {
	return ctx.call.Store[key]
}

// Dump returns a copy of this member's state machine, for a snapshot.
func (ctx *Context) Dump() map[string]string {
	return copyMap(ctx.call.Store)
}

// Restore replaces the state machine. Updating LastApplied and CommitIndex is your job.
func (ctx *Context) Restore(snapshot *Snapshot) {
	ctx.add(object{"type": "restore", "snapshot": snapshot})
	ctx.call.Store = copyMap(snapshot.Store)
}

// Persist saves state.Persistent as this handler leaves it, before its messages are sent.
func (ctx *Context) Persist() {
	ctx.add(object{"type": "persist"})
}

// PersistLater starts saving in the background, then calls onPersisted. Messages do not wait.
func (ctx *Context) PersistLater(tag int) {
	ctx.add(object{"type": "persistLater", "tag": tag})
}

// Reply answers a client.
func (ctx *Context) Reply(request ClientRequest, reply ClientReply) {
	body := object{"ok": false, "leaderId": reply.LeaderID}
	if reply.OK {
		body = object{"ok": true, "value": reply.Value}
	}
	ctx.add(object{"type": "reply", "clientId": request.ClientID, "seq": request.Seq, "reply": body})
}

// Debug adds a line to this event in the report of a failure. It formats like fmt.Printf.
func (ctx *Context) Debug(format string, values ...any) {
	ctx.add(object{"type": "debug", "text": fmt.Sprintf(format, values...)})
}

// add encodes the effect now, which keeps later changes to the state out of a message.
func (ctx *Context) add(effect object) {
	ctx.effects = append(ctx.effects, encode(effect))
}

func encode(value any) json.RawMessage {
	encoded, err := json.Marshal(value)
	check(err)
	return encoded
}

// copyMap returns a shallow copy, which is never nil.
func copyMap[K comparable, V any](original map[K]V) map[K]V {
	copied := make(map[K]V, len(original))
	for key, value := range original {
		copied[key] = value
	}
	return copied
}

type object = map[string]any

type call struct {
	ID     MemberID
	Peers  []MemberID
	Seed   int64
	MaxLog int
	State  State
	Store  map[string]string
	Event  struct {
		Type    string
		Name    string
		From    MemberID
		Message Message
		Request ClientRequest
		Tag     int
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	// Handlers run one at a time, so more threads would only add overhead.
	runtime.GOMAXPROCS(1)
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	// Standard output is reserved for the protocol, so fmt.Println goes to standard error.
	os.Stdout = os.Stderr
	check(output.Encode(object{"protocol": 1, "manualDisk": manualDisk}))
	for {
		var next call
		err := input.Decode(&next)
		if err == io.EOF {
			return
		}
		check(err)
		state, event := &next.State, next.Event
		ctx := &Context{ID: next.ID, Peers: next.Peers, MaxLog: next.MaxLog, call: &next}
		ctx.effects = []json.RawMessage{}
		switch event.Type {
		case "start":
			onStart(state, ctx)
		case "timer":
			onTimer(state, ctx, event.Name)
		case "message":
			onMessage(state, ctx, event.From, event.Message)
		case "request":
			onClientRequest(state, ctx, event.Request)
		case "persisted":
			onPersisted(state, ctx, event.Tag)
		}
		check(output.Encode(object{"state": state, "effects": ctx.effects}))
	}
}
