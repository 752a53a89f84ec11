/** The briefs and hints of Build Raft's steps. They may contain `**bold**` and `` `code` ``. */

import type { Step } from '#protocol/build-raft/run.ts';

export interface Brief {
  readonly goal: string;
  readonly tasks: readonly string[];
  readonly tests: string;
  /** The parts of the Raft paper to read. */
  readonly sections: string;
  /** From a question to nearly the code. The step's code outline follows the last one. */
  readonly hints: readonly string[];
}

export const englishBriefs: Readonly<Record<Step, Brief>> = {
  1: {
    goal: 'Make the members elect one leader, keep it while it’s reachable, and replace it when it isn’t. There are no clients yet, so the logs stay empty. Types are optional, so you can write plain JavaScript.',
    tasks: [
      'Start an election when the election timer expires. `ctx.setTimer(name, ms)` sets or resets a timer, and `ctx.cancelTimer(name)` cancels it.',
      'Respond to RequestVote, with at most one vote per term.',
      'Become the leader with votes from a majority, and send heartbeats.',
      'Follow the current leader, and step down when any message has a higher term.',
    ],
    tests:
      'The tests run 3 to 5 members. They lose, duplicate and delay messages, partition the network, and change the speed of clocks. No term may have two leaders, no member’s term may decrease, and no vote may change within a term. Once a majority can communicate again, it has 30 simulated seconds to elect a leader that lasts for 5 seconds.',
    sections: '§5.1, §5.2',
    hints: [
      'Follow one election on paper. What does a member change before it requests votes? What must a voter remember afterward? And what happens next if nobody wins?',
      'Begin with terms. In `onMessage`, a higher term in any request or reply means that you adopt that term, clear `votedFor` and become a follower. Then handle the message as usual. Never clear `votedFor` while the term stays the same.',
      'Reset the election timer when you start an election, grant a vote, or receive AppendEntries from the current leader. A new leader cancels it. So a leader that steps down must set it again, and cancel its heartbeat timer.',
      'A reply can arrive twice, or several terms late. Count a vote only while you’re a candidate in the reply’s term. Keep an array of voter IDs instead of a counter, and start each election with just your own ID.',
      "Grant a vote if the request’s term equals `currentTerm`, and `votedFor` is null or already that candidate. Reply either way. In `onAppendEntries`, reject a lower term. Otherwise set `role` to `'follower'`, because you may be a candidate that has just lost.",
      'Here is the core of an election. In your RequestVote, `lastLogIndex` is `log.length - 1`, and `lastLogTerm` is the term of that entry.',
    ],
  },
  2: {
    goal: 'Make the leader accept writes, copy them to the followers, and acknowledge each one once it’s committed. `log[0]` is a placeholder, so indexes start at 1, as in the paper.',
    tasks: [
      'Export `onClientRequest`. The leader appends `{ term, command: request }` to its log. Other members call `ctx.reply(request, { ok: false, leaderId })`.',
      'Send each follower the entries that it lacks, using `nextIndex` and `matchIndex`.',
      'On followers, run the consistency check and replace conflicting entries.',
      'Advance `commitIndex` when a majority has an entry, and pass it on to the followers.',
      'On every member, call `ctx.apply(index)` for committed entries in order, and update `lastApplied`. The call returns a `value`, which the leader sends to the client with `ctx.reply(entry.command, { ok: true, value })`.',
    ],
    tests:
      'Clients send `put` requests while followers fall behind and leaders change, which leaves conflicting logs. Logs that share an entry must agree up to it, committed entries must stay on a majority, and only committed writes may be acknowledged. After the network heals, writes must succeed and reach every member. A new leader may still lack a committed entry. The tests ignore such runs until step 3.',
    sections: '§5.3',
    hints: [
      'Follow one write from the client to its reply. How does the leader learn that a follower has the entry? How does the follower learn that the entry is committed?',
      '`nextIndex` is a guess, and `matchIndex` is a fact. After every election that you win, set them to `log.length` and 0 for each peer. Every AppendEntries, even a heartbeat, carries `log.slice(nextIndex[peer])` and the index and term of the entry just before.',
      'A follower rejects the request if it has no entry at `prevLogIndex`, or one whose term isn’t `prevLogTerm`. It still resets its election timer. The leader then lowers `nextIndex`, never below `matchIndex + 1`, and sends again right away.',
      'What if an old, short AppendEntries arrives after a newer one? Truncate only where an entry’s term really differs. The request vouches for your log only up to `prevLogIndex + entries.length`. Reply with that as `matchIndex`, don’t commit beyond it, and never lower `commitIndex`.',
      'Replies arrive late too. Ignore one unless you’re the leader in its term. Take `matchIndex` from the reply, not from your own log, and never lower it. Index n is committed once a majority, counting you, has stored it.',
      'Here is the follower’s side after the consistency check, and the loop that applies entries.',
    ],
  },
  3: {
    goal: 'Make sure that a committed entry survives every change of leader. So far, a member with an outdated log can win an election and overwrite it. The fix takes only a few lines.',
    tasks: [
      'Send the index and term of your last entry in every RequestVote, as `lastLogIndex` and `lastLogTerm`.',
      'Add the **election restriction**: vote only for a candidate whose log is at least as up-to-date as yours.',
      'Add the **commit rule**: a leader commits an entry by counting copies only if the entry is from its current term.',
    ],
    tests:
      'The tests let members with outdated logs run for election, and steer your cluster toward Figures 7 and 8 of the paper. They check **leader completeness**: an entry committed in one term is in the log of every leader of a later term.',
    sections: '§5.4',
    hints: [
      'A committed entry is on a majority, and a winner needs votes from a majority. At least one member is in both. What can that member do to protect the entry?',
      'A longer log isn’t always more up-to-date. An isolated leader can collect many entries that are never committed. What do their terms reveal?',
      'Compare the terms of the last entries first. Only if they are equal, compare the last indexes. A tie is good enough. Check that your RequestVote carries the term of your last entry, not `currentTerm`.',
      'An entry from an earlier term can be overwritten even when a majority has it, because a rival’s log may end in a higher term. Skip such entries when you count copies, but keep looking at later ones. Committing a later entry commits everything before it.',
      'Here are both rules. A new leader may also append a no-op, `{ term, command: null }`, to commit old entries sooner, but the tests don’t require it.',
    ],
  },
  4: {
    goal: 'Make your members survive crashes. There is no saving code to write: after every handler, the harness saves `state.persistent`, and only then sends your messages. A real server has to get that order right with fsync. Your part is to keep each fact in the right place, and to restart correctly. If your code follows Figure 2, it may pass unchanged.',
    tasks: [
      'Keep everything that must outlive a crash in `state.persistent`, and don’t reset any of it in `onStart`.',
      'In `onStart`, set the election timer and initialize your fields in `state.volatile.extra`.',
      'Expect `commitIndex` and `lastApplied` to restart at 0, with an empty key-value store. The member must apply its log again as it learns the commit index.',
    ],
    tests:
      'The tests crash one, several or all members, often right after a vote or an acknowledgment. Messages sent before a crash can arrive after the restart. All the earlier rules must hold across restarts.',
    sections: '§5.2, §5.3, §5.5',
    hints: [
      'What has a member promised the others when it grants a vote, or acknowledges an entry? Would your member still keep both promises after `onStart` runs again?',
      'Does `onStart` call a helper that clears `votedFor`, such as the one for stepping down? Then a restarted member can vote twice in one term.',
      'A member that crashed as a candidate or leader restarts as a follower in the same term, and old replies can still reach it. Check `role` before you use the votes, `nextIndex` or `matchIndex`, because they are gone.',
      'Don’t save and restore `lastApplied`: the store is empty, so it needs every entry again. Don’t assume that your whole log is committed, either. And the client request behind an entry may be long gone, so applying must not depend on a list of waiting clients.',
      'A correct `onStart` can be this short.',
    ],
  },
  5: {
    goal: 'Make the cluster behave like a single key-value store. Clients now also send `get` and `append`, and repeat a request until it succeeds. If a reply is lost, the same `append` can end up in the log twice.',
    tasks: [
      'Execute each write only once. Its `clientId` and `seq` identify it.',
      'Reply to a repeated write with the result of its first execution.',
      'Never return a stale value for a `get`, even from a leader that has been replaced without knowing it. A `get` that goes through the log, like a write, is safe.',
    ],
    tests:
      'The tests lose and delay requests and replies, so retries reach new leaders and restarted members. They also read from isolated leaders and newly elected ones. No member may apply a write twice, and the results must be **linearizable**: they fit one order of all operations that respects real time.',
    sections: '§8',
    hints: [
      'A leader commits an `append` and crashes before its reply arrives. The client retries at the next leader. How could that member know that the request has already been executed?',
      'A check in `onClientRequest` isn’t enough, because the first copy may be in the log but not yet applied. Detect duplicates when you apply entries. Every member applies the same log, so all of them skip the same entries.',
      'A client has one request open at a time, and `seq` only grows. So remember each client’s latest `seq` and its result. Keep this table in `state.volatile.extra`: like the store, it must start empty after a crash and be rebuilt from the log.',
      'If an entry’s `seq` is at most the remembered one, advance `lastApplied` without calling `ctx.apply`. If it’s equal, the client may still be waiting, so reply with the remembered result. The key’s current value may already be different.',
      'The simplest safe read goes through the log, like a write. For a challenge, use `ctx.read` instead, as in ReadIndex. The leader must have committed an entry in its own term, and a majority must acknowledge a heartbeat sent after the read arrived. Don’t rely on time: clocks can stop.',
      'With reads in the log, this is all that changes.',
    ],
  },
};
