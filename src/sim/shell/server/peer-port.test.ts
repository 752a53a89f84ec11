/** Expected responses come from the peer ports of etcd 3.5.16 and 3.4.23. */

import { expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const lab = new ShellFixture();
const older = new ShellFixture({ profile: '3.4.23' });
const ask = (words: string, at = lab): string =>
  at.line(`curl -sw '%{http_code}' localhost:${words}`).stdout;
const LEARNER = 'etcdctl member add l --learner --peer-urls http://127.0.0.1:2480';
for (const one of [lab, older])
  one.line(String.raw`etcdctl put a 1; etcdctl put a 2; etcdctl put a 3; curl localhost:2379/v3/lease/grant -d '{"ID":5,"TTL":100}'
    printf '\x08\x05' > renew; printf '\x0a\x02\x08\x05' > left; printf '\x0a\x02\x08\x06' > unknown`);

it.each([
  ['{}', '{"header":{"revision":4},"hash":3593804405,"compact_revision":-1}200'],
  ['{"Revision":3}', '{"header":{"revision":4},"hash":535221974,"compact_revision":-1}200'],
  ['{"revision":-1}', '{"header":{"revision":4},"hash":1084519789,"compact_revision":-1}200'],
  ['{"revision":99}', 'mvcc: required revision is a future revision\n400'],
  ...['', '[]', '{} x', '{"revision":"2"}'].map((body) => [
    body,
    'error unmarshalling request\n400',
  ]),
])('responds to a hashkv request with body %j', (body, answer) => {
  expect(ask(`2380/members/hashkv -XGET -d '${body}'`)).toBe(answer);
});

it('rejects a hashkv request from a different cluster since 3.5', () => {
  const words = "2380/members/hashkv -XGET -d {} -H 'X-Etcd-Cluster-ID: 12'";
  expect(ask(words)).toBe('cluster ID mismatch\n412');
  expect(ask(words, older)).toMatch(/\}200$/);
});

it('the leader renews a lease and reports its remaining TTL', () => {
  expect(ask('2380/leases --data-binary @renew')).toBe('\x10\x05\x18\x64200');
  expect(ask('2380/leases/internal --data-binary @left')).toBe(
    '\n\b\n\0\x10\x05\x18\x63\x20\x64200',
  );
  expect(ask('2380/leases/internal --data-binary @unknown')).toBe('lease not found\n404');
  expect(ask('2380/leases -XPOST')).toBe('lease not found\n404');
  expect(ask('2380/leases -d zzz')).toBe('error unmarshalling request\n400');
});

it('any member promotes a running learner by its decimal ID', () => {
  const id = BigInt(`0x${lab.line(`${LEARNER} | awk 'NR == 1 {print $2}'`).stdout}`);
  const promote = (who: bigint | string, port = 2380): string =>
    ask(`${port}/members/promote/${who} -XPOST`);
  expect(promote('abc')).toBe('member abc not found in cluster\n404');
  expect(promote(1n)).toBe('membership: ID not found\n404');
  expect(promote(id)).toBe(
    'etcdserver: can only promote a learner member which is in sync with leader\n412',
  );
  lab.line('play start l; sleep 2');
  expect(promote(id, 2480)).toContain(
    `{"id":${id},"peerURLs":["http://127.0.0.1:2480"],"name":"l"`,
  );
  expect(promote(id)).toBe('membership: can only promote a learner member\n412');
  expect(ask('2379/metrics')).toContain('etcd_server_learner_promote_successes 1\n');
  expect(ask('2480/leases --data-binary @renew')).toBe('not a primary lessor\n400');
  expect(ask('2480/leases/internal --data-binary @left')).toBe('not a primary lessor\n500');
});

// The 3.6 response comes from its source.
it.each([
  ['3.5', '{"message":"Internal Server Error"}500'],
  ['3.6', 'membership: ID not found\n404'],
] as const)('handles a promotion with the root token in %s', (profile, answer) => {
  const at = new ShellFixture({ profile });
  at.line(`etcdctl user add root:x; etcdctl auth enable
    token=$(curl -s localhost:2379/v3/auth/authenticate -d '{"name":"root","password":"x"}' | jq -r .token)`);
  expect(ask('2380/members/promote/1 -XPOST -H "Authorization: $token"', at)).toBe(answer);
});

it('a member serves /version while waiting for its peers', () => {
  const at = new ShellFixture();
  at.line(
    'play kill all; etcd --name a --initial-cluster a=http://localhost:2380,b=http://localhost:2480 2> /dev/null & sleep 0.1',
  );
  expect(ask('2380/version -m 1', at)).toBe(
    '{"etcdserver":"3.5.16","etcdcluster":"not_decided"}200',
  );
});

it('a follower with a down peer refuses to add members or remove healthy ones', () => {
  const at = new ShellFixture({ nodes: 3 });
  at.line('sleep 6');
  const [asked, down] = at.sim.core.slots.filter(({ status }) => status?.role !== 'leader');
  at.line(
    `play kill ${down?.name}; sleep 0.2; export ETCDCTL_ENDPOINTS=${asked?.config.clientUrls[0]}`,
  );
  const add = 'etcdctl member add n --peer-urls http://127.0.0.1:2680';
  for (const line of [add, `etcdctl member remove ${asked?.status?.id.toString(16)}`])
    expect(at.line(line).stderr).toBe('Error: etcdserver: unhealthy cluster\n');
  expect(
    at.line('curl -s $ETCDCTL_ENDPOINTS/metrics | grep -c "^etcd_network_active_peers.* 0"').stdout,
  ).toBe('1\n');
  expect(at.line(`etcdctl member remove ${down?.status?.id.toString(16)} && ${add}`).code).toBe(0);
});
