import type { RuleAdvice, Step } from '#analysis/findings/advice.ts';
import { CHECK_OTHERS_HEALTH, LIST_MEMBERS } from '#analysis/findings/advice/en/checks.ts';
import { RECOVERED, SHOW_SETTINGS } from '#analysis/findings/advice/en/startup/common.ts';
import { titles } from '#analysis/findings/advice/titles.ts';

const USE_SAME_URL: Step = {
  text:
    'Use the same scheme, host and port in `--initial-advertise-peer-urls` and in the ' +
    'entry of this member in `--initial-cluster`.',
};

const LIST_ALL_MEMBERS: Step = {
  text:
    'Set `--initial-cluster` to exactly the members and peer URLs on the list, ' +
    'including this member.',
};

export const bootstrap: RuleAdvice = {
  'start-name-not-listed': {
    title: titles('The name of {member} is missing from `--initial-cluster`.'),
    what: [
      'It was started with the name `{name}`.',
      'A new member finds its own entry in that list by name. Without `--name`, the name ' +
        'is `default`.',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [{ text: 'Make `--name` match the entry of this member in `--initial-cluster` exactly.' }],
  },
  'start-peer-url-mismatch': {
    title: titles('The peer URL of {member} does not match `--initial-cluster`.'),
    what: [
      'It advertises `{advertised}`.',
      'The list has `{listed}`.',
      'etcd requires both settings to name the same addresses.',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [USE_SAME_URL],
  },
  'start-peer-url-unresolved': {
    title: titles('{member} cannot match its peer URL to `--initial-cluster`.'),
    what: [
      '`{advertised}` could not be resolved, or resolves to a different address than its ' +
        'entry in the list.',
      ...RECOVERED,
    ],
    check: [{ text: 'Resolve the host name on this member.', command: 'getent hosts {hostName}' }],
    fix: [
      USE_SAME_URL,
      {
        text:
          'Make the name resolvable before etcd starts. In Kubernetes, set ' +
          '`publishNotReadyAddresses: true` on the headless Service.',
      },
    ],
  },
  'start-duplicate-url': {
    title: titles('{member} was given two members with the same peer URL.'),
    what: ['Each member needs its own peer URL, because its ID is derived from it.', ...RECOVERED],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          'Correct the duplicate in `--initial-cluster` on all members. With discovery, ' +
          'correct `--initial-advertise-peer-urls` and use a new token.',
      },
    ],
  },
  'start-member-count': {
    title: titles(
      '{member} cannot join, because `--initial-cluster` has the wrong number of members.',
    ),
    what: [
      'A joining member must list exactly the members that the cluster has on record.',
      'Usually `etcdctl member add` was not run, or the list includes members that were ' +
        'removed or not added yet.',
      ...RECOVERED,
    ],
    check: [LIST_MEMBERS],
    fix: [LIST_ALL_MEMBERS],
  },
  'start-member-urls': {
    title: titles('{member} cannot join, because `--initial-cluster` does not match the cluster.'),
    what: [
      'A joining member must list exactly the peer URLs that the cluster has on record, ' +
        'and must be able to resolve them.',
      ...RECOVERED,
    ],
    check: [LIST_MEMBERS],
    fix: [LIST_ALL_MEMBERS],
  },
  'start-no-cluster-to-join': {
    title: titles('{member} found no running cluster to join.'),
    what: [
      'It has no data and `--initial-cluster-state=existing`, but no other member in ' +
        '`--initial-cluster` returned the member list.',
      ...RECOVERED,
    ],
    doubt:
      'The settings may be right, and the other members down or unreachable. Their logs ' +
      'would settle it.',
    check: [
      CHECK_OTHERS_HEALTH,
      {
        text:
          'From this member, request the list from the peer URL of another. With TLS, add the ' +
          'peer certificates.',
        command: 'curl {otherPeerUrl}/members',
      },
    ],
    fix: [
      {
        text:
          'To join a cluster, list its running members in `--initial-cluster`, and make their ' +
          'peer ports reachable.',
      },
      {
        text: 'To create a cluster, use `--initial-cluster-state=new`.',
        warning: 'This creates an empty cluster. Do not use it if the cluster had data before.',
      },
    ],
  },
  'start-bootstrap-method': {
    title: titles('The bootstrap settings of {member} conflict or are incomplete.'),
    what: [
      'A new member needs exactly one way to find the others: `--initial-cluster`, ' +
        '`--discovery-srv` or a discovery service.',
      ...RECOVERED,
    ],
    check: [SHOW_SETTINGS],
    fix: [
      {
        text:
          'Keep one method, and remove the flags and variables of the others. A discovery ' +
          'service cannot be used to join a running cluster.',
      },
    ],
  },
  'start-srv-discovery': {
    title: titles('{member} cannot find itself in the DNS SRV records.'),
    what: [
      'With `--discovery-srv`, one record must resolve to the peer URL that this member ' +
        'advertises.',
      ...RECOVERED,
    ],
    check: [
      {
        text: 'Query the records. For peers without TLS, use `_etcd-server` instead.',
        command: 'dig +short SRV _etcd-server-ssl._tcp.{domain}',
      },
    ],
    fix: [
      {
        text:
          'Add a record for each member, with the host and port of its ' +
          '`--initial-advertise-peer-urls`.',
      },
    ],
  },
  'start-discovery-service': {
    title: titles('{member} could not bootstrap through the discovery service.'),
    what: [
      'The service is unreachable, or the token is unknown, full or already has a member ' +
        'with this name.',
      ...RECOVERED,
    ],
    check: [
      { text: 'See which members have registered with the token.', command: 'curl {discoveryUrl}' },
    ],
    fix: [
      { text: 'For a new cluster, create a new token, and give each member its own `--name`.' },
      { text: 'To join a running cluster, use `etcdctl member add` instead of discovery.' },
    ],
  },
};
