import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';

const LOST_AT = 'It stepped down as the leader at {lostAt}.';

const WAL_METRIC: Step = {
  text: 'Check that the 99th percentile of `etcd_disk_wal_fsync_duration_seconds` is below 10 ms.',
  command: 'curl -s {endpoint}/metrics | grep etcd_disk_wal_fsync_duration_seconds',
};

const DISK_LOAD: Step = {
  text: 'See whether other programs keep the disk busy, or the volume has reached its IOPS limit.',
  command: 'iostat -x 1 10',
};

const CPU: Step = {
  text: 'Look for CPU steal time (`st`), swapping (`si`, `so`) and CPU throttling of the container.',
  command: 'vmstat 1 10',
};

const KERNEL_LOG: Step = {
  text: 'Read the kernel log from that time.',
  command: 'journalctl -k',
};

const IO_PRIORITY: Step = {
  text:
    'Move other heavy I/O off the disk, or raise the I/O priority of etcd. Priorities ' +
    'work only with some I/O schedulers, such as BFQ.',
  command: 'ionice -c2 -n0 -p $(pgrep -x etcd)',
};

const OWN_DISK: Step = {
  text:
    'Give etcd its own SSD, one member at a time. A longer election timeout only hides ' +
    'the problem.',
};

const PAUSE_SOURCES: Step = {
  text: 'Look for a VM snapshot, backup, live migration or paused container at that time.',
};

const AVOID_PAUSES: Step = {
  text:
    'Back up etcd with `etcdctl snapshot save` instead of VM snapshots. Before a planned ' +
    'pause, transfer leadership to another member with `etcdctl move-leader`.',
};

const RESERVE: Step = {
  text: 'Reserve CPU and memory for etcd, remove its CPU limit, and keep it out of swap.',
};

const CLOCK_EFFECT =
  'Raft does not depend on synchronized clocks, but certificate checks, JWT expiry and ' +
  'log timestamps do.';

const CLOCK_DOUBT =
  'A slow response to a probe causes the same warning. A real offset is logged every ' +
  '30 seconds with about the same value, so a few more minutes of this log would ' +
  'settle it.';

const CHECK_CLOCK: Step = {
  text:
    'Check on every machine whether its clock is synchronized. etcd only measures the ' +
    'difference, so either clock may be wrong.',
  command: 'timedatectl status',
};

const SYNC_CLOCK: Step = {
  text:
    'Enable time synchronization, with the same NTP servers on all machines. etcd needs ' +
    'no restart.',
  command: 'timedatectl set-ntp true',
};

export const performance: RuleAdvice = {
  'disk-slow-wal': {
    title: [
      'The disk of {member} is too slow, which caused {losses|leader election|leader ' +
        'elections}.',
      'The disk of {member} is too slow.',
      'The disk is too slow, which caused {losses|leader election|leader elections}.',
      'The disk is too slow for etcd.',
    ],
    what: [
      'Writing the WAL took more than a second {count|time|times}.',
      'The longest write took {worst}; etcd needs about 10 ms.',
      'While the member was the leader, its heartbeats were up to {late} late.',
      LOST_AT,
    ],
    check: [WAL_METRIC, DISK_LOAD],
    fix: [IO_PRIORITY, OWN_DISK],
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
    check: [KERNEL_LOG, DISK_LOAD],
    fix: [OWN_DISK],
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
    ],
    doubt:
      'A lack of CPU has the same effect, and etcd logs a slow write only if it takes more ' +
      'than a second. The output of `/metrics` on this member would settle it.',
    check: [WAL_METRIC, DISK_LOAD, CPU],
    fix: [IO_PRIORITY, OWN_DISK],
  },
  'member-stalled-leader': {
    title: [
      '{member} was paused for {worst}, which caused {losses|leader election|leader ' +
        'elections}.',
      '{member} was paused for {worst}.',
      'The leader was paused for {worst}.',
      'The leader was paused.',
    ],
    what: [
      'It logged nothing until {resumedAt}, and then sent its heartbeats {worst} late.',
      'etcd blames the disk for any late heartbeat, but the log points to a pause of the ' +
        'whole process.',
      'The kernel reports that the machine stalled for {machinePause}.',
      'This happened {count} times.',
      LOST_AT,
    ],
    doubt:
      'The input does not show whether the log was silent before the late heartbeat. The ' +
      'preceding minute of this log would settle it: a `slow fdatasync` line there points ' +
      'to the disk.',
    check: [PAUSE_SOURCES, CPU, KERNEL_LOG],
    fix: [AVOID_PAUSES, RESERVE],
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
    check: [PAUSE_SOURCES, CPU],
    fix: [AVOID_PAUSES, RESERVE],
  },
  'member-stalled-replaced': {
    title: [
      '{member} was paused while the cluster replaced it as the leader.',
      'The leader was paused while the cluster replaced it.',
    ],
    what: [
      'It logged nothing until {resumedAt}, which is {worst} after the other members gave ' +
        'up on it.',
      'A leader that was only cut off would have stepped down for lack of a quorum.',
    ],
    doubt:
      'This compares the timestamps of different machines, so it assumes that their clocks ' +
      'agree. The kernel or hypervisor log from that time would settle it.',
    check: [PAUSE_SOURCES, CPU, KERNEL_LOG],
    fix: [AVOID_PAUSES, RESERVE],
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
    check: [PAUSE_SOURCES, CPU, KERNEL_LOG],
    fix: [AVOID_PAUSES, RESERVE],
  },
  'clock-ahead': {
    title: [
      'The clock of {member} is {drift} ahead of its peers.',
      'The clock of the member that wrote this log is ahead of its peers.',
    ],
    what: [
      'It measured a difference of up to {drift} against several peers; etcd warns above ' +
        'one second.',
      CLOCK_EFFECT,
    ],
    doubt: CLOCK_DOUBT,
    check: [CHECK_CLOCK],
    fix: [SYNC_CLOCK],
  },
  'clock-behind': {
    title: [
      'The clock of {member} is {drift} behind that of {peer}.',
      'The clock of {member} is {drift} behind.',
      'The clocks of the members differ.',
    ],
    what: ['etcd reported a difference of more than one second {count|time|times}.', CLOCK_EFFECT],
    doubt: CLOCK_DOUBT,
    check: [CHECK_CLOCK],
    fix: [SYNC_CLOCK],
  },
};
