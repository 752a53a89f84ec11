/**
 * The code to mark for each kind of fact. A kind is left out if its usual cause is a missing
 * statement or an earlier call, because any line of the cited call would then be innocent.
 */

import {
  blameSite,
  caused,
  cutLog,
  everyWrite,
  inLatest,
  skipped,
  together,
  wrote,
  wroteEntry,
  type Finder,
} from '#analysis/build-raft/blame/finders.ts';
import type { FactKind } from '#analysis/build-raft/explain/catalog.ts';
import { messageOf } from '#analysis/build-raft/rules/causes/history.ts';
import { wrongMessage, wrongRejection } from '#analysis/build-raft/blame/wrong-message.ts';

/** These facts only add context, so the fact before them decides. */
export const CONTEXT: ReadonlySet<string> = new Set<FactKind>([
  'during-message',
  'during-timer',
  'during-request',
  'during-restart',
  'during-persisted',
  'vote-lost',
  'entry-lost',
  'vote-cast',
  'votes-were-fair',
  'committed-by',
  'first-applied',
  'newer-request-between',
  'log-shifted',
  'log-all-compacted',
  'entries-inside-snapshot',
]);

const failed =
  (action: 'threw' | 'invalid'): Finder =>
  ({ call }) =>
    call.trace?.failed && blameSite(call, call.trace.failed, 'value', { action, subject: '' });

/** Finds the write that put a nextIndex outside the log, if the failed statement used one. */
const strayNextIndex: Finder = ({ call: last, calls }) => {
  if (last.trace?.failed?.names.includes('nextIndex') !== true) return undefined;
  for (const call of calls.filter(({ member }) => member === last.member).reverse()) {
    const { length } = call.after.persistent.log;
    const write = call.trace?.writes?.findLast(
      ({ path, value }) =>
        path.startsWith('volatile.nextIndex.') && !(Number(value) >= 1 && Number(value) <= length),
    );
    if (write === undefined) continue;
    const evidence = { call, calls, values: {} };
    const doubt = Number(write.value) < 1 ? 'decision' : 'value';
    return wrongMessage(evidence) ?? wrote(write.path, doubt)(evidence);
  }
  return undefined;
};

/** If a failed statement read a missing field of `extra`, its write may be the misspelled one. */
const otherExtraField: Finder = ({ call: last, calls }) => {
  const names = last.trace?.failed?.names ?? [];
  const fields = Object.keys({ ...last.before.persistent.extra, ...last.before.volatile.extra });
  if (!names.includes('extra') || fields.some((field) => names.includes(field))) return undefined;
  for (const call of calls.filter(({ member }) => member === last.member).reverse()) {
    const write = call.trace?.writes?.findLast(({ path }) => path.includes('.extra.'));
    if (write !== undefined) return wrote(write.path, 'value')({ call, calls, values: {} });
  }
  return undefined;
};

const entry = wroteEntry('decision');
const vote = wrote('persistent.votedFor');
const role = wrote('volatile.role');
const commit = wrote('volatile.commitIndex');
const lastApplied = wrote('volatile.lastApplied');
const snapshotIndex = wrote('persistent.snapshot.index', 'value');
const apply = caused((effect, { index = 0 }) => effect.type === 'apply' && effect.index === index);
const restore = caused(({ type }) => type === 'restore');
const reply = caused((effect) => effect.type === 'reply' && effect.reply.ok);
const send = caused(
  (effect, { type = 'RequestVote' }) => effect.type === 'send' && effect.message.type === type,
  'value',
);

/** Solutions keep their votes in a field of their own. */
const countedVote: Finder = (evidence) => {
  const write = evidence.call.trace?.writes?.find(({ path }) => path.includes('.extra.'));
  return write && wrote(write.path, 'acceptance')(evidence);
};

/** A solution may remove duplicates only when it counts. */
const finalTally: Finder = (evidence) => {
  const { member, at } = evidence.call;
  const call = evidence.calls.find(
    (one) => one.member === member && one.at >= at && one.after.volatile.role === 'leader',
  );
  return call && role({ ...evidence, call });
};

/** Finds an entry that was appended behind the one that it should have replaced. */
const appendedInstead: Finder = (evidence) =>
  entry({ ...evidence, values: { index: evidence.call.before.persistent.log.length } });

/** Finds the commit or the reply that relied on an unfinished write. */
const didNotWait: Finder = (evidence) =>
  evidence.call.after.volatile.role === 'leader'
    ? commit(evidence)
    : caused(({ type }) => type === 'send')(evidence);

