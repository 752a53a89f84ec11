/** The code to mark for each fact about a measure that is over its budget. */

import {
  allOf,
  called,
  context,
  either,
  inLast,
  inNext,
  type Finder,
  inLatest,
  lacking,
  skipped,
  top,
  wrote,
  type CallTest,
  type FinderTable,
} from '#analysis/build-raft/blame/finders.ts';
import {
  branch,
  isMessage,
  progress,
  receives,
  victory,
} from '#analysis/build-raft/blame/liveness-finders.ts';
import {
  expiredTimer,
  feeds,
  inSender,
  received,
  sent,
  withHistory,
} from '#analysis/build-raft/blame/origins.ts';
import type { EFFICIENCY } from '#analysis/build-raft/explain/en/efficiency.ts';
import type { HandlerRan } from '#protocol/build-raft/run.ts';

const commits: CallTest = ({ before, after }) =>
  after.volatile.commitIndex > before.volatile.commitIndex;
const campaigns: CallTest = ({ before, after }) =>
  after.volatile.role === 'candidate' &&
  after.persistent.currentTerm > before.persistent.currentTerm;

const tooOften = allOf(expiredTimer, sent('occasion'));
const heldEntry = allOf(context, expiredTimer, top(4, sent('occasion')));
const toReceiver = ({ to }: { readonly to: string }, { receiver }: Record<string, unknown>) =>
  to === receiver;
const resent = allOf(
  top(6, withHistory(sent('value', toReceiver))),
  top(3, sent('omission', toReceiver)),
  top(3, inNext(receives('member', 'receiver'), progress)),
);

/** A solution with one ticking timer counts down to its election in its state. */
const electionTimeout = allOf(
  expiredTimer,
  top(6, withHistory(wrote('persistent.currentTerm', 'occasion'))),
);

/** Finds the code with which a message restarts such a countdown. */
const postponement: Finder = (evidence) => {
  const names = wrote('persistent.currentTerm', 'occasion')(evidence)?.names ?? [];
  const restart = ({ trace }: HandlerRan) => trace?.writes?.find((write) => feeds(write, names));
  return inLast(
    (call, values) => receives('member', 'outdated')(call, values) && restart(call) !== undefined,
    (last) => wrote(restart(last.call)?.path ?? '', 'occasion')(last),
  )(evidence);
};

const retries: CallTest = (call, values) =>
  receives('member', 'follower')(call, values) &&
  call.before.volatile.role === 'leader' &&
  call.effects.some(({ type }) => type === 'send') &&
  call.trace?.writes?.length !== 0;

export const EFFICIENCY_FINDERS: FinderTable<typeof EFFICIENCY> = {
  'put-stalled': 'summary',
  'busy-when-idle': 'summary',
  'sent-on-timer': tooOften,
  'sent-on-many-timers': tooOften,
  'sent-on-reply': sent('occasion'),

  'slow-puts': 'summary',
  'put-stages': allOf(
    lacking('ctx.send', branch),
    called('setTimer', 'decision'),
    skipped('ctx.send'),
  ),
  'entry-waited-for-timer': heldEntry,
  'entry-waited': heldEntry,
  'slow-commit': allOf(
    top(4, wrote('volatile.commitIndex', 'occasion')),
    expiredTimer,
    either(inSender(allOf(expiredTimer, top(3, sent('occasion')))), inLatest(isMessage, branch)),
  ),
  'slow-reply': allOf(
    top(4, called('reply', 'occasion')),
    expiredTimer,
    inLatest(commits, allOf(skipped('ctx.apply'), wrote('volatile.commitIndex', 'omission'))),
  ),

  'heavy-puts': 'summary',
  'heavy-burst': 'summary',
  'bytes-by-type': sent('value', ({ message }, { type }) => message.type === type),
  'value-repeated': sent('value', toReceiver),
  'resent-late': resent,
  'resent-in-flight': resent,
  'resent-on-reply': allOf(top(4, progress), resent),
  'resent-on-timer': allOf(resent, expiredTimer),
  'resent-after-success': progress,

  'costly-repair': 'summary',
  'endless-repair': 'summary',
  'repair-stalled': 'summary',
  'slow-backup': inNext(retries, allOf(top(5, progress), top(5, received('value')))),
  'constant-backup': 'context',
  'probe-repeated': progress,
  'hint-ignored': progress,
  'hint-too-short': sent('value'),
  'slow-transfer': received('value', withHistory),

  'slow-failover': 'summary',
  'failover-stages': 'summary',
  'late-campaign': electionTimeout,
  'slow-election': inLatest(campaigns, allOf(called('setTimer', 'value'), electionTimeout)),
  'slow-first-put': allOf(victory, called('setTimer', 'value')),
  starved: 'summary',
  'futile-campaigns': allOf(postponement, top(4, electionTimeout)),
  'postponed-by': 'context',
  'reset-without-vote': called('setTimer', 'occasion'),
};
