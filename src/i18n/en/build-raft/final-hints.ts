/** The text above the code of each final hint. The build for courses empties this file. */

export const FINAL_HINTS: Readonly<Record<string, string>> = {
  1: 'Here is the core of an election. In your RequestVote, `lastLogIndex` is `log.length - 1`, and `lastLogTerm` is the term of that entry.',
  2: 'Here is the follower’s side after the consistency check, and the loop that applies entries.',
  3: 'Here are both rules. A new leader may also append a no-op, `{ term, command: null }`, to commit old entries sooner, but the tests don’t require it.',
  4: 'A correct `onStart` can be this short.',
  5: 'With reads in the log, this is all that changes. The second part runs for each command.',
  6: 'Here is how to take a snapshot, and how to store your own or the leader’s.',
  7: 'Here are the leader’s changes, and the follower’s search.',
  disk: 'These five calls are enough for steps 1 to 5.',
};
