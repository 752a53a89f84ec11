import { describe, expect, it } from 'vitest';
import { causesOf, diagnoseText, rulesOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import {
  capnslog,
  clientv3,
  journal,
  k3s,
  klog,
  routine,
  zap,
} from '#analysis/diagnose/testing/timed-lines.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

const patroni = (text: string) =>
  `2025-05-06 10:00:01,120 ERROR: Failed to get list of machines from http://larch:2379${text}`;
const apisix = (text: string) =>
  `2025/05/06 10:00:01 [error] 4#4: *9 [lua] config_etcd.lua:19: ${text}, etcd key: /larches/routes`;
const REFUSED = 'dial tcp larch:2379: connect: connection refused';
const CLOSED = 'connecting to larch:2379: authentication handshake failed: EOF';
const WRONG_PASSWORD =
  'job get /larches/a: etcdserver: authentication failed, invalid user ID or password';
const cilium = (hasQuorum: boolean) =>
  `KVStore: Ok etcd: 2/3 connected, has-quorum=${hasQuorum}: https://larch:2379`;

describe.each([
  ['client-handshake-closed', 'larch:2379', `${klog(1, CLOSED)}\n${klog(6, CLOSED)}`],
  [
    'client-unreachable',
    'larch:2379',
    `2025-05-06 10:00:00,120 WARNING: Retrying (Retry(total=0)) after connection broken by 'ConnectTimeoutError\n${patroni('/v3: MaxRetryError(')}`,
  ],
  ['client-not-connected', undefined, apisix('no healthy etcd endpoint available')],
  ['quorum-lost', undefined, `level=info msg="Watching a prefix" subsys=kvstore\n${cilium(false)}`],
  [
    'client-timeout',
    undefined,
    k3s(1, 'Failed to check local etcd status: context deadline exceeded'),
  ],
  [
    'client-not-connected',
    undefined,
    k3s(1, 'Failed to test etcd connection: context deadline exceeded'),
  ],
  [
    'client-handshake-closed',
    'larch:2379',
    patroni("/v3: ProtocolError('Connection aborted.', RemoteDisconnected())\n").repeat(2),
  ],
  [
    'client-path-missing',
    undefined,
    'curl http://larch:2379/v3/kv/put\n  % Total  % Received\n  Dload  Upload\n100 9 --:--:-- 7\n404 page not found',
  ],
  [
    'client-handshake-closed',
    undefined,
    `${apisix('failed to fetch data from etcd: closed')}\n`.repeat(2),
  ],
  [
    'client-not-connected',
    undefined,
    'error syncing endpoints with etcd: context deadline exceeded',
  ],
  ['auth-password', undefined, WRONG_PASSWORD],
  ['crash-of-program', undefined, 'panic: no reply from tcp(larch:5432)'],
  [
    'learner-not-promoted',
    undefined,
    'failed to join larch-2: etcdserver: too many learner members in cluster',
  ],
  [
    'learner-not-promoted',
    undefined,
    'etcdserver: can only promote a learner member which is in sync\nerror creating local etcd static pod manifest file',
  ],
  [
    'client-refused',
    'larch:7001',
    clientv3(
      1,
      'desc = "transport: Error while dialing dial tcp larch:7001: connect: connection refused"',
    ),
  ],
  ['client-refused', 'larch:2379', `error #0: ${REFUSED}`],
  [
    'client-refused',
    '[fd00::7]:2379',
    klog(1, 'dial tcp [fd00::7]:2379: connect: connection refused'),
  ],
  [
    'client-refused',
    'larch:2379',
    patroni(
      `/v3: MaxRetryError("HTTPConnectionPool(host='larch', port=2379): [Errno 111] Connection refused")`,
    ),
  ],
  [
    'client-refused',
    '10.9.8.7:2379',
    'Caused by: io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: larch/10.9.8.7:2379',
  ],
  [
    'client-refused',
    '10.9.8.7:2379',
    'Error: 14 UNAVAILABLE: Last error: connect ECONNREFUSED 10.9.8.7:2379',
  ],
  [
    'client-refused',
    'larch:2379',
    'curl: (7) Failed to connect to larch port 2379: Connection refused',
  ],
  [
    'client-refused',
    'larch:2379',
    "request etcd endpoint 'http://larch:2379/version' error, connection refused",
  ],
  [
    'client-refused',
    'larch:2379',
    `[2025/05/06 10:00:01.000 +00:00] [WARN] [grpclog/grpclog.go:155] ["${REFUSED}"]`,
  ],
  [
    'client-path-missing',
    undefined,
    '$ curl -L http://larch:2379/v2/keys/larches\n404 page not found',
  ],
  [
    'crash-of-program',
    undefined,
    k3s(1, 'postgres://larchdb/a failed on node larches with key: larchy', 'fatal'),
  ],
  ['client-unreachable', 'larch:2379', klog(1, 'dial tcp larch:2379: i/o timeout')],
  [
    'client-name-unresolved',
    'larch',
    clientv3(1, 'dial tcp: lookup larch on 10.9.8.7:53: read: connection refused'),
  ],
  ['client-name-unresolved', 'larch-etcd', 'java.net.UnknownHostException: larch-etcd'],
  [
    'client-not-connected',
    undefined,
    k3s(1, 'Failed to test data store connection: context deadline exceeded'),
  ],
  ['client-not-connected', undefined, 'io.etcd.jetcd.common.exception.EtcdException: io exception'],
  [
    'client-not-connected',
    'larch:2379',
    'error execution phase check-etcd: etcd cluster is not healthy: failed to dial endpoint https://larch:2379 with maintenance client: context deadline exceeded',
  ],
  [
    'client-timeout',
    undefined,
    clientv3(1, 'code = DeadlineExceeded desc = context deadline exceeded'),
  ],
  [
    'client-gateway-missing',
    undefined,
    patroni("/v3: <Unknown error: '404 page not found', code: 2>"),
  ],
  ['client-gateway-missing', undefined, apisix('failed to watch data, response code: 404')],
  [
    'client-path-missing',
    undefined,
    klog(
      1,
      'client: response is invalid json. The endpoint is probably not valid etcd cluster endpoint.',
    ),
  ],
  [
    'tls-unknown-authority',
    undefined,
    patroni(
      "/v3: MaxRetryError(SSLError('certificate verify failed: unable to get local issuer certificate'))",
    ),
  ],
  [
    'request-too-large',
    undefined,
    'Error from server: error when creating "larch": etcdserver: request is too large',
  ],
  [
    'request-over-grpc-limit',
    undefined,
    klog(1, 'saving larch/users: trying to send message larger than max (3000000 vs. 2097152)'),
  ],
  [
    'request-too-many-operations',
    undefined,
    clientv3(1, 'etcdserver: too many operations in txn request'),
  ],
  [
    'revision-compacted',
    undefined,
    'Error: etcdserver: mvcc: required revision has been compacted',
  ],
  [
    'defrag-failed',
    undefined,
    'Failed to defragment etcd member[larch:2379] (context deadline exceeded)',
  ],
  [
    'crash-of-program',
    undefined,
    k3s(1, 'node larch-2 has key=larch and {Password:larch} for me@larch.io', 'fatal'),
  ],
  ['crash-of-program', undefined, `panic: bad value 'a larch' in ${'larch_x '.repeat(90)}`],
])('%s (%#)', (rule, address, line) => {
  it('is found, and blames no member', () => {
    const { findings } = diagnoseText(line);
    expect(findings).toMatchObject([{ rule, member: undefined }]);
    expect(findings[0]?.values['address']).toBe(address);
  });

  it('leaves no name, address or key in a masked report', () => {
    expect(markdownReport(diagnoseText(line), englishAdvice, { mask: true })).not.toMatch(
      /larc|10\.9\.8|fd00|::7/,
    );
  });
});

it.each([
  [
    klog(
      1,
      'Failed to get status for pod etcd-oak: dial tcp 10.0.0.1:6443: connect: connection refused',
    ),
  ],
  [klog(1, 'using etcd at oak:2379; dial tcp 10.0.0.1:5432: connect: connection refused')],
  [klog(1, 'watch chan error: etcdserver: mvcc: required revision has been compacted')],
  [k3s(1, 'ListContainers: received message larger than max (17000000 vs. 16777216)')],
  ['2025-05-06 10:00:01,120 INFO: no action. I am (oak), the leader with the lock'],
  ['2025/05/06 10:00:01 [crit] 4#4: *9 [lua] init.lua:5: open /tmp/a: permission denied'],
  [k3s(1, REFUSED), k3s(20, REFUSED), k3s(25, 'etcd data store connection OK')],
  [klog(1, REFUSED), zap(3, 'ready to serve client requests')],
  [zap(1, 'received signal; shutting down'), klog(2, REFUSED)],
  [`WARNING: 2025/05/06 10:00:01 [core] grpc: addrConn.createTransport failed: ${REFUSED}`],
  [klog(1, CLOSED)],
  [clientv3(1, 'context canceled while waiting for connections to become ready')],
  [clientv3(1, 'dial tcp db:5432: connection refused').replace('larch:7001', 'kine.sock')],
  ['2025-05-06 10:00:01,120 DEBUG: http://oak:2379 "GET /v2/keys/app/v3/a HTTP/1.1" 404 90'],
  ['{"@timestamp": "2025-05-06 10:00:01,120", "message": "Error communicating with DCS"}'],
  [
    k3s(1, 'Failed to test etcd connection: failed to defragment etcd database: timeout'),
    k3s(30, 'Connection to etcd is ready'),
  ],
  [k3s(1, REFUSED), k3s(6, 'Connected to etcd v3.5.21')],
  [cilium(false), cilium(true)],
  ['level=info msg="Watching a prefix" subsys=kvstore'],
  [...routine(), clientv3(5, 'context deadline exceeded')],
])('reads a log without a problem of etcd, and finds nothing (%#)', (...lines) => {
  expect(diagnoseText(lines.join('\n')).findings).toEqual([]);
});

it('reports a long outage even if the client connects later', () => {
  const lines = [0, 100, 200].map((at) => k3s(at, REFUSED));
  const { findings } = diagnoseText(
    [...lines, k3s(210, 'etcd data store connection OK')].join('\n'),
  );
  expect(findings).toMatchObject([{ values: { overAt: '10:03:30 UTC', logUnit: 'k3s' } }]);
});

it('prefers the cause in the log of etcd', () => {
  expect(
    rulesOf(journal(1, 'etcd[3]', 'open wal error: no space left on device'), klog(2, REFUSED)),
  ).toEqual(['disk-full']);
});

it('reads the line after a bracketed entry that contains JSON', () => {
  const entry = String.raw`[2025/05/06 10:00:01.000 +00:00] [INFO] [app/a.go:5] ["start"] [with="{\"a\":1}"]`;
  expect(rulesOf(entry, WRONG_PASSWORD)).toEqual(['auth-password']);
});

it.each([
  [0, cilium(false)],
  [0, String.raw`error #0: malformed HTTP response "\x15\x03"`],
  [0, zap(1, 'rejected connection on client endpoint', { error: 'tls: oversized record' })],
  [1, zap(1, 'rejected connection on peer endpoint', { error: 'tls: oversized record' })],
])('offers %i procedures for %s', (count, line) => {
  const { findings } = diagnoseText(line);
  expect(findings.map((one) => describeFinding(one, englishAdvice).procedures.length)).toEqual([
    count,
  ]);
});

it.each([
  ['requests-slow -', klog(1, 'etcdserver: request timed out')],
  ['requests-slow -', journal(1, 'patroni[4]', 'etcdserver: request timed out')],
  ['requests-slow oak', k3s(1, 'etcdserver: request timed out')],
  ['tls -', 'transport: authentication handshake failed: x509: certificate has expired'],
])('names a file or host only if it runs etcd: %s (%#)', (cause, line) => {
  expect(
    causesOf({ 'shop.log': `${line}\n`.repeat(3), 'elm.log': zap(0, 'compact tree index') }),
  ).toEqual([cause]);
});

it.each([
  ['10:00:01 UTC dial', k3s(1, REFUSED)],
  ['10:00:01 dial', klog(1, REFUSED)],
  ['10:00:01 dial', journal(1, 'shop[4]', REFUSED)],
  ['10:00:01 UTC dial', `${journal(0, 'etcd[3]', zap(0, 'a'))}\n${journal(1, 'shop[4]', REFUSED)}`],
  ['10:00:01 open', capnslog(1, 'etcdserver: open wal error: no space left on device')],
])('labels a time as UTC only if the log shows its zone: %s (%#)', (quoted, text) => {
  expect(markdownReport(diagnoseText(text), englishAdvice, { mask: false })).toContain(quoted);
});

it('reports an unhealthy endpoint that has no port', () => {
  const healthy = '10.0.0.1:2379 is healthy: successfully committed proposal: took = 2ms';
  expect(causesOf(`${healthy}\n10.0.0.2 is unhealthy: context deadline exceeded`)).toEqual([
    'network 10.0.0.2',
  ]);
});

it.each([
  ['dial tcp 10.0.0.1:32379', true],
  ['upstream: "http://10.0.0.1:32379/v3/kv/range"', true],
  ['dial tcp [fd00::1]:2379', true],
  ['connecting to [larch:2379]', true],
  ['upstream: "http://10.0.0.1:32379/x"', false],
  ['dial tcp 10.0.0.1:42379', false],
  ['dial tcp [fd00:2379::1]:5432', false],
  ['dial tcp [fd00::2379]:5432', false],
  ['sending report 2379', false],
  ['at pool.js:2379', false],
])('decides whether %s names a port of etcd', (text, isEtcd) => {
  expect(rulesOf(klog(1, `${text}: connection refused`))).toEqual(isEtcd ? ['client-refused'] : []);
});
