/**
 * TLS tests from a user's perspective. Expected messages come from etcd 3.5.16, its etcdctl and
 * curl 7.88 with the same files.
 */

import { describe, expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const HTTPS =
  '--listen-client-urls=https://127.0.0.1:2379 --advertise-client-urls=https://127.0.0.1:2379';

/** Starts one member with the given flags in a directory with certificates. */
function secureLab(
  flags: string,
  options: ConstructorParameters<typeof ShellFixture>[0] = {},
  urls = HTTPS,
): ShellFixture {
  const lab = new ShellFixture({ nodes: 1, ...options });
  lab.line('play kill all; play wipe all');
  lab.line(
    'play certs server client root; play certs named --hosts etcd.example.com,10.0.0.1; play certs dns --hosts a.example.com,b.example.com',
  );
  lab.line(
    'play certs old --expired --days 30; play certs stranger --ca other; cp ca.pem keep.pem',
  );
  lab.line(`etcd --data-dir d ${urls} ${flags} 2> log &`);
  lab.pass(3000);
  return lab;
}

const CERT = '--cert-file=server.pem --key-file=server-key.pem';
const ctl = 'etcdctl --endpoints=https://127.0.0.1:2379';

/** Returns the last connection error from the client's log. */
function reason(lab: ShellFixture, line: string): string {
  const { stderr } = lab.line(`${line} --command-timeout=1s`);
  const [first = '{}'] = stderr.split('\n');
  const { error = '' } = JSON.parse(first) as { readonly error?: string };
  return /last connection error: connection error: desc = "(.*)"$/.exec(error)?.[1] ?? error;
}

describe('a member with a certificate', () => {
  const lab = secureLab(CERT);

  it('reports TLS in the member list and the log', () => {
    expect(lab.line(`${ctl} --cacert=ca.pem member list`).stdout).toBe(
      '8e9e05c52164694d, started, default, http://localhost:2380, https://127.0.0.1:2379, false\n',
    );
    const log = lab.line('cat log').stdout;
    expect(log).toContain(
      '"msg":"serving client traffic securely","traffic":"grpc+http","address":"127.0.0.1:2379"',
    );
    expect(log).toContain(
      '"msg":"starting with client TLS","tls-info":"cert = server.pem, key = server-key.pem, client-cert=, client-key=, trusted-ca = , client-cert-auth = false, crl-file = ","cipher-suites":[]',
    );
  });

  it.each([
    [`${ctl} --cacert=ca.pem put a 1`, 'OK\n'],
    ['etcdctl --endpoints=127.0.0.1:2379 --cacert=ca.pem get a', 'a\n1\n'],
    ['ETCDCTL_CACERT=ca.pem ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 etcdctl get a', 'a\n1\n'],
    ['etcdctl --insecure-transport=false --insecure-skip-tls-verify get a', 'a\n1\n'],
    [`${ctl} --cacert=ca.pem --cert=client.pem --key=client-key.pem get a`, 'a\n1\n'],
    [
      `${ctl} --cacert=ca.pem endpoint health | sed s/:.took.*//`,
      'https://127.0.0.1:2379 is healthy: successfully committed proposal\n',
    ],
    ['curl -s --cacert ca.pem https://127.0.0.1:2379/health', '{"health":"true","reason":""}'],
    ['curl -sk https://localhost:2379/version', '{"etcdserver":"3.5.16","etcdcluster":"3.5.0"}'],
    [
      'curl -sk -o /dev/null -w "%{http_version} %{scheme}" https://localhost:2379/version',
      '2 HTTPS',
    ],
  ])('%s', (line, stdout) => {
    expect(lab.line(line)).toMatchObject({ stdout, stderr: '', code: 0 });
  });

  const UNKNOWN =
    'transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority';
  it.each([
    [`${ctl} get a`, UNKNOWN],
    [`${ctl} --cacert=other.pem put a 2`, UNKNOWN],
    [`${ctl} --insecure-skip-tls-verify get a`, UNKNOWN],
    ['etcdctl get a', 'error reading server preface: EOF'],
    [
      'etcdctl --endpoints=http://127.0.0.1:2379 --cacert=ca.pem get a',
      'error reading server preface: EOF',
    ],
  ])('%s', (line, text) => {
    expect(reason(lab, line)).toBe(text);
    expect(lab.line(`${line} --command-timeout=1s`)).toMatchObject({ code: 1, stdout: '' });
    expect(lab.line(`${line} --command-timeout=1s 2>&1 | tail -1`).stdout).toBe(
      'Error: context deadline exceeded\n',
    );
  });

  it('reports a CA with the same name but a different key', () => {
    lab.line('mkdir again; cd again; play certs x; cd ..');
    expect(reason(lab, `${ctl} --cacert=again/ca.pem get a`)).toBe(
      `${UNKNOWN} (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "etcd-ca")`,
    );
  });

  it.each([
    ['--cacert=no.pem', 'open no.pem: no such file or directory'],
    ['--cacert=ca-key.pem', 'x509: malformed tbs certificate'],
    [
      '--cacert=ca.pem --cert=client.pem',
      'KeyFile and CertFile must both be present[key: , cert: client.pem]',
    ],
    [
      '--cacert=ca.pem --key=client-key.pem',
      'KeyFile and CertFile must both be present[key: client-key.pem, cert: ]',
    ],
    ['--cert=no.pem --key=client-key.pem', 'open no.pem: no such file or directory'],
    ['--cert=client.pem --key=server-key.pem', 'tls: private key does not match public key'],
    ['--cert=log --key=client-key.pem', 'tls: failed to find any PEM data in certificate input'],
    ['--cert=client.pem --key=log', 'tls: failed to find any PEM data in key input'],
    [
      '--cert=client.pem --key=client.pem',
      'tls: found a certificate rather than a key in the PEM for the private key',
    ],
    [
      '--cert=client-key.pem --key=client.pem',
      'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched',
    ],
  ])('etcdctl rejects %s', (flags, text) => {
    expect(lab.line(`${ctl} ${flags} get a`)).toMatchObject({
      code: 128,
      stdout: '',
      stderr: `Error: ${text}\n`,
    });
  });

  it.each([
    [
      'curl -sS https://127.0.0.1:2379/health',
      60,
      'SSL certificate problem: unable to get local issuer certificate',
    ],
    [
      'curl -sS --cacert other.pem https://127.0.0.1:2379/health',
      60,
      'SSL certificate problem: unable to get local issuer certificate',
    ],
    [
      'curl -sS --cacert no.pem https://127.0.0.1:2379/health',
      77,
      'error setting certificate file: no.pem',
    ],
    ['curl -sS http://127.0.0.1:2379/health', 52, 'Empty reply from server'],
    [
      'curl -sS --cacert ca.pem --cert client.pem --key no.pem https://127.0.0.1:2379/',
      58,
      "unable to set private key file: 'no.pem' type PEM",
    ],
    [
      'curl -sS --cacert ca.pem --cert client.pem https://127.0.0.1:2379/',
      58,
      "unable to set private key file: 'client.pem' type PEM",
    ],
  ])('%s', (line, code, text) => {
    const { stderr, ...end } = lab.line(line);
    expect(end).toMatchObject({ code, stdout: '' });
    expect(stderr.split('\n')[0]).toBe(`curl: (${code}) ${text}`);
  });

  it('logs rejected connections', () => {
    const said = lab.line("grep 'rejected connection on client endpoint' log").stdout;
    expect(said).toContain('"error":"remote error: tls: bad certificate"}');
    expect(said).toContain('"error":"tls: first record does not look like a TLS handshake"}');
  });

  it('picks up a new certificate without a restart', () => {
    lab.line('cp old.pem server.pem; cp old-key.pem server-key.pem');
    expect(reason(lab, `${ctl} --cacert=ca.pem get a`)).toMatch(
      /x509: certificate has expired or is not yet valid: current time 2024-01-01T00:\d\d:\d\dZ is after 2023-12-31T00:00:0\dZ$/,
    );
    expect(lab.line('curl -sS --cacert ca.pem https://127.0.0.1:2379/health').stderr).toContain(
      'curl: (60) SSL certificate problem: certificate has expired\n',
    );
    lab.line('play certs server');
    expect(lab.line(`${ctl} --cacert=ca.pem get a`).stdout).toBe('a\n1\n');
  });

  it('is rejected by a client with a wrong clock', () => {
    lab.line('play clock you --jump=-960h');
    const { stderr } = lab.line('curl -sS --cacert ca.pem https://127.0.0.1:2379/health');
    expect(stderr).toContain('curl: (60) SSL certificate problem: certificate is not yet valid\n');
    lab.line('play clock you --jump=960h');
  });
});

describe('hostname verification', () => {
  it.each([
    ['named', 'https://127.0.0.1:2379', 'x509: certificate is valid for 10.0.0.1, not 127.0.0.1'],
    [
      'named',
      'https://localhost:2379',
      'x509: certificate is valid for etcd.example.com, not localhost',
    ],
    [
      'dns',
      'https://127.0.0.1:2379',
      "x509: cannot validate certificate for 127.0.0.1 because it doesn't contain any IP SANs",
    ],
    [
      'dns',
      'https://localhost:2379',
      'x509: certificate is valid for a.example.com, b.example.com, not localhost',
    ],
  ])('rejects the %s certificate at %s', (name, endpoint, text) => {
    const lab = secureLab(`--cert-file=${name}.pem --key-file=${name}-key.pem`);
    const prefix =
      'transport: authentication handshake failed: tls: failed to verify certificate: ';
    expect(reason(lab, `etcdctl --endpoints=${endpoint} --cacert=ca.pem get a`)).toBe(
      prefix + text,
    );
    const host = /\/\/(.*):/.exec(endpoint)?.[1] ?? '';
    expect(lab.line(`curl -sS --cacert ca.pem ${endpoint}/health`).stderr).toContain(
      `curl: (60) SSL: no alternative certificate subject name matches target host name '${host}'\n`,
    );
  });
});

it("trusts a peer's own certificate, but no other one from its CA", () => {
  const lab = secureLab(`${CERT} --trusted-ca-file=client.pem`);
  const put = (name: string): string =>
    `${ctl} --cacert=server.pem --cert=${name}.pem --key=${name}-key.pem put a 1`;
  expect(lab.line(put('client')).stdout).toBe('OK\n');
  expect(lab.line(`${put('root')} --command-timeout=1s`).code).toBe(1);
});

describe('client certificates', () => {
  const lab = secureLab(`${CERT} --client-cert-auth --trusted-ca-file=ca.pem`);
  const as = (name: string): string =>
    `${ctl} --cacert=ca.pem --cert=${name}.pem --key=${name}-key.pem`;

  it.each([
    [
      `${ctl} --cacert=ca.pem get a`,
      'certificate required',
      "tls: client didn't provide a certificate",
    ],
    [
      `${as('stranger')} get a`,
      'unknown certificate authority',
      'tls: failed to verify certificate: x509: certificate signed by unknown authority',
    ],
    [
      `${as('old')} get a`,
      'expired certificate',
      'tls: failed to verify certificate: x509: certificate has expired or is not yet valid',
    ],
  ])('%s', (line, alert, said) => {
    expect(reason(lab, line)).toBe(`error reading server preface: remote error: tls: ${alert}`);
    expect(lab.line('tail -1 log').stdout).toContain(`"error":"${said}`);
  });

  it('curl succeeds with a certificate and gets a TLS alert without one', () => {
    const curl = 'curl -sS --cacert ca.pem https://127.0.0.1:2379/health';
    expect(lab.line(curl).stderr).toBe(
      'curl: (56) OpenSSL SSL_read: OpenSSL/3.0.19: error:0A00045C:SSL routines::tlsv13 alert certificate required, errno 0\n',
    );
    expect(lab.line(`${curl} --cert client.pem --key client-key.pem`).stdout).toBe(
      '{"health":"true","reason":""}',
    );
  });

  it('the common name identifies the user when auth is enabled', () => {
    lab.line(
      `${as('root')} user add root:pw; ${as('root')} user add client:pw; ${as('root')} auth enable`,
    );
    expect(lab.line(`${as('root')} put a 1; ${as('root')} user list`).stdout).toBe(
      'OK\nclient\nroot\n',
    );
    expect(lab.line(`${as('client')} get a`).stderr).toBe('Error: etcdserver: permission denied\n');
    expect(lab.line(`${as('root')} --user=client:pw get a`).stderr).toBe(
      'Error: etcdserver: permission denied\n',
    );
    expect(lab.line(`${as('server')} get a`).stderr).toBe('Error: etcdserver: permission denied\n');
    const range = 'https://127.0.0.1:2379/v3/kv/range -d \'{"key":"YQ=="}\'';
    expect(
      lab.line(`curl -s --cacert ca.pem --cert root.pem --key root-key.pem ${range}`).stdout,
    ).toBe(
      'CommonName of client sending a request against gateway will be ignored and not used as expected\n',
    );
  });
});

describe('TLS configuration at startup', () => {
  const lab = new ShellFixture({ nodes: 1 });
  lab.line('play kill all; play wipe all; play certs');
  const PEER =
    '--listen-peer-urls=https://127.0.0.1:2380 --initial-advertise-peer-urls=https://127.0.0.1:2380 --initial-cluster=default=https://127.0.0.1:2380';

  it.each([
    [
      HTTPS,
      'TLS key/cert (--cert-file, --key-file) must be provided for client url https://127.0.0.1:2379 with HTTPS scheme',
    ],
    [
      `${HTTPS} --cert-file=no.pem --key-file=server-key.pem`,
      'open no.pem: no such file or directory',
    ],
    [
      `${HTTPS} --cert-file=server.pem`,
      'KeyFile and CertFile must both be present[key: , cert: server.pem]',
    ],
    [
      `${HTTPS} --cert-file=server.pem --key-file=client-key.pem`,
      'tls: private key does not match public key',
    ],
    [`${HTTPS} ${CERT} --trusted-ca-file=no.pem`, 'open no.pem: no such file or directory'],
    [`${HTTPS} ${CERT} --trusted-ca-file=ca-key.pem`, 'x509: malformed tbs certificate'],
    [PEER, 'cannot listen on TLS for 127.0.0.1:2380: KeyFile and CertFile are not presented'],
    [
      `${PEER} --peer-cert-file=no.pem --peer-key-file=server-key.pem`,
      'open no.pem: no such file or directory',
    ],
  ])('etcd fails to start with %s', (flags, text) => {
    const { stderr, code } = lab.line(`etcd ${flags}`);
    const fatal = stderr.split('\n').find((line) => line.includes('"level":"fatal"')) ?? '{}';
    expect(code).toBe(1);
    expect((JSON.parse(fatal) as { readonly error: string }).error).toBe(text);
  });

  it('reads client-transport-security from a configuration file', () => {
    lab.line(
      "printf 'name: f\\nlisten-client-urls: https://127.0.0.1:2379\\nadvertise-client-urls: https://127.0.0.1:2379\\nclient-transport-security:\\n  cert-file: server.pem\\n  key-file: server-key.pem\\n' > c.yml",
    );
    lab.line('etcd --config-file=c.yml 2>log &');
    lab.pass(3000);
    expect(lab.line(`${ctl} --cacert=ca.pem put a 1`).stdout).toBe('OK\n');
  });
});

describe('--auto-tls certificates', () => {
  it('are only accepted when verification is skipped', () => {
    const lab = secureLab('--auto-tls');
    expect(lab.line('curl -sS https://127.0.0.1:2379/health').stderr).toContain(
      'curl: (60) SSL certificate problem: self-signed certificate\n',
    );
    expect(lab.line('curl -sk https://127.0.0.1:2379/health').stdout).toBe(
      '{"health":"true","reason":""}',
    );
    expect(
      lab.line('etcdctl --insecure-transport=false --insecure-skip-tls-verify put a 1').stdout,
    ).toBe('OK\n');
    expect(lab.line('grep -c fixtures/client/cert.pem log').stdout).toBe('2\n');
  });
});

describe('members without TLS', () => {
  it('clients use certificate files that exist and ignore missing runbook paths', () => {
    const lab = new ShellFixture({ nodes: 1 });
    lab.line('play certs');
    expect(reason(lab, `${ctl} --cacert=ca.pem get a`)).toBe(
      'transport: authentication handshake failed: EOF',
    );
    expect(lab.line(`${ctl} --cacert=/etc/kubernetes/pki/etcd/ca.crt put a 1`)).toMatchObject({
      stdout: 'OK\n',
      stderr:
        'note: --cacert has no effect here: members speak plain http and are found by --endpoints\n',
    });
    // The certificates must take effect even while the member is still starting.
    lab.line('play kill all; play wipe all');
    lab.line(`etcd --data-dir d ${HTTPS} ${CERT} 2> log &`);
    expect(lab.line(`${ctl} --cacert=ca.pem put a 1`)).toMatchObject({
      stdout: 'OK\n',
      stderr: '',
    });
  });

  it('an https client fails with a closed connection', () => {
    const lab = secureLab(
      CERT,
      {},
      '--listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://127.0.0.1:2379',
    );
    expect(reason(lab, `${ctl} --cacert=ca.pem get a`)).toBe(
      'transport: authentication handshake failed: EOF',
    );
    expect(lab.line('curl -sS https://127.0.0.1:2379/health')).toMatchObject({
      code: 35,
      stderr:
        'curl: (35) OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to 127.0.0.1:2379 \n',
    });
    expect(lab.line('etcdctl put a 1').stdout).toBe('OK\n');
    expect(lab.line('grep -c "ignoring key and cert files" log').stdout).toBe('1\n');
  });
});

describe('peer TLS', () => {
  const CLUSTER = [1, 2, 3].map((i) => `m${i}=https://127.0.0.1:${i}2380`).join(',');
  const member = (i: number, certificate: string, more = ''): string =>
    `etcd --name m${i} --listen-client-urls http://127.0.0.1:${i}2379 --advertise-client-urls http://127.0.0.1:${i}2379 ` +
    `--listen-peer-urls https://127.0.0.1:${i}2380 --initial-advertise-peer-urls https://127.0.0.1:${i}2380 --initial-cluster ${CLUSTER} ` +
    `--peer-cert-file=${certificate}.pem --peer-key-file=${certificate}-key.pem --peer-trusted-ca-file=ca.pem --peer-client-cert-auth ${more} 2>m${i}.log &`;
  const begin = (certificates: readonly string[]): ShellFixture => {
    const lab = new ShellFixture({ nodes: 1 });
    lab.line(
      'play kill all; play wipe all; play certs peer; play certs short --days 1; play certs stranger --ca other',
    );
    lab.line('play certs named --hosts etcd.example.com,10.0.0.1');
    certificates.forEach((certificate, i) => lab.line(member(i + 1, certificate)));
    lab.pass(6000);
    return lab;
  };
  const health =
    'etcdctl --endpoints=127.0.0.1:12379,127.0.0.1:22379,127.0.0.1:32379 endpoint health --command-timeout=1s 2>&1 | grep -c "is healthy"';

  it('members form a cluster and advertise https URLs', () => {
    const lab = begin(['peer', 'peer', 'peer']);
    expect(lab.line(health).stdout).toBe('3\n');
    expect(
      lab.line('etcdctl --endpoints=127.0.0.1:12379 member list | grep -c https://127.0.0.1:.2380')
        .stdout,
    ).toBe('3\n');
    expect(lab.line('cat m1.log').stdout).toContain(
      '"msg":"starting with peer TLS","tls-info":"cert = peer.pem, key = peer-key.pem, client-cert=, client-key=, trusted-ca = ca.pem, client-cert-auth = true',
    );
  });

  it('an added member uses the same certificates as the others', FULL_RUN_ONLY, () => {
    const lab = begin(['peer', 'peer', 'peer']);
    lab.line(
      'etcdctl --endpoints=127.0.0.1:12379 member add m4 --peer-urls=https://127.0.0.1:42380; play start m4',
    );
    lab.pass(4000);
    expect(lab.line('etcdctl --endpoints=127.0.0.1:42379 endpoint health').stdout).toContain(
      'is healthy',
    );
  });

  it.each([
    [
      'stranger',
      'remote error: tls: bad certificate',
      'tls: failed to verify certificate: x509: certificate signed by unknown authority',
    ],
    [
      'named',
      'tls: \\"127.0.0.1\\" does not match any of DNSNames [\\"etcd.example.com\\"]',
      'tls: failed to verify certificate: x509: certificate is valid for 10.0.0.1, not 127.0.0.1',
    ],
  ])('a member with the %s certificate cannot join', (certificate, listener, dialer) => {
    const lab = begin(['peer', 'peer', certificate]);
    expect(lab.line(health).stdout).toBe('2\n');
    const log = lab.line('cat m1.log m2.log m3.log').stdout;
    expect(log).toContain('"msg":"rejected connection on peer endpoint"');
    expect(log).toContain(`"error":"${listener}`);
    expect(log).toContain(
      '"msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE"',
    );
    expect(log).toContain(`"error":"${dialer}"`);
  });

  it('an expired certificate takes effect at the next restart', FULL_RUN_ONLY, () => {
    const lab = begin(['short', 'short', 'short']);
    lab.line('play clock all --jump=48h');
    lab.pass(5000);
    expect(lab.line(health).stdout).toBe('3\n');
    lab.line('play kill m1; play restart m1');
    lab.pass(5000);
    expect(lab.line(health).stdout).toBe('2\n');
    lab.line('play certs short');
    lab.pass(5000);
    expect(lab.line(health).stdout).toBe('3\n');
  });
});

describe('TLS with the v2 etcdctl and HTTPie', () => {
  const lab = secureLab(`${CERT} --client-cert-auth --trusted-ca-file=ca.pem --enable-v2`, {
    enableV2: true,
  });
  const v2 = 'ETCDCTL_API=2 etcdctl --endpoints https://127.0.0.1:2379';
  const mine = '--cert-file client.pem --key-file client-key.pem';

  // Messages and exit codes come from 3.5.16.
  it.each([
    [`${v2} --ca-file ca.pem ${mine} set /a 1`, 0, '1\n'],
    [
      `ETCDCTL_CA_FILE=ca.pem ETCDCTL_CERT_FILE=client.pem ETCDCTL_KEY_FILE=client-key.pem ${v2} ls`,
      0,
      '/a\n',
    ],
    [`${v2} --ca-file ca.pem ls`, 4, 'error #0: remote error: tls: certificate required\n'],
    [
      `${v2} ls`,
      4,
      'error #0: tls: failed to verify certificate: x509: certificate signed by unknown authority\n',
    ],
    [`${v2} --ca-file none.pem ls`, 1, 'open none.pem: no such file or directory\n'],
    [
      `${v2} --ca-file ca.pem --cert-file client.pem ls`,
      1,
      'KeyFile and CertFile must both be present[key: , cert: client.pem]\n',
    ],
    [
      'http -b --verify=ca.pem --cert=client.pem --cert-key=client-key.pem https://127.0.0.1:2379/health',
      0,
      '"health":"true"',
    ],
    [
      'http -b --verify no --cert client.pem --cert-key client-key.pem https://127.0.0.1:2379/version',
      0,
      '"etcdserver"',
    ],
    [
      'http -b https://127.0.0.1:2379/version',
      1,
      'http: error: SSLError: SSL certificate problem: unable to get local issuer certificate',
    ],
    ['http -b --verify=ca.pem https://127.0.0.1:2379/version', 1, 'certificate required'],
  ])('%s', (line, code, text) => {
    const printed = lab.line(line);
    expect(printed.all).toContain(text);
    expect(printed.code).toBe(code);
  });
});
