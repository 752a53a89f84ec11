/** Advice for configurations with which a member does not start. */

import type { RuleAdvice } from '#analysis/findings/advice.ts';
import {
  COMPARE_FILES,
  EXITS,
  LIST_SOCKETS,
  READ_LOG,
  UNIT_MAY_SET_IT,
} from '#analysis/findings/advice/en/config/shared.ts';

export const startup: RuleAdvice = {
  'config-published-port': {
    title: ['{member} and {peer} both publish port {port}', 'Two containers publish the same port'],
    what: [
      'Only one container can publish a port on the host, so Docker does not start {member}.',
      'It reports `{error}`.',
    ],
    check: [
      {
        text: 'Find the container that has the port.',
        command: 'docker ps --filter publish={port}',
      },
    ],
    fix: [
      {
        text:
          'Give each member its own port on the host, as in `22379:2379`. Containers on one ' +
          'Docker network reach each other without published ports.',
      },
    ],
  },
  'config-variable-conflict': {
    title: [
      '{member} sets both `--{flag}` and `{variable}`',
      'A flag conflicts with its environment variable',
    ],
    what: [
      'Since 3.4, etcd does not start if a flag and its variable are both set, even to the ' +
        'same value.',
      EXITS,
    ],
    check: [READ_LOG],
    fix: [
      {
        text:
          'Remove `--{flag}` from the command line. etcd reads `{variable}` without it. Do the ' +
          'same for every other flag that also has a variable.',
      },
    ],
  },
  'config-undefined-flag': {
    title: [
      '{member} is started with a flag that etcd does not have',
      'etcd is started with a flag that it does not have',
    ],
    what: [EXITS, 'The image contains etcd {imageVersion}.'],
    check: [{ text: 'List the flags of the installed version.', command: 'etcd --help' }],
    fix: [
      {
        text:
          'Correct the flag’s spelling, or remove the flag if this version no longer has it. ' +
          'In a YAML list, write each item as `--flag=value`.',
      },
    ],
  },
  'config-listen-host-name': {
    title: ['{member} has a host name in `--{flag}`', 'A listen URL contains a host name'],
    what: ['A listen URL must contain an IP address or `localhost`.', EXITS],
    check: [READ_LOG],
    fix: [
      {
        text:
          'Listen on the machine’s IP address or on `0.0.0.0`. Keep the host name in the ' +
          'advertised URLs.',
      },
    ],
  },
  'config-no-advertised-url': {
    title: ['{member} has no `--advertise-client-urls`', '`--advertise-client-urls` is missing'],
    what: [EXITS],
    doubt: UNIT_MAY_SET_IT,
    check: [READ_LOG],
    fix: [
      {
        text:
          'Set `--advertise-client-urls` to an address at which clients on other machines can ' +
          'reach the member.',
      },
    ],
  },
  'config-timing': {
    title: [
      'The election timeout of {member} is too short for its heartbeat interval',
      'The election timeout is too short for the heartbeat interval',
    ],
    what: [
      'The election timeout is {election} ms, but a heartbeat interval of {heartbeat} ms ' +
        'requires at least {minimum} ms.',
      EXITS,
    ],
    check: [
      {
        text:
          'Compare `--heartbeat-interval` and `--election-timeout` in the files of all ' +
          'members. They should be the same everywhere.',
      },
    ],
    fix: [
      {
        text:
          'Set `--election-timeout={recommended}`, or shorten the heartbeat interval to about ' +
          'the round-trip time between members.',
      },
    ],
  },
  'config-rejected': {
    title: ['etcd rejects a setting of {member}', 'etcd rejects a setting'],
    what: [EXITS],
    check: [{ text: 'Look up the values that the flag accepts.', command: 'etcd --help' }],
    fix: [
      {
        text:
          'Correct the quoted line, then start the member again. Write Boolean flags as ' +
          '`--flag=true`, and URLs as `scheme://host:port`.',
      },
    ],
  },
  'config-no-certificate': {
    title: [
      '{member} listens on HTTPS without a certificate',
      'An HTTPS listener has no certificate',
    ],
    what: [EXITS],
    doubt: UNIT_MAY_SET_IT,
    check: [READ_LOG],
    fix: [
      {
        text:
          'Set `--{certFlag}` and `--{keyFlag}`. In a configuration file, `cert-file` and ' +
          '`key-file` go under `client-transport-security` or `peer-transport-security`.',
      },
      {
        text:
          'If you do not need TLS, use `http://` in the listen URLs, the advertised URLs and ' +
          '`--initial-cluster`.',
      },
    ],
  },
  'config-key-pair': {
    title: ['{member} has no `--{flag}`', 'A certificate or its key is missing'],
    what: ['An HTTPS listener needs both a certificate and its private key.', EXITS],
    check: [READ_LOG],
    fix: [{ text: 'Set `--{flag}`, then start the member again.' }],
  },
  'config-foreign-listener': {
    title: [
      '{member} listens on the address of {peer}',
      'A member listens on another member’s address',
    ],
    what: [
      '`--{flag}` contains {host}, but `--initial-cluster` places {member} at {ownHost}.',
      EXITS,
    ],
    check: [{ text: 'List the machine’s addresses.', command: 'ip -brief address' }],
    fix: [{ text: 'Replace {host} with {ownHost} in the listen URLs.' }],
  },
  'config-shared-port': {
    title: ['{member} cannot listen on {address}', 'Two listeners use the same address'],
    what: [
      '{peer} runs on the same machine and uses that port too.',
      'Another of its URLs, in `--{ownFlag}`, already covers that address.',
      EXITS,
    ],
    check: [LIST_SOCKETS],
    fix: [
      {
        text:
          'Give {member} and {peer} different ports in the listen URLs, the advertised URLs ' +
          'and `--initial-cluster`.',
      },
      {
        text:
          'Remove the overlapping URL from `--{ownFlag}`, or change its port. `0.0.0.0` ' +
          'includes every address, and `localhost` is `127.0.0.1`.',
      },
    ],
  },
  'config-shared-data-dir': {
    title: [
      '{member} and {peer} use the same data directory',
      'Two members use the same data directory',
    ],
    what: [
      'The member that starts first locks the database file, and the other one waits for ' +
        'the lock and never serves requests.',
    ],
    check: [{ text: 'Look for `db file is flocked by another process` in the members’ logs.' }],
    fix: [
      {
        text:
          'Give each member its own `--data-dir`, and each container its own volume. Leave the ' +
          'existing directory to the member that created it.',
      },
    ],
  },
  'config-name-not-listed': {
    title: [
      '`--initial-cluster` does not list {member}',
      '`--initial-cluster` does not list the member',
    ],
    what: [
      'The member’s name is `{name}`, and the list contains {names}.',
      'The space before `{spacedName}` counts as part of the name.',
      'On its first start, etcd exits with `{error}`.',
    ],
    doubt: UNIT_MAY_SET_IT,
    check: [COMPARE_FILES],
    fix: [
      {
        text:
          'Set `--name={listedName}`, which is the name that the list has for this member’s ' +
          'peer URL.',
      },
      {
        text:
          'Make sure that `--name` equals one name in `--initial-cluster` exactly, and that ' +
          'the list contains no spaces.',
      },
    ],
  },
  'config-url-not-listed': {
    title: [
      'The peer URL of {member} differs from its entry in `--initial-cluster`',
      'A peer URL differs from its entry in `--initial-cluster`',
    ],
    what: [
      'The member advertises {advertised}, but the list has {listed} for `{name}`.',
      'On its first start, etcd exits with `{error}`.',
    ],
    doubt: UNIT_MAY_SET_IT,
    check: [
      {
        text:
          'Check that `--name` is this machine’s name, and was not copied from another ' +
          'member’s file.',
      },
    ],
    fix: [
      {
        text:
          'Use the same scheme, host and port in `--initial-advertise-peer-urls` and in the ' +
          'member’s entry in `--initial-cluster`.',
      },
    ],
  },
  'config-duplicate-url': {
    title: [
      '`--initial-cluster` of {member} lists {url} twice',
      '`--initial-cluster` lists a URL twice',
    ],
    what: ['Each member needs its own peer URL.', EXITS],
    check: [COMPARE_FILES],
    fix: [
      {
        text: 'Give each entry the address of its member, and use the corrected list on all members.',
      },
    ],
  },
  'config-duplicate-name': {
    title: ['Two members are named {member}', 'Two members have the same name'],
    what: [
      'Both claim the same entry of `--initial-cluster`, and no file describes one of the ' +
        'other entries.',
    ],
    check: [COMPARE_FILES],
    fix: [{ text: 'Give each machine the name and URLs from its entry in `--initial-cluster`.' }],
  },
  'config-nothing-to-join': {
    title: ['Every member is set to join an existing cluster'],
    what: [
      'With `--initial-cluster-state=existing`, a member without data requests the ' +
        'membership from a running peer, but no member creates the cluster.',
      EXITS,
    ],
    doubt:
      'Members that already have data ignore this flag. The log of any member would settle ' +
      'this.',
    check: [READ_LOG],
    fix: [
      {
        text: 'For the first start of a new cluster, set `--initial-cluster-state=new` on all members.',
        warning: 'This creates an empty cluster. Do not use it if the cluster had data before.',
      },
    ],
  },
  'config-bitnami-password': {
    title: [
      'The Bitnami image does not start {member} without a password',
      'The Bitnami image does not start without a password',
    ],
    what: [
      'Its start script exits unless `ETCD_ROOT_PASSWORD` or `ALLOW_NONE_AUTHENTICATION` ' +
        'is set.',
    ],
    check: [READ_LOG],
    fix: [
      {
        text:
          'Set `ETCD_ROOT_PASSWORD`. For development only, set `ALLOW_NONE_AUTHENTICATION=yes` ' +
          'instead.',
      },
    ],
  },
};
