import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { listFolder } from '#node/files/list-folder.ts';

type Input = string | Readonly<Record<string, string>>;

const [A, B, C] = ['a1a1a1a1a1a1a1a1', 'b2b2b2b2b2b2b2b2', 'c3c3c3c3c3c3c3c3'];
const DEFAULT_ID = '8e9e05c52164694d';

const time = (second: number) => new Date(Date.UTC(2025, 2, 4, 10, 0, second)).toISOString();
const zap = (second: number, msg: string, fields: object = {}) =>
  `${JSON.stringify({ level: 'warn', ts: time(second), caller: 'etcdserver/server.go:1', msg, ...fields })}\n`;
const capnslog = (second: number, text: string) =>
  `${time(second).replace('T', ' ').replace('Z', '000')} W | rafthttp: ${text}\n`;

const start = (second: number, name: string, id: string, cluster = 'c1') =>
  zap(second, 'starting an etcd server', { name, 'initial-cluster-token': 'shop' }) +
  zap(second, 'starting local member', { 'local-member-id': id, 'cluster-id': cluster });
const probe = (second: number, peer: string, error: string) =>
  zap(second, 'prober detected unhealthy status', { 'remote-peer-id': peer, error });
const inactive = (second: number, peer: string, error: string) =>
  zap(second, 'peer became inactive (message send to peer failed)', { 'peer-id': peer, error });
const active = (second: number, peer: string) =>
  zap(second, 'peer became active', { 'peer-id': peer });
const elected = (second: number, self: string, leader: string) =>
  zap(second, `raft.node: ${self} elected leader ${leader} at term 5`);
const shutdown = (second: number) => zap(second, 'received signal; shutting down');
const rejected = (error: string) =>
  zap(0, 'rejected connection', { 'remote-addr': '10.1.0.9:40100', error });

/** Returns A's elections, two seconds apart. */
const elections = (from: number, count: number, extra = (_second: number) => '') =>
  Array.from({ length: count }, (_, index) => from + 2 * index)
    .map(
      (second) =>
        zap(second, `${A} is starting a new election at term 4`) +
        zap(second, `${A} [logterm: 4, index: 9] sent MsgPreVote request to ${B} at term 4`) +
        zap(second, `${A} [logterm: 4, index: 9] sent MsgPreVote request to ${C} at term 4`) +
        extra(second),
    )
    .join('');

const logsIn = (folder: string) =>
  Object.fromEntries(
    listFolder(folder)
      .filter((file) => file.endsWith('.log'))
      .map((file) => [file, readFileSync(`${folder}/${file}`, 'utf8')]),
  );

const REFUSED = 'dial tcp 10.1.0.2:2380: connect: connection refused';
const TIMEOUT = 'dial tcp 10.1.0.2:2380: i/o timeout';
const NO_HOST = 'dial tcp: lookup kv-1.kv.shop.svc on 10.96.0.10:53: no such host';

/** Returns each finding as `RULE MEMBER`, with a question mark if it is uncertain. */
const rulesOf = (input: Input) =>
  diagnoseText(input).findings.map(
    ({ rule, member, isCertain }) => `${rule}${isCertain ? '' : '?'} ${member ?? '-'}`,
  );

const check = (cases: readonly (readonly [string, Input, readonly string[]])[]) =>
  it.each(cases)('%s', (_, input, expected) => {
    expect(rulesOf(input)).toEqual(expected);
  });

describe('TLS', () => {
  it.each([
    [
      'tls-expired',
      'tls: failed to verify certificate: x509: certificate has expired or is not yet valid',
    ],
    ['tls-wrong-name', 'tls: "10.1.0.9" does not match any of DNSNames ["kv-0"]'],
    ['tls-key-usage', 'x509: certificate specifies an incompatible key usage'],
    ['tls-unknown-authority', 'remote error: tls: unknown certificate authority'],
    ['tls-not-allowed', 'client certificate authentication failed'],
    ['tls-no-certificate', "tls: client didn't provide a certificate"],
    ['tls-scheme', 'tls: first record does not look like a TLS handshake'],
    ['tls-protocol', 'tls: client offered only unsupported versions: [301]'],
    ['tls-handshake', 'remote error: tls: bad certificate'],
  ])('reports %s for "%s"', (rule, error) => {
    expect(rulesOf(rejected(error))).toEqual([`${rule} -`]);
  });

  check([
    [
      'ignores TCP probes',
      rejected('EOF') +
        rejected('read tcp 10.1.0.1:2379->10.1.0.9:40100: read: connection reset by peer') +
        rejected('tls: use of closed connection') +
        rejected('tls: failed to send closeNotify alert'),
      [],
    ],
    [
      'blames the peer whose certificate a 3.3 member rejects',
      capnslog(
        0,
        `health check for peer ${B} could not connect: x509: cannot validate certificate for 10.1.0.2 because it doesn't contain any IP SANs`,
      ),
      [`tls-wrong-name ${B}`],
    ],
    [
      'blames the writer for an alert from the other side',
      start(0, 'kv-0', A) + probe(5, B, 'remote error: tls: bad certificate') + elections(6, 5),
      ['tls-handshake kv-0'],
    ],
    [
      'reports a missing certificate file',
      start(0, 'kv-0', A) +
        zap(0, 'discovery failed', { error: 'open /pki/peer.crt: no such file or directory' }),
      ['tls-files kv-0'],
    ],
    [
      'ignores certificate errors of other programs',
      `${active(0, B)}E0304 10:00:01.000000 7 authentication.go:70] "Unable to authenticate the request" err="x509: certificate has expired"\n`,
      [],
    ],
  ]);
});

