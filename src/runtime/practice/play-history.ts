/** Plays a history that the reachability search found on the Raft core. */

import { assertDefined } from '#base/assert.ts';
import { sharedLength, type LeaderTerm } from '#protocol/practice.ts';
import { isVoting } from '#runtime/practice/random-history.ts';
import { RecordedRun } from '#runtime/practice/recorded-run.ts';

function elect(run: RecordedRun, { term, leader: member, voters }: LeaderTerm): void {
  const { cluster, names } = run;
  if (cluster.member(member).isLeader) run.reboot(member);
  while (cluster.member(member).term < term - 1) run.play({ type: 'timeout', member });
  if (names.some((name) => cluster.network.isCut(member, name)))
    run.play({ type: 'reconnect', member });
  run.play({ type: 'timeout', member });
  run.handleAll(
    'deliver',
    (each) => isVoting(each) && each.message.term === term && [member, ...voters].includes(each.to),
  );
}

function replicate(run: RecordedRun, { leader: member, log, copies }: LeaderTerm): void {
  for (let left = log.length - run.logOf(member).length; left > 0; left--)
    run.play({ type: 'write', member });
  for (const { length, followers } of copies)
    for (const name of followers)
      while (sharedLength(run.logOf(name), log) < length) {
        const next = run.cluster.network.waiting.find(
          (each) => !isVoting(each) && (each.from === name || each.to === name),
        );
        run.handle('deliver', assertDefined(next, `a message for ${name}`));
      }
}

export function playHistory(members: number, history: readonly LeaderTerm[]): RecordedRun {
  const run = new RecordedRun({ members, maxAppendEntries: 1 });
  for (const each of history) {
    elect(run, each);
    replicate(run, each);
    // One move loses all of the leader's remaining messages.
    run.play({ type: 'isolate', member: each.leader });
  }
  return run;
}
