/** Advice for members that crash, are stopped, or fail to replace their database. */

import { titles, type AreaText } from '#analysis/findings/advice.ts';
import { KEEP_QUORUM } from '#i18n/en/advice/cautions.ts';
import { LATER_START } from '#i18n/en/advice/shared.ts';

const OMITTED = 'The input has {omitted|more fatal message|more fatal messages}.';

export const crashes: AreaText<'crashes'> = {
  'memory-killed': {
    title: titles('{member} was killed because memory ran out.'),
    what: [
      'The machine ran out of memory, or the container or service reached its limit. etcd ' +
        'cannot log this itself.',
      ...LATER_START,
    ],
  },
  'memory-exhausted': {
    title: titles('{member} could not allocate memory.'),
    what: [
      'The operating system refused more memory. etcd maps its whole database, so `ulimit -v` ' +
        'or a 32-bit system can also cause this.',
      ...LATER_START,
    ],
  },
  'memory-victim-unknown': {
    title: titles('Memory ran out when {member} requested more.'),
    what: [
      'The machine or container had no memory left, so the kernel looked for a process to kill.',
      ...LATER_START,
    ],
    doubt: 'It may have killed a different process. The kernel’s `Killed process` line names it.',
  },
  'files-exhausted': {
    title: titles('{member} has too many open files.'),
    what: [
      'Each connection needs a file descriptor. Without a free one, etcd cannot accept ' +
        'connections, and exits if it cannot open its data files.',
      ...LATER_START,
    ],
  },
  'files-nearly-exhausted': {
    title: titles('{member} is close to its limit of open files.'),
    what: [
      'It uses {used} of {limit} file descriptors.',
      'etcd warns at 80%. At the limit, it cannot accept connections.',
      ...LATER_START,
    ],
  },
  'stopped-repeatedly': {
    title: titles('{member} keeps being stopped from outside.'),
    what: [
      'The log shows {count|stop|stops} by a signal after a successful start.',
      'The last stop was at {lastStop}.',
      'It ran for at most {longest} before a signal.',
      'In Kubernetes, the kubelet does this when a probe fails or when it recreates the pod’s ' +
        'sandbox.',
    ],
    doubt:
      'Several deliberate restarts look the same. The logs of etcd and of the kubelet or ' +
      'systemd from the same minutes would settle it.',
    steps: {
      readKubeletLog:
        'Find the reason in the log of the kubelet, or of the supervisor that runs etcd.',
      compareDrivers:
        'On a Kubernetes node, compare the cgroup drivers of containerd and the kubelet. A ' +
        'mismatch is the usual reason on a new node.',
      matchDrivers:
        'If only the kubelet uses `systemd`, set `SystemdCgroup = true` in containerd’s runc ' +
        'options. Then restart containerd and the kubelet, one node at a time.' +
        KEEP_QUORUM,
      correctProbe:
        'If a probe fails, check its port, scheme and timeout. Keep the data directory.',
    },
  },
  'stopped-by-probe': {
    title: ['The kubelet stopped etcd because a probe failed.'],
    what: ['The kubelet restarts a container whose liveness or startup probe keeps failing.'],
    doubt:
      'The probe may be wrong, or etcd may be slow or without a quorum. The log of the stopped ' +
      'container would narrow it down.',
    steps: {
      readPreviousLog:
        'Add the output of `kubectl logs --previous` and `kubectl describe pod` to the input.',
      relaxProbe:
        'If etcd was healthy or still starting, correct the probe’s port, scheme or time limits. ' +
        'Keep the data directory.',
    },
  },
  'stopped-by-timeout': {
    title: titles('systemd stopped {member} because its start timed out.'),
    what: [
      'With `Type=notify`, systemd waits until etcd has loaded its data and joined a quorum.',
      ...LATER_START,
    ],
    doubt:
      'The other members may be unreachable, the start may be slow, or the notification may not ' +
      'reach systemd. The logs of all members would narrow it down.',
    steps: {
      startTogether:
        'If there is no quorum, start the other members at the same time, and open the peer ' +
        'port between them. Keep the data directory.',
      correctUnit:
        'If etcd was still loading its data, raise `TimeoutStartSec`. If it was already serving ' +
        'clients and a shell starts it, use `exec` in that shell.',
    },
  },
  'crash-seen-by-supervisor': {
    title: titles('{member} exited, and the input does not show why.'),
    what: ['The program that runs etcd reports a failure.', ...LATER_START],
    doubt:
      'The last lines that etcd logged before it exited would show whether it failed or was ' +
      'stopped.',
  },
  'member-not-serving': {
    title: [
      '{member} exited or did not finish starting.',
      'A member exited or did not finish starting.',
    ],
    what: ['The input does not show it serving clients after these lines.'],
    doubt:
      'It may have been removed or cut off, or its peers may run on different data. Add the' +
      ' whole logs of all members, from before their last start.',
    steps: {
      keepData:
        'Keep its data directory until you know the cause. It may have writes that the other ' +
        'members lack.',
    },
  },
  'error-fields-missing': {
    title: titles('{member} logged a failure, but the log lines are incomplete.'),
    what: ['The lines lack the `error` field, which gives the cause.'],
    doubt:
      'The member may have exited or failed to start. Add the full lines, with all the fields ' +
      'after the message.',
  },
  'crash-fatal': {
    title: titles('{member} exited with a fatal error or panic.'),
    what: [
      'The diagnosis cannot tell the cause from this message. The lines before it and its ' +
        'stack trace may show more.',
      OMITTED,
      ...LATER_START,
    ],
  },
  'crash-killed': {
    title: titles('{member} was killed by a signal.'),
    what: [
      'It did not shut down cleanly. SIGKILL comes from the kernel when memory runs out, from ' +
        'a supervisor after a timeout, or from a user.',
      OMITTED,
      ...LATER_START,
    ],
  },
  'crash-of-program': {
    title: ['A program exited with a fatal error or was killed.'],
    what: [
      'These lines do not show that etcd itself failed. If the program embeds etcd, as k3s ' +
        'does, that member stopped with it.',
      OMITTED,
    ],
    steps: {
      readEarlierLines: 'Read the lines before the message, and its stack trace if it has one.',
    },
  },
  'snapshot-not-applied': {
    title: titles('{member} crashed while loading a snapshot from the leader.'),
    what: [
      'A member that is far behind receives a copy of the leader’s database. This one could ' +
        'not open or read that copy.',
      ...LATER_START,
    ],
  },
  'snapshot-index-mismatch': {
    title: titles(
      '{member} crashed because a snapshot or entry does not follow its applied index.',
    ),
    what: [
      'etcd stops rather than skip or repeat entries. Data files from different times, or a ' +
        'bug in etcd, can cause this.',
      ...LATER_START,
    ],
  },
  'snapshot-not-sent': {
    title: [
      'The leader could not send a snapshot to {member}.',
      'The leader could not send a snapshot.',
    ],
    what: [
      'The receiver cannot catch up without it, and the log shows no later success.',
      'The snapshot’s size is {size}.',
    ],
    doubt:
      'One failure is normal if either member restarts. The receiver’s log would show why the ' +
      'transfer ended.',
    steps: {
      clearPath:
        'Make sure that the receiver has space for a second database, and that no probe or ' +
        'proxy interrupts the transfer. The leader retries automatically.',
    },
  },
  'defrag-failed': {
    title: titles('A request to defragment {member} failed.'),
    what: [
      'Defragmentation writes a second copy of the database, and blocks the member meanwhile. ' +
        'It continues even if the client times out.',
    ],
    steps: {
      checkSpace: 'Check that the disk has space for the copy.',
      retryLonger:
        'If the database has not shrunk, fix the quoted error and try again, one member at a ' +
        'time. After a timeout, give etcdctl a longer `--command-timeout`.' +
        KEEP_QUORUM,
    },
  },
};
