import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import {
  LISTEN_LOCALLY,
  RECOVERED,
  SHOW_SETTINGS,
} from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const LIST_ADDRESSES: Step = {
  text: 'List the addresses of this host.',
  command: 'ip -brief address',
};

const FIND_LOCK_HOLDER: Step = {
  text: 'Find the process that has the database open.',
  command: 'fuser -v {dataDir}/member/snap/db',
};

const STOP_LOCK_HOLDER: Step = {
  text:
    'Stop the other process, or give each member its own `--data-dir`. Do not delete ' +
    'the locked files.',
};

export const host: RuleAdvice = {
  'port-in-use': {
    title: titles(
      '{member} cannot start, because port {port} is already in use.',
      '{member} cannot start, because its port is already in use.',
    ),
    what: [
      'It could not listen on {address}.',
      'Often the other process is a second etcd, such as one that the system package ' + 'started.',
      ...RECOVERED,
    ],
    check: [
      { text: 'Find the process that listens on the port.', command: 'ss -ltnp sport = :{port}' },
      {
        text:
          'Check that the listen URLs do not overlap, as `0.0.0.0` and `127.0.0.1` do on the ' +
          'same port.',
      },
    ],
    fix: [
      {
        text:
          'Stop the other process if it is not needed. If it is an etcd, first check which ' +
          'cluster it serves.',
      },
      {
        text:
          'Otherwise, change the port in the listen and advertise URLs. If the member has ' +
          'already joined, a new peer port also needs `etcdctl member update`.',
      },
    ],
  },
  'start-address-not-local': {
    title: titles('{member} is set to listen on an address that its host does not have.'),
    what: [
      'No local interface has the address in {address}.',
      'This happens with public cloud addresses, host addresses inside a container, and ' +
        'addresses that have changed.',
      ...RECOVERED,
    ],
    check: [LIST_ADDRESSES],
    fix: [
      LISTEN_LOCALLY,
      { text: 'If it fails only during boot, start etcd after `network-online.target`.' },
    ],
  },
  'start-cannot-listen': {
    title: titles('{member} cannot use one of its listen addresses.'),
    what: ['The operating system rejected the address or the port.', ...RECOVERED],
    check: [LIST_ADDRESSES, SHOW_SETTINGS],
    fix: [
      LISTEN_LOCALLY,
      { text: 'Use a port from 1024 to 65535 that the security policy of the host allows.' },
    ],
  },
  'start-data-dir-locked': {
    title: titles('Another process is using the data directory of {member}.'),
    what: [
      'etcd could not lock its files. An earlier etcd is still running, or two members ' +
        'share the directory.',
      ...RECOVERED,
    ],
    check: [FIND_LOCK_HOLDER],
    fix: [STOP_LOCK_HOLDER],
  },
  'start-waiting-for-lock': {
    title: titles('{member} is waiting for its database, which another process may have locked.'),
    what: [
      'The database was still not open after 10 seconds. etcd waits for the lock without ' +
        'a time limit.',
      ...RECOVERED,
    ],
    doubt:
      'A large database on a slow disk can also take this long. The next few minutes of ' +
      'the log would show whether it opens.',
    check: [FIND_LOCK_HOLDER],
    fix: [STOP_LOCK_HOLDER],
  },
  'start-data-dir-invalid': {
    title: titles('{member} cannot use the path of its data or WAL directory.'),
    what: [
      'The path must be a directory that etcd can create, with the data of either a ' +
        'member or a v2 proxy. The WAL directory cannot be a mount point.',
      ...RECOVERED,
    ],
    check: [{ text: 'Check the type and contents of the path.', command: 'ls -la {dataDir}' }],
    fix: [
      { text: 'Correct `--data-dir`, and point `--wal-dir` at a directory below the mount point.' },
      {
        text:
          'If there are both `member` and `proxy` directories, move `proxy` elsewhere to run ' +
          'as a member.',
      },
    ],
  },
  'start-cannot-map-db': {
    title: titles('{member} cannot lock its database or map it into memory.'),
    what: [
      'etcd needs a file system with `mmap` and file locks, and by default about 10 GB of ' +
        'virtual address space.',
      ...RECOVERED,
    ],
    check: [
      { text: 'Check the type of the file system.', command: 'findmnt --target {dataDir}' },
      { text: 'Check the limit on virtual memory.', command: 'ulimit -v' },
    ],
    fix: [
      {
        text:
          'Use a local file system such as ext4 or XFS instead of a shared folder, and a ' +
          '64-bit system without a limit on virtual memory.',
      },
    ],
  },
  'start-architecture': {
    title: titles('{member} refuses to run on this processor architecture.'),
    what: ['This release does not officially support the architecture.', ...RECOVERED],
    check: [{ text: 'Check the architecture.', command: 'uname -m' }],
    fix: [
      { text: 'Use a release that supports it. For arm64, that is 3.5 or later.' },
      {
        text:
          'To run it without support, set `ETCD_UNSUPPORTED_ARCH` to the Go name of the ' +
          'architecture, such as `arm64`.',
      },
    ],
  },
  'start-file-limit': {
    title: titles('The limit on open files is too low for {member}.'),
    what: [
      'etcd reserves 150 file descriptors for itself, and needs more for its clients.',
      ...RECOVERED,
    ],
    check: [
      { text: 'Check the limit of the service.', command: 'systemctl show etcd -p LimitNOFILE' },
    ],
    fix: [{ text: 'Raise the limit, for example with `LimitNOFILE=65536` in the unit.' }],
  },
  'start-service-unit': {
    title: titles('systemd cannot launch {member}.'),
    what: [
      'The service failed before etcd ran, so the problem is in the unit or a file that ' +
        'it names.',
      'It failed at step {step}.',
      ...RECOVERED,
    ],
    check: [
      {
        text:
          'Check that the binary, user, working directory and environment file exist and are ' +
          'accessible.',
        command: 'systemctl cat etcd',
      },
    ],
    fix: [
      {
        text: 'Correct the unit or create the missing item, then restart the service.',
        command: 'systemctl daemon-reload && systemctl restart etcd',
      },
    ],
  },
};
