/** The briefs and hints of Build Raft's steps. They may contain `**bold**` and `` `code` ``. */

import { BUDGETS } from '#protocol/build-raft/efficiency.ts';
import type { Step } from '#protocol/build-raft/run.ts';

export interface Brief {
  readonly goal: string;
  readonly tasks: readonly string[];
  readonly tests: string;
  readonly budgets?: readonly string[];
  /** The parts of the Raft paper to read. */
  readonly sections: string;
  /** From a question to nearly the code. The last hint is in `final-hints.ts`. */
  readonly hints: readonly string[];
}

export const englishBriefs: Readonly<Record<Step | 'disk', Brief>> = {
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
    ],
  },
  6: {
    goal: 'Keep the log from growing forever. Each member replaces its applied entries with a **snapshot**, a copy of its state machine. A follower that needs those entries gets the leader’s snapshot instead.',
    tasks: [
      'Separate indexes from array positions. With a snapshot, `log[i]` is the entry at index `snapshot.index + i`, and `log[0]` is `{ term: snapshot.term, command: null }`. Messages, `commitIndex` and `ctx.apply` still use indexes.',
      'Compact when the log has more than `ctx.maxLog` applied entries, unless that limit is null. Shorten the log, and set `state.persistent.snapshot` to `{ index, term, store: ctx.dump(), extra }`. Your table of clients goes in `extra`.',
      'Send InstallSnapshot to a follower whose next entry has been compacted. It carries the whole snapshot, without the chunks of Figure 13. The follower responds with an AppendEntriesReply whose `matchIndex` is `snapshot.index`.',
      'Call `ctx.restore(snapshot)` when you install a snapshot, and in `onStart`. Then update `commitIndex`, `lastApplied` and your table of clients.',
    ],
    tests:
      'The tests set `ctx.maxLog` to between 4 and 20. They leave followers behind, deliver snapshots and entries late, and restart members after compaction. A snapshot must match the committed entries that it replaces, and the rest of your state must not grow with every write. All the earlier rules still apply.',
    sections: '§7',
    hints: [
      'Which lines of your code assume that an entry’s index is its position in the array? And apart from the store, what did a restarted member rebuild from the entries that you are about to delete?',
      'Write the four log helpers first, and check every use of `log.length`, `log[…]`, `slice` and `splice`. Without a snapshot nothing changes, so step 5 should still pass. Only then add compaction.',
      'The store reflects `lastApplied`, so that is the snapshot’s index. Its term is that entry’s term, not `currentTerm`. Take the remaining entries before you assign the new snapshot, because your helpers depend on it. Copy the table of clients in both directions, so that later writes don’t change the snapshot.',
      'A snapshot can arrive late. If its index is at most your `commitIndex`, just acknowledge it. Otherwise, look for an entry with the same index and term. If you have one, keep the entries after it, since you may have acknowledged them. If not, discard the whole log.',
      'The leader needs InstallSnapshot when `nextIndex[peer] <= snapshot.index`. On a follower, a `prevLogIndex` below the snapshot’s index passes the consistency check, because committed entries always match. Store only the entries after the snapshot.',
    ],
  },
  7: {
    goal: 'Make your Raft fast and economical. Correct code can still send each entry dozens of times, or take hundreds of round trips to repair a log. Run the tests first: the scoreboard shows which budgets you miss.',
    tasks: [
      'Replicate a write as soon as it arrives, and send only heartbeats while the cluster is idle.',
      'Don’t resend the entries that are in flight whenever another request arrives.',
      'Repair a log one term at a time, instead of one entry at a time. A rejection can carry a `conflictIndex` that tells the leader where to try again.',
      'Don’t let a candidate that can’t win postpone your own election.',
    ],
    tests:
      'The tests use three members and no snapshots, and every message takes 5 ms. A message’s size is the length of its JSON. These are the budgets:',
    budgets: [
      `**${BUDGETS.idleMessages} messages** in 10 seconds without clients.`,
      `**${BUDGETS.writeMs} ms** for the median of 20 consecutive puts.`,
      `**${BUDGETS.writeBytes / 1000} kB** for 20 consecutive puts of 5,000 characters.`,
      `**${BUDGETS.burstBytes / 1000} kB** for 40 concurrent puts of 1,000 characters.`,
      `**${BUDGETS.repairMessages} messages** to repair a log that has 200 conflicting entries and lacks 300.`,
      `**${BUDGETS.failoverMs / 1000} seconds** from a leader’s crash to the next successful put, as a median.`,
      `**${BUDGETS.starvation / 1000} seconds** to elect a leader when only two members run, and the one with the outdated log has a clock three times as fast. This assumes election timeouts of at least 100 ms.`,
    ],
    sections: '§5.3, §5.6',
    hints: [
      'Forty requests reach the leader before the first acknowledgment does. How often does it send the first entry? And when a follower rejects a request, what does it know that would save the leader some guesses?',
      'Move `nextIndex` past the entries as soon as you send them. This is **pipelining**. If they are lost, the follower rejects the next heartbeat, and you go back. Only an acknowledgment may raise `matchIndex`, and it must not lower `nextIndex`.',
      'If the follower’s log is too short, `conflictIndex` is its last index plus 1. Otherwise, it’s the first uncommitted index with the same term as the entry at `prevLogIndex`. Add this together with pipelining: going back by one no longer works when every send moves `nextIndex` to the end.',
      'A heartbeat every 100 ms and an election timeout of 400 to 800 ms fit the budgets. Don’t send another request after a success unless there are unsent entries. A follower doesn’t reset its election timer for a higher term alone, or for a vote that it refuses.',
    ],
  },
  disk: {
    goal: 'Decide for yourself when to write to disk, as a real server must. In this harder version of step 4, the harness saves nothing automatically. After a crash, `state.persistent` contains only what you saved. You can do this at any time after step 4.',
    tasks: [
      'Add `export const manualDisk = true`. The manual disk then also applies when you test the other steps.',
      'Call `ctx.persist()` in each handler that changes something that must survive a crash. It saves `state.persistent` as the handler leaves it, before any of that handler’s messages are sent. From step 6 on, this includes snapshots.',
      'For a challenge, write entries in the background with `ctx.persistLater(tag)`, and export `onPersisted(state, ctx, tag)`, which runs when that write is done. The tag is a number that you choose. Messages don’t wait for such a write, so your acknowledgments have to.',
    ],
    tests:
      'The tests repeat steps 1 to 4, delay background writes, and crash members right after they vote, start an election or append entries. A committed entry must be on the disks of a majority, and no term may be won twice, even by the same member.',
    sections: '§5.2, §5.3',
    hints: [
      'Imagine a crash right after each message that you send. What does the receiver now believe about you? Is it still true after you restart?',
      'Find every line that changes `currentTerm`, `votedFor` or `log`. Two are easy to miss, because no reply follows them: a candidate votes for itself, and a leader counts its own copy of an entry.',
      'Saving in every handler is correct, but a real disk would make it slow. A heartbeat that changes nothing needs no write. One `ctx.persist()` anywhere in a handler covers all of its changes.',
      'With `ctx.persistLater`, track the highest index that is on disk. Never acknowledge more than that, even for a heartbeat, and count the leader only up to there. Entries can be replaced during a write, so remember its last index and term, and compare them with the log in `onPersisted`.',
    ],
  },
};