const mismatch = (peer: string) =>
  capnslog(0, `request sent was ignored (cluster ID mismatch: peer[${peer}]=e2, local=e1)`);

describe('cluster IDs', () => {
  it('does not call either cluster older if both were created together', () => {
    const folder = 'testdata/diagnose/incidents/different-cluster-token';
    const [finding] = diagnoseText(logsIn(folder)).findings;
    expect(finding?.values.memberId).toBe('30568fa851e6e809');
    expect(finding?.values.olderMembers).toBeUndefined();
  });

  check([
    [
      'names the member that all its peers reject',
      mismatch(B) + mismatch(C) + elections(1, 4),
      [`cluster-id-rejected ${A}`],
    ],
    [
      'names the only peer that differs',
      mismatch(C) + elected(1, A, B),
      [`cluster-id-rejected ${C}`],
    ],
    [
      'names no member if either could be wrong',
      capnslog(0, 'request cluster ID mismatch (got e2 want e1)'),
      ['cluster-id-rejected -'],
    ],
    [
      'reports members that formed their own clusters',
      { 'x.log': start(0, 'x', A, 'c1'), 'y.log': start(1, 'y', B, 'c2') },
      ['clusters-running-apart -'],
    ],
    [
      'reports differently named members that both have the default ID',
      { 'x.log': start(0, 'x', DEFAULT_ID), 'y.log': start(1, 'y', DEFAULT_ID) },
      ['clusters-running-apart? -'],
    ],
    [
      'reports two hosts that lead with the default ID',
      `Mar 04 10:00:00 x etcd[7]: ${DEFAULT_ID} became leader at term 2\n` +
        `Mar 04 10:00:09 y etcd[8]: ${DEFAULT_ID} became leader at term 2\n`,
      ['clusters-running-apart? -'],
    ],
    [
      'accepts two logs of one member with the default ID',
      { 'old.log': start(0, 'x', DEFAULT_ID), 'new.log': start(60, 'x', DEFAULT_ID) },
      [],
    ],
    [
      'accepts a member with the default ID that was renamed',
      start(0, 'default', DEFAULT_ID) + start(60, 'x', DEFAULT_ID),
      [],
    ],
    [
      'accepts a member with the default ID that replaces a stopped one',
      { 'x.log': start(0, 'x', DEFAULT_ID) + shutdown(5), 'y.log': start(60, 'y', DEFAULT_ID) },
      [],
    ],
    [
      'accepts a new cluster ID after the old members stopped',
      { 'x.log': start(0, 'x', A, 'c1') + shutdown(5), 'y.log': start(60, 'y', B, 'c2') },
      [],
    ],
  ]);
});