const firstTally = inLatest(
  ({ before, after }) => after.persistent.currentTerm > before.persistent.currentTerm,
  (evidence) => {
    const write = evidence.call.trace?.writes?.find(({ path }) => /\.extra\..*vote/i.test(path));
    return write && wrote(write.path, 'value')(evidence);
  },
);

/** A read that had to wait depends on the earlier calls that let it go ahead. */
const immediateReply: Finder = (evidence) =>
  evidence.call.event.type === 'request' ? reply(evidence) : undefined;

/** A leader that also asks for confirmation may have been misled by an earlier message. */
const unconfirmedReply: Finder = (evidence) =>
  evidence.call.effects.some(({ type }) => type === 'send') ? undefined : immediateReply(evidence);

export const FINDERS: Readonly<Partial<Record<FactKind, Finder>>> = {
  exception: (evidence) =>
    strayNextIndex(evidence) ?? together(failed('threw'), otherExtraField)(evidence),
  'invalid-argument': failed('threw'),
  'invalid-state': failed('invalid'),

  'term-decreased': wrote('persistent.currentTerm'),
  'leader-challenged': wrongRejection,
  'term-ignored': skipped('currentTerm'),
  'vote-changed': everyWrite('persistent.votedFor'),
  'vote-cleared': vote,
  'vote-withheld': skipped('votedFor'),
  'voted-for-older-log': vote,
  'voted-for-shorter-log': vote,
  'misreported-log': send,
  'field-missing': send,
  'elected-by-minority': together(role, firstTally),
  'elected-alone': together(role, firstTally),
  'won-as-follower': wrote('volatile.role', 'acceptance'),
  'started-as-leader': role,
  'won-on-refusal': countedVote,
  'late-vote': countedVote,
  'repeated-vote': together(countedVote, finalTally),
  'majority-without-leader': together(
    inLatest((call) => messageOf(call)?.['voteGranted'] === true, skipped('leader')),
    firstTally,
  ),

  'obeyed-old-term': wroteEntry('acceptance'),
  'dropped-without-conflict': entry,
  'dropped-on-start': entry,
  'stored-after-conflict': entry,
  'kept-after-conflict': entry,
  'kept-conflict': appendedInstead,
  'stored-elsewhere': entry,
  'created-by-non-leader': entry,
  'created-with-other-term': entry,
  'leader-dropped-entry': entry,

  'index-decreased': wrote('volatile.{field}'),
  'commit-beyond-log': commit,
  'committed-on-minority': commit,
  'committed-old-term': commit,
  'committed-unmatched': commit,
  'committed-ahead': commit,
  'committed-without-leader': commit,
  'counted-wrongly': wrote('volatile.matchIndex.{member}'),
  'counted-old-reply': wrote('volatile.matchIndex.{member}', 'acceptance'),
  'copy-not-recorded': (evidence) =>
    messageOf(evidence.call)?.['success'] === true
      ? skipped('matchIndex')(evidence)
      : wrongRejection(evidence),
  'replicated-not-committed': inLatest(
    (call) => messageOf(call)?.['success'] === true,
    skipped('commitIndex'),
  ),

  'applied-beyond-commit': lastApplied,
  'applied-placeholder': apply,
  'applied-again': apply,
  'applied-out-of-order': apply,
  'applied-unrecorded': apply,
  'applied-twice': apply,
  'replied-before-commit': reply,
  'replied-without-entry': reply,
  'replied-after-overwrite': reply,
  'replied-to-repeat': reply,
  'read-from-non-leader': immediateReply,
  'read-from-old-leader': unconfirmedReply,
  'read-before-catching-up': immediateReply,

  'snapshot-wrong-term': wrote('persistent.snapshot.term', 'value'),
  'snapshot-uncommitted': snapshotIndex,
  'snapshot-of-other-index': snapshotIndex,
  'restored-backward': restore,
  'installed-old-snapshot': wrote('persistent.snapshot.index'),
  'dropped-after-snapshot': cutLog,
  'kept-after-snapshot': cutLog,
  'log-cut-wrongly': cutLog,

  'counted-unclaimed': wrote('volatile.matchIndex.{member}', 'acceptance'),
  'write-unfinished': didNotWait,
  'answered-during-write': didNotWait,
  'write-was-earlier': didNotWait,
};
