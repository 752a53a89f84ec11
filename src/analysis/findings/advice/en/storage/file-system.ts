import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH } from '#analysis/findings/advice/en/checks.ts';
import { CHECK_KERNEL_LOG, RECOVERED } from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const CHECK_FILE_OWNER: Step = {
  text: 'Check the owner and mode of the file and of each directory above it.',
  command: 'namei -l {path}',
};

const CHECK_SELINUX: Step = {
  text: 'If the permissions look right, check whether SELinux denied the access.',
  command: 'ausearch -m avc -c etcd',
};

const CHECK_DIRECTORY_OWNER: Step = {
  text: 'Check the owner and mode of the data directory and of each directory above it.',
  command: 'namei -l {dataDir}',
};

const CHANGE_OWNER: Step = {
  text: 'Give the data directory to the user that runs etcd.',
  command: 'chown -R {etcdUser} {dataDir}',
};

const CHANGE_CONTAINER_OWNER: Step = {
  text:
    'In a container, use the numeric user ID of the image on the host directory, or set ' +
    '`fsGroup` in Kubernetes.',
};

export const fileSystem: RuleAdvice = {
  'disk-full': {
    title: titles('The disk of {member} is full.'),
    what: [
      'The file system refused a write, and etcd stops when it cannot write its WAL or ' +
        'database.',
      'This is not the backend quota, so raising `--quota-backend-bytes` does not help.',
      ...RECOVERED,
    ],
    check: [
      { text: 'Check the free space and inodes.', command: 'df -h {dataDir}; df -i {dataDir}' },
      { text: 'See how much of the space etcd uses.', command: 'du -h {dataDir}' },
    ],
    fix: [
      {
        text:
          'Enlarge the volume or move other files off it, then start etcd. Each new WAL file ' +
          'needs 64 MB.',
        warning:
          'Do not delete anything under `member/`. The member cannot start without those ' +
          'files.',
      },
      { text: 'Give etcd its own volume, so that logs and images cannot fill it.' },
    ],
  },
  'disk-io-error': {
    title: titles('The storage of {member} returns I/O errors.'),
    what: [
      'The operating system could not read or write a file. The disk, the file system or ' +
        'the connection to network storage has failed.',
      ...RECOVERED,
    ],
    check: [CHECK_KERNEL_LOG, CHECK_OTHERS_HEALTH],
    fix: [
      {
        text:
          'Repair or reattach the storage, then start etcd. Replace the member only if its ' +
          'files turn out to be damaged.',
      },
    ],
  },
  'read-only-file-system': {
    title: titles('{member} cannot write, because its file system is read-only.'),
    what: [
      'Either the volume is mounted read-only, or the kernel made it read-only after a ' +
        'disk error.',
      ...RECOVERED,
    ],
    check: [
      { text: 'Check the mount options.', command: 'findmnt --target {dataDir}' },
      CHECK_KERNEL_LOG,
    ],
    fix: [
      {
        text:
          'Put the data directory on a writable volume. In a container, remove `readOnly` or ' +
          '`:ro` from its mount. With systemd, add it to `ReadWritePaths`.',
      },
      {
        text: 'After a disk error, unmount and repair the file system.',
        warning: 'A repair can discard damaged files. Copy the data directory first.',
      },
    ],
  },
  'key-file-unreadable': {
    title: titles('{member} is not allowed to read a key or certificate.'),
    what: ['The user that runs etcd cannot open `{path}`.', ...RECOVERED],
    check: [CHECK_FILE_OWNER, CHECK_SELINUX],
    fix: [
      {
        text:
          'Give the file to the user that runs etcd. Do not make a private key readable by ' +
          'everyone.',
        command: 'chown {etcdUser} {path}',
      },
    ],
  },
  'config-file-unreadable': {
    title: titles('{member} is not allowed to open a file that its settings name.'),
    what: ['The user that runs etcd cannot open `{path}`.', ...RECOVERED],
    check: [CHECK_FILE_OWNER, CHECK_SELINUX],
    fix: [
      {
        text:
          'Let that user read the configuration file, and write to the files in ' +
          '`--log-outputs`.',
      },
    ],
  },
  'data-dir-mode': {
    title: titles('{member} refuses a data directory whose mode is not 0700.'),
    what: [
      'A few 3.3 and 3.4 releases require this mode. Later releases only log a warning.',
      ...RECOVERED,
    ],
    check: [CHECK_DIRECTORY_OWNER],
    fix: [
      {
        text: 'Change the mode, or install the latest patch release.',
        command: 'chmod 700 {dataDir}',
      },
    ],
  },
  'data-dir-denied': {
    title: titles('{member} is not allowed to access its data directory.'),
    what: [
      'The operating system denied access to `{path}`.',
      'This often happens with a new volume, or after root has run etcd or restored a ' +
        'snapshot.',
      ...RECOVERED,
    ],
    check: [CHECK_DIRECTORY_OWNER, CHECK_SELINUX],
    fix: [CHANGE_OWNER, CHANGE_CONTAINER_OWNER],
  },
  'data-dir-not-listed': {
    title: titles('{member} cannot read its data directory.'),
    what: [
      'etcd could not list `{dataDir}`. Usually, the directory belongs to a different ' + 'user.',
      ...RECOVERED,
    ],
    doubt:
      'The path may also be a file instead of a directory. With `--logger=zap`, the log ' +
      'of etcd 3.4 includes the reason.',
    check: [CHECK_DIRECTORY_OWNER, CHECK_SELINUX],
    fix: [CHANGE_OWNER, CHANGE_CONTAINER_OWNER],
  },
};