describe('network', () => {
  check([
    ['reports a name that does not resolve', probe(0, B, NO_HOST), [`peer-dns? ${B}`]],
    [
      'reports a missing route in 3.3',
      capnslog(
        0,
        `health check for peer ${B} could not connect: dial tcp 10.1.0.2:2380: getsockopt: no route to host`,
      ),
      [`peer-no-route? ${B}`],
    ],
    ['reports timeouts that heal', probe(0, B, TIMEOUT) + active(20, B), [`peer-timeout? ${B}`]],
    [
      'reports a peer that stays away',
      probe(0, B, REFUSED) + probe(5, B, REFUSED),
      [`peer-refused? ${B}`],
    ],
    [
      'reports a full send buffer',
      capnslog(
        0,
        `dropped internal raft message to ${B} since sending buffer is full (overloaded network)`,
      ),
      [`peer-overloaded? ${B}`],
    ],
    [
      'does not blame the bandwidth for a full buffer without a connection',
      zap(0, 'dropped internal Raft message since sending buffer is full (overloaded network)', {
        'remote-peer-id': B,
        'remote-peer-active': false,
      }),
      [`peer-disconnected? ${B}`],
    ],
    [
      'reports a one-way cut',
      {
        'x.log': elected(0, A, B) + inactive(10, B, 'unexpected EOF'),
        'y.log': elected(0, B, B) + inactive(16, A, 'broken pipe') + active(16, A),
      },
      ['peer-refused y'],
    ],
    [
      'reports a lookup that keeps a member from starting',
      zap(0, 'failed to resolve URL Host', { host: 'kv-0.kv:2380', error: NO_HOST }),
      ['startup-dns -'],
    ],
    [
      'ignores a lookup that succeeds later',
      zap(0, 'failed to resolve URL Host', { host: 'kv-0.kv:2380', error: NO_HOST }) +
        start(3, 'kv-0', A),
      [],
    ],
    [
      'reports repeated resets',
      [0, 10, 20]
        .map(
          (second) => inactive(second, B, 'read: connection reset by peer') + active(second + 1, B),
        )
        .join(''),
      [`peer-refused? ${B}`],
    ],
    [
      'ignores the restart of a pod',
      inactive(0, B, 'EOF') + probe(5, B, TIMEOUT) + probe(10, B, NO_HOST) + active(25, B),
      [],
    ],
    [
      'ignores a peer that is then removed',
      probe(0, B, TIMEOUT) + zap(900, 'removed member', { 'removed-remote-peer-id': B }),
      [],
    ],
    [
      'blames the stop that a peer’s log shows, and not the network',
      {
        'x.log': elected(0, A, A) + probe(20, B, REFUSED),
        'y.log': elected(0, B, A) + shutdown(10),
      },
      ['member-down y'],
    ],
    [
      'ignores the request for the member list in a bootstrap',
      zap(0, 'failed to get cluster response', {
        address: 'http://10.1.0.2:2380/members',
        error: REFUSED,
      }),
      [],
    ],
  ]);
});

describe('quorum', () => {
  const bothRefuse = (second: number) => probe(second, B, REFUSED) + probe(second, C, REFUSED);
  check([
    [
      'is certain if the other members refuse connections',
      elections(0, 3, bothRefuse),
      ['quorum-lost -', 'peer-refused? -'],
    ],
    ['is uncertain with elections alone', elections(0, 3), ['quorum-lost? -']],
    [
      'reports a leader that steps down for good',
      zap(0, `${A} stepped down to follower since quorum is not active`),
      ['quorum-lost? -'],
    ],
    ['is uncertain with an excerpt of one round', elections(0, 1), ['quorum-lost? -']],
    ['ignores a round that a healthy log ends in', elected(0, A, B) + elections(60, 1), []],
    [
      'does not take IDs that were cut off for members',
      elections(0, 3, (second) =>
        zap(second, `${A} received MsgPreVoteResp from ${A.slice(0, 6)}`),
      ).replaceAll(/to \w{16} at term 4/g, 'to b'),
      ['quorum-lost? -'],
    ],
    ['ignores a split vote', elections(0, 2) + elected(3, A, B), []],
    [
      'ignores a bootstrap with late members',
      start(0, 'kv-0', A) +
        elections(1, 10, bothRefuse) +
        active(21, B) +
        elected(22, A, A) +
        active(30, C),
      [],
    ],
    [
      'ignores the last member of an orderly shutdown',
      elections(0, 4, bothRefuse) + shutdown(9),
      [],
    ],
    [
      'ignores a member whose peers respond',
      elections(0, 5, (second) =>
        zap(second, `${A} received MsgPreVoteResp rejection from ${B} at term 4`),
      ),
      [],
    ],
  ]);
});

describe('the size of a cluster without a quorum', () => {
  const steppedDown = zap(0, `${A} stepped down to follower since quorum is not active`);
  const request = (second: number) =>
    zap(second, `${A} [logterm: 4, index: 9] sent MsgPreVote request to ${B} at term 4`);
  it.each([
    ['is unknown if one peer is mentioned', probe(1, B, REFUSED), undefined],
    ['is unknown if an election is cut off', request(1), undefined],
    ['includes a peer that only an error names', request(1) + probe(1, C, REFUSED), 3],
    ['is two if each election asks one peer', request(1) + request(3), 2],
  ])('%s', (_, lines, size) => {
    const { findings } = diagnoseText(steppedDown + lines);
    const sizes = findings
      .filter(({ rule }) => rule === 'quorum-lost')
      .map((one) => one.values['size']);
    expect(sizes).toEqual([size]);
  });
});

describe('recorded incidents', () => {
  it.each([
    ['01-fresh-start', []],
    ['02-leader-killed', []],
    ['15-all-killed', []],
    ['06-leader-cut', ['peer-timeout etcd-3']],
    ['07-follower-cut', ['peer-timeout etcd-3']],
    ['09-five-split-2-3', ['partition etcd-1', 'partition etcd-3']],
  ])('%s', (name, expected) => {
    expect(rulesOf(logsIn(`testdata/real-logs/${name}`))).toEqual(expected);
  });
});
