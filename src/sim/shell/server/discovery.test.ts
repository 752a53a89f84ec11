/** Tests `--discovery` and `--discovery-srv` against the behavior of etcd 3.5.16. */

import { describe, expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const URL = 'http://127.0.0.1:2379/v2/keys/discovery/tok';
const member = (i: number, flags: string, host = '127.0.0.1'): string =>
  `etcd --name m${i} --listen-peer-urls=http://127.0.0.1:${i}2380 --initial-advertise-peer-urls=http://${host}:${i}2380 ` +
  `--listen-client-urls=http://127.0.0.1:${i}2379 --advertise-client-urls=http://${host}:${i}2379 ${flags}`;

describe('URL discovery', () => {
  const lab = new ShellFixture({ nodes: 1, enableV2: true });
  lab.pass(2000);

  it('requires the cluster size', () => {
    const { stderr, code } = lab.line(member(1, `--discovery ${URL}`));
    expect(code).toBe(1);
    expect(stderr).toContain(
      '"msg":"failed to start etcd","error":"failed to join discovery cluster (100: Key not found (/discovery) [',
    );
    expect(stderr).toContain(
      '"msg":"failed to bootstrap; discovery token was already used","discovery-token":"http://127.0.0.1:2379/v2/keys/discovery/tok"',
    );
  });

  it('waits for all members and assigns the same IDs as real etcd', () => {
    lab.line(`curl -s -XPUT ${URL}/_config/size -d value=3`);
    lab.line(`${member(1, `--discovery ${URL}`)} 2> m1.log &`);
    lab.pass(500);
    expect(lab.line(`curl -s ${URL} | jq -r '.node.nodes[].value'`).stdout).toBe(
      'm1=http://127.0.0.1:12380\n',
    );
    lab.line(`${member(2, `--discovery ${URL}`)} 2> m2.log &`);
    lab.pass(1000);
    expect(lab.line('tail -1 m1.log').stdout).toContain(
      '"msg":"found peers from discovery server; waiting for more","discovery-url":"http://127.0.0.1:2379","found-peers":2,"needed-peers":1',
    );
    lab.line(`${member(3, `--discovery ${URL}`)} 2> m3.log &`);
    lab.pass(3000);
    expect(lab.line('etcdctl --endpoints=127.0.0.1:12379 member list').stdout).toBe(
      '3a1bb2a7f6d6b9cf, started, m1, http://127.0.0.1:12380, http://127.0.0.1:12379, false\n' +
        '84c72a056d9b89a9, started, m2, http://127.0.0.1:22380, http://127.0.0.1:22379, false\n' +
        '927e8f29f5355cab, started, m3, http://127.0.0.1:32380, http://127.0.0.1:32379, false\n',
    );
    expect(lab.line("grep -o 'found [a-z ]*' m3.log").stdout).toBe(
      'found peer from discovery server\nfound peer from discovery server\nfound self from discovery server\nfound all needed peers from discovery server\n',
    );
  });

  it('handles a full cluster, a duplicate member and a restart with existing data', () => {
    expect(lab.line(member(4, `--discovery ${URL}`)).stderr).toContain(
      '"msg":"discovery cluster is full, falling back to proxy","fallback-proxy":"proxy","error":"failed to join discovery cluster (discovery: cluster is full)"',
    );
    lab.line('play kill m1');
    lab.line(`${member(1, `--discovery ${URL}`)} 2> again.log &`);
    lab.pass(2000);
    expect(lab.line('cat again.log').stdout).toContain(
      'discovery token is ignored since cluster already initialized; valid logs are found',
    );
    lab.line('play kill m1; play wipe m1');
    expect(lab.line(member(1, `--discovery ${URL}`)).stderr).toContain(
      '"msg":"member has been registered with discovery service","name":"m1","discovery-token":"http://127.0.0.1:2379/v2/keys/discovery/tok","error":"discovery: found duplicate id"',
    );
  });

  it.each([
    [`--discovery ${URL} --initial-cluster m5=http://127.0.0.1:52380`],
    [`--discovery ${URL} --discovery-srv example.com`],
  ])('rejects the conflicting bootstrap flags %s', (flags) => {
    expect(lab.line(member(5, flags)).stderr).toContain(
      'multiple discovery or bootstrap flags are set. Choose one of \\"initial-cluster\\", \\"discovery\\" or \\"discovery-srv\\"',
    );
  });

  it('retries an unreachable URL until Ctrl-C', () => {
    const { run, printed } = lab.begin(
      member(6, '--discovery http://127.0.0.1:9999/v2/keys/x/y'),
      undefined,
    );
    lab.pass(7000);
    expect(printed().stderr).toContain(
      '"path":"/v2/keys/x/y/_config/size","error":"client: etcd cluster is unavailable or misconfigured; error #0: dial tcp 127.0.0.1:9999: connect: connection refused\\n"',
    );
    expect(printed().stderr).toContain(
      '"msg":"retry connecting to discovery service","url":"http://127.0.0.1:9999","reason":"cluster status check","backoff":"4s"',
    );
    lab.session.signal(run, 'INT');
    lab.finish(run);
    expect(run.task.code).toBe(130);
  });
});

describe('DNS SRV discovery', () => {
  const record = (service: string, i: number, port: string): string =>
    `_${service}._tcp.example.com. 300 IN SRV 0 0 ${i}${port} infra${i - 1}.example.com.`;
  const zone = [1, 2, 3]
    .flatMap((i) => [record('etcd-server', i, '2380'), record('etcd-client', i, '2379')])
    .join('\n');

  it('lets members and clients find the cluster', () => {
    const lab = new ShellFixture({ nodes: 1 });
    lab.line('play kill all');
    expect(lab.line(member(1, '--discovery-srv example.com')).stderr).toContain(
      '"msg":"discovery failed","error":"error setting up initial cluster: error querying DNS SRV records for _etcd-server-ssl lookup _etcd-server-ssl._tcp.example.com on 127.0.0.1:53: no such host; error',
    );
    lab.line(`cat > /etc/dns.zone <<'EOF'\n${zone}\nEOF`);
    for (const i of [1, 2, 3])
      lab.line(
        `${member(i, '--discovery-srv example.com --initial-cluster-token tk', `infra${i - 1}.example.com`)} 2> m${i}.log &`,
      );
    lab.pass(3000);
    expect(lab.line('etcdctl --discovery-srv example.com member list').stdout).toBe(
      '4e29a2586649212f, started, m1, http://infra0.example.com:12380, http://infra0.example.com:12379, false\n' +
        '7d73024adf15b9e4, started, m3, http://infra2.example.com:32380, http://infra2.example.com:32379, false\n' +
        'b0ef4fe78f975519, started, m2, http://infra1.example.com:22380, http://infra1.example.com:22379, false\n',
    );
    expect(lab.line('grep -o "found-cluster.*http://infra2.example.com:32380" m1.log').stdout).toBe(
      'found-cluster":["m1=http://infra0.example.com:12380","0=http://infra1.example.com:22380","1=http://infra2.example.com:32380\n',
    );
    expect(lab.line('etcdctl --discovery-srv nowhere.org get a')).toMatchObject({
      code: 1,
      stderr:
        'Error: dns lookup errors: lookup _etcd-client-ssl._tcp.nowhere.org on 127.0.0.1:53: no such host and lookup _etcd-client._tcp.nowhere.org on 127.0.0.1:53: no such host\n',
    });
    expect(
      lab.line(
        'etcdctl --discovery-srv example.com --insecure-discovery=false --command-timeout=1s get a',
      ).stderr,
    ).toContain('ignoring discovered insecure endpoint "http://infra0.example.com.:12379"\n');
  });
});

/** Expected messages come from the etcd 3.6 source. */
describe('token discovery', () => {
  const lab = new ShellFixture({ profile: '3.6' });
  const FLAGS = '--discovery-token tok --discovery-endpoints http://127.0.0.1:2379';

  it('requires a valid size key', () => {
    expect(lab.line(member(1, FLAGS)).stderr).toContain('(discovery: size key not found)');
    lab.line('etcdctl put /_etcd/registry/tok/_config/size 0');
    expect(lab.line(member(1, FLAGS)).stderr).toContain('(discovery: size key is bad)');
  });

  it('waits for all members across a registry restart and rejects an extra member', () => {
    lab.line(
      `etcdctl put /_etcd/registry/tok/_config/size 2; ${member(1, FLAGS)} 2> m1.log & sleep 1`,
    );
    lab.line(
      `play kill default; play restart default; sleep 3; ${member(2, FLAGS)} 2> m2.log & sleep 3`,
    );
    expect(lab.line('etcdctl --endpoints :12379 member list | grep -c " started"').stdout).toBe(
      '2\n',
    );
    expect(lab.line(member(3, FLAGS)).stderr).toContain('(discovery: cluster is full)');
  });
});
