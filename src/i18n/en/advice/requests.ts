/** Advice for slow or rejected requests. */

import type { AreaText } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/en/advice/cautions.ts';

const HOW_MANY =
  '{count|request|requests} took longer than etcd expects, which is 100 ms by default.';

const LONGEST = 'The slowest took {worst}.';

const TIMEOUTS = 'The error `request timed out` occurs {timeouts|time|times}.';

const SLOW_DOUBT =
  'A slow disk, a lack of CPU and a slow network all look like this. The logs of all members ' +
  'from the same minutes and the output of `/metrics` would settle it.';

const ALARM_HISTORY = [
  'The NOSPACE alarm was raised at {raisedAt}.',
  'The alarm came back after it was disarmed, and was active {episodes} times in all.',
];

const ALARM_STEPS = {
  listAlarms: 'See whether the alarm is still active.',
  compareSizes: 'Read the current `revision`, and compare `dbSize` with `dbSizeInUse`.',
};

export const requests: AreaText<'requests'> = {
  'quota-exceeded': {
    title: [
      'The database of {member} has exceeded its space quota.',
      'The database has exceeded its space quota.',
    ],
    what: [
      'The quota is {quota}, regardless of the free disk space.',
      'The quota was {oldQuota} when the database exceeded it.',
      'Some members have restarted with a quota of {higherQuota}, but every member needs it.',
      'The input shows no higher quota for {membersBehind}.',
      'A member restarted at {hiddenSince}, and the log does not show its quota since then.',
      ...ALARM_HISTORY,
      'Until the alarm is disarmed, the whole cluster rejects new data, even after a restart.',
      'It was disarmed at {overAt}, but it will return if the database keeps growing.',
      'etcd {silentVersion} does not log when an alarm is disarmed, so it may no longer be active.',
    ],
    steps: ALARM_STEPS,
  },
  'quota-raised': {
    title: [
      'The NOSPACE alarm may still need to be disarmed, which etcd {silentVersion} does not log.',
      'The NOSPACE alarm must still be disarmed, although the quota has been raised.',
    ],
    what: [
      'Until the alarm is disarmed, the whole cluster rejects new data, even after a restart.',
      'The quota is now {quota}.',
      'It was {oldQuota} when the database exceeded it.',
      ...ALARM_HISTORY,
    ],
    steps: {
      ...ALARM_STEPS,
      disarmAlarm:
        'Make sure that every member runs with the new quota, and then disarm the alarm. That ' +
        'clears every alarm, so if one is CORRUPT, repair the data first. If the databases are ' +
        'well below the new quota, you do not need to compact or defragment them. If one is ' +
        'still larger, raise `--quota-backend-bytes` further or reclaim space first.',
    },
  },
  'quota-full-or-alarm': {
    title: ['The database is full again, or the old NOSPACE alarm is still active.'],
    what: [
      'The log shows an alarm after the quota was raised.',
      'The quota is now {quota}.',
      'It was {oldQuota} when the alarm first appeared.',
      'etcd {silentVersion} can raise an alarm without logging it, and does not log when one is ' +
        'disarmed, so compare the database sizes with the quota first.',
      'Until the alarm is disarmed, the whole cluster rejects new data, even after a restart.',
    ],
    steps: {
      compareWithQuota: 'Compare each member’s `dbSize` with the quota, and with `dbSizeInUse`.',
      listAlarms: ALARM_STEPS.listAlarms,
      makeRoom:
        'If a database is close to the quota, it is full again. Reclaim space, or raise ' +
        '`--quota-backend-bytes` further on every member, before you disarm the alarm.',
      disarmIfRoom:
        'If all databases are well below the quota, and every member runs with it, disarm the ' +
        'alarm. That clears every alarm, so if one is CORRUPT, repair the data first.',
    },
  },
  'alarm-fields-missing': {
    title: ['An alarm was raised, but its type could not be read.'],
    what: ['These lines do not show whether it is NOSPACE or CORRUPT.'],
    doubt:
      'The database may have exceeded its quota (NOSPACE), or the members’ data may differ ' +
      '(CORRUPT). Add the full lines, exactly as etcd wrote them.',
    steps: { listAlarms: 'See which alarm is active, if any.' },
  },
  'requests-slow-disk': {
    title: [
      '{allDuring|request was|requests were} slow, and only during the slow writes.',
      '{count} requests were slow, {someDuring} of them during the slow writes.',
      'Requests were slow during the slow writes.',
    ],
    what: [LONGEST, TIMEOUTS, 'Writes wait for the WAL, and linearizable reads queue behind them.'],
    steps: {
      fixDiskFirst: 'Fix the slow disk first, and then check whether any requests are still slow.',
    },
  },
  'requests-slow-pause': {
    title: [
      '{allDuring|request was|requests were} slow, and only during the pause.',
      '{count} requests were slow, {someDuring} of them during the pause.',
      'Requests were slow during the pause.',
    ],
    what: [
      LONGEST,
      'Requests that need a paused member wait until it resumes or a new leader is elected.',
    ],
    steps: {
      removePause: 'Remove the cause of the pause, and give clients the endpoints of all members.',
    },
  },
  'requests-slow-defragmentation': {
    title: [
      '{allDuring|request was|requests were} slow, and only during a defragmentation.',
      '{count} requests were slow, {someDuring} of them during a defragmentation.',
      'Requests were slow during a defragmentation.',
    ],
    what: [
      LONGEST,
      'Defragmentation blocks all reads and writes on the member.',
      'It took up to {blockedFor}.',
    ],
    steps: {
      compareSizes:
        'Compare `dbSize` with `dbSizeInUse`. Defragmentation only frees the difference.',
      defragmentLess:
        'Defragment only when it frees much space, at a quiet time, and one member at a time.' +
        KEEP_QUORUM,
    },
  },
  'requests-slow-compaction': {
    title: [
      '{allDuring|request was|requests were} slow, and only during a compaction.',
      '{count} requests were slow, {someDuring} of them during a compaction.',
      'Requests were slow during a compaction.',
    ],
    what: [
      LONGEST,
      'The compaction took up to {blockedFor}, and each of its batches blocks writes.',
    ],
    doubt:
      'A slow disk would delay both the compaction and the requests. The output of `/metrics` ' +
      'would settle it.',
    steps: {
      compactMoreOften:
        'Compact more often, so that each run has less to delete, or lower ' +
        '`--experimental-compaction-batch-limit` (`--compaction-batch-limit` since etcd 3.6).',
    },
  },
  'requests-slow-large-range': {
    title: ['Large range reads are slow on {member}.', 'Large range reads are slow.'],
    what: [
      HOW_MANY,
      LONGEST,
      'One read returned {keys|key|keys}.',
      'The response size was {megabytes} MB.',
    ],
    doubt: SLOW_DOUBT,
    steps: {
      findClient:
        'Find the client that reads this range. Since etcd 3.5, the `request stats` lines show ' +
        'its address.',
      readInPages:
        'Make the client read in pages with a limit, or watch the range instead of reading it ' +
        'repeatedly.',
    },
  },
  'requests-slow-read-index': {
    title: [
      'Reads on {member} wait too long for the leader.',
      'Reads wait too long for the leader.',
    ],
    what: [
      'Before a linearizable read, the leader must confirm its leadership with a quorum ' +
        '(ReadIndex). That took more than 500 ms.',
      'The slowest request took {worst}.',
    ],
    doubt:
      'The leader may be missing, far away or waiting for its disk. The log of the leader from ' +
      'the same minutes would settle it.',
    steps: {
      readRoundTripMetric: 'Check the round-trip time between the members.',
      restoreMember: 'If a member is down or unreachable, restore it first.',
    },
  },
  'requests-slow': {
    title: ['Requests on {member} are slow.', 'Requests are slow.'],
    what: [HOW_MANY, LONGEST, TIMEOUTS],
    doubt: SLOW_DOUBT,
  },
  'requests-backlog': {
    title: [
      '{member} rejects writes because it cannot apply them fast enough.',
      'etcd rejects writes because it cannot apply them fast enough.',
    ],
    what: [
      'The error `too many requests` appears {count|time|times}.',
      'A member returns it when more than 5,000 committed entries are waiting to be applied.',
    ],
    doubt:
      'The cause may be a burst of writes, expiring leases, a defragmentation or a slow disk. ' +
      'The log of this member from the preceding minutes would settle it.',
    steps: {
      watchBacklog: 'See whether the gap between committed and applied proposals is shrinking.',
      reduceWrites: 'Make clients write less and back off after this error.',
    },
  },
};
