/** Advice for slow disks, pauses and clock drift. */

import type { AreaText } from '#analysis/findings/advice.ts';

const LOST_AT = 'It stepped down as the leader at {lostAt}.';

const EPISODES = 'The warnings came in {episodes} separate episodes.';

const CLOCK_EFFECT =
  'Raft does not depend on synchronized clocks, but certificate checks, JWT expiry and log ' +
  'timestamps do.';

const CLOCK_DOUBT =
  'A slow response to a probe causes the same warning. A real offset is logged every 30 seconds ' +
  'with about the same value, so a few more minutes of this log would settle it.';

export const performance: AreaText<'performance'> = {
  'disk-slow-wal': {
    title: [
      'The disk of {member} is too slow, which caused {losses|leader election|leader elections}.',
      'The disk of {member} is too slow.',
      'The disk is too slow, which caused {losses|leader election|leader elections}.',
      'The disk is too slow for etcd.',
    ],
    what: [
      'Writing the WAL took more than a second {count|time|times}.',
      'The longest write took {worst}; etcd needs about 10 ms.',
      'While the member was the leader, its heartbeats were up to {late} late.',
      LOST_AT,
      EPISODES,
    ],
  },
  'disk-slow-blocked': {
    title: [
      'etcd on {member} hung while waiting for its disk.',
      'etcd hung while waiting for its disk.',
    ],
    what: [
      'The kernel reports that etcd was blocked for more than {worst}.',
      'This usually means that a disk or a network volume stopped responding.',
    ],
  },
  'disk-slow-heartbeats': {
    title: [
      '{member} sends its heartbeats late, probably because its disk is slow.',
      'The leader sends its heartbeats late, probably because its disk is slow.',
    ],
    what: [
      'Its heartbeats were late {count|time|times}, by up to {worst}.',
      'A leader cannot send heartbeats while it waits for a write to the WAL.',
      LOST_AT,
      EPISODES,
    ],
    doubt:
      'A lack of CPU has the same effect, and etcd logs a slow write only if it takes more than ' +
      'a second. The output of `/metrics` on this member would settle it.',
  },
  'member-stalled-leader': {
    title: [
      '{member} was paused for {worst}, which caused {losses|leader election|leader elections}.',
      '{member} was paused for {worst}.',
      'The leader was paused for {worst}.',
      'The leader was paused.',
    ],
    what: [
      'It logged nothing until {resumedAt}, and then sent its heartbeats {worst} late.',
      'etcd blames the disk for any late heartbeat, but the log points to a pause of the whole ' +
        'process.',
      'The kernel reports that the machine stalled for {machinePause}.',
      LOST_AT,
    ],
    doubt:
      'The input does not show whether the log was silent before the late heartbeat. The ' +
      'preceding minute of this log would settle it: a `slow fdatasync` line there points to the ' +
      'disk.',
  },
  'member-stalled-machine': {
    title: [
      'The machine of {member} stalled for {worst}.',
      'The machine stalled for {worst}.',
      'The machine stalled.',
    ],
    what: [
      'The kernel reports that a CPU made no progress during that time.',
      'On a virtual machine, this usually means that the host paused it or was overloaded.',
    ],
  },
  'member-stalled-replaced': {
    title: [
      '{member} was paused while the cluster replaced it as the leader.',
      'The leader was paused while the cluster replaced it.',
    ],
    what: [
      'It logged nothing until {resumedAt}, which is {worst} after the other members gave up ' +
        'on it.',
      'A leader that was only cut off would have stepped down for lack of a quorum.',
    ],
    doubt:
      'This compares the timestamps of different machines, so it assumes that their clocks ' +
      'agree. The kernel or hypervisor log from that time would settle it.',
  },
  'member-stalled-follower': {
    title: [
      '{member} was probably paused for several seconds.',
      'A member was probably paused for several seconds.',
    ],
    what: [
      'It logged nothing until {resumedAt}.',
      'Its connections to several peers timed out at the same time, and it reconnected ' +
        'immediately.',
      'A voting member that was only cut off would have started an election in the meantime.',
    ],
    doubt:
      'A brief network outage looks similar if the election timeout is long. The kernel or ' +
      'hypervisor log from that time would settle it.',
  },
  'clock-ahead': {
    title: [
      'The clock of {member} is {drift} ahead of its peers.',
      'The clock of the member that wrote this log is ahead of its peers.',
    ],
    what: [
      'It measured a difference of up to {drift} against several peers; etcd warns above one ' +
        'second.',
      CLOCK_EFFECT,
      EPISODES,
    ],
    doubt: CLOCK_DOUBT,
  },
  'clock-behind': {
    title: [
      'The clock of {member} is {drift} behind that of {peer}.',
      'The clock of {member} is {drift} behind.',
      'The clocks of the members differ.',
    ],
    what: [
      'etcd reported a difference of more than one second {count|time|times}.',
      CLOCK_EFFECT,
      EPISODES,
    ],
    doubt: CLOCK_DOUBT,
  },
};
