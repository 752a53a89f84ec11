import { execFile, spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get } from 'node:https';
import { connect, type ConnectionOptions } from 'node:tls';
import { promisify } from 'node:util';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { certificateToken } from '#etcd/server/contract/step.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { readArguments } from '#node/cli/playground/arguments.ts';
import type { Backend } from '#node/server/connection.ts';
import { validateGrpcHeaders } from '#node/server/grpc/headers.ts';
import { freeClientPort } from '#node/server/ports/free-ports.ts';
import { MemberPort } from '#node/server/ports/member-port.ts';
import {
  makeCertificates,
  makeRevocationList,
  OPENSSL,
  type Certificates,
} from '#node/server/testing/certificates.ts';
import { ETCDCTL_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { testCluster } from '#node/server/testing/test-cluster.ts';
import { selfSignedKeyPair } from '#node/server/tls/der.ts';
import { loadTls } from '#node/server/tls/load.ts';
import type { TlsOptions } from '#node/server/tls/options.ts';

const ETCDCTL = assertDefined(ETCDCTL_RELEASES[0], 'etcdctl release');
const CURL = {
  isMissing: spawnSync('curl', ['--version']).status !== 0,
  skipReason: 'curl is not installed',
};

const run = async (program: string, args: readonly string[]): Promise<string> =>
  (await promisify(execFile)(program, args, { env: { PATH: process.env['PATH'] } })).stdout;

/** Answers every HTTP request with an empty 200. */
const BACKEND: Backend = {
  connect: (_about, listener) => ({
    send: (input) => {
      if (input.do !== 'http') return;
      listener.call(input.call, { type: 'http-head', status: 200, headers: [] });
      listener.call(input.call, { type: 'http-body', body: new Uint8Array(), last: true });
    },
    close: () => undefined,
    isSilent: () => false,
  }),
};

async function listen(options: TlsOptions): Promise<MemberPort> {
  const port = await MemberPort.listen(await freeClientPort(1), BACKEND, 10, loadTls(options));
  onTestFinished(() => port.close());
  return port;
}

const isServed = ({ port }: MemberPort, options: ConnectionOptions): Promise<boolean> =>
  new Promise((resolve) => {
    get({ ...options, host: '127.0.0.1', port, agent: false }, (response) =>
      resolve(response.resume().statusCode === 200),
    ).on('error', () => resolve(false));
  });

describe('TLS flags', () => {
  it.each([
    ['--cert-file a', 'needs both --cert-file and --key-file'],
    ['--trusted-ca-file a', 'needs both --cert-file and --key-file'],
    ['--auto-tls --trusted-ca-file a', '--auto-tls cannot be combined'],
    ['--auto-tls --client-cert-auth', '--client-cert-auth needs --trusted-ca-file'],
    ['--auto-tls --client-crl-file a', '--client-crl-file needs --trusted-ca-file'],
    ['--auto-tls --tls-max-version 1.2', '--tls-max-version must be TLS1.2 or TLS1.3, got "1.2"'],
    ['--auto-tls --tls-min-version TLS1.3 --tls-max-version TLS1.2', 'is higher than'],
    ['--auto-tls --tls-min-version TLS1.3 --cipher-suites a', 'only TLS1.3 is enabled'],
  ])('reject %s', (flags, message) => {
    expect(readArguments(['--headless', ...flags.split(' ')])).toEqual({
      type: 'error',
      message: expect.stringContaining(message),
    });
  });

  it('generate a valid certificate for loopback with --auto-tls', async () => {
    const certificate = new X509Certificate(selfSignedKeyPair().cert);
    expect(certificate.verify(certificate.publicKey)).toBe(true);
    expect(certificate.subjectAltName).toBe('DNS:localhost, IP Address:127.0.0.1');
    expect(Date.parse(certificate.validFrom)).toBeLessThan(Date.now());
    expect(Date.parse(certificate.validTo)).toBeGreaterThan(Date.now());
    expect(await isServed(await listen({ autoTls: true }), { rejectUnauthorized: false })).toBe(
      true,
    );
  });
});

it.each(['token', 'authorization'])('rejects a certificate name in the %s header', (name) => {
  const call = { ':method': 'POST', 'content-type': 'application/grpc' };
  const errorOf = (value: string) =>
    validateGrpcHeaders(new Map(Object.entries({ ...call, [name]: value })));
  expect(errorOf('abc.1')).toBeUndefined();
  expect(errorOf(certificateToken('root'))).toMatchObject({ status: 400 });
});

describe('a client port with TLS', () => {
  let own: Certificates;
  let other: Certificates;
  let server: TlsOptions;
  let mutual: TlsOptions;
  let ca: Buffer;
  const clientOf = ({ cert, key }: Certificates): ConnectionOptions => ({
    ca,
    cert: readFileSync(cert),
    key: readFileSync(key),
  });
  beforeEach((context) => skipIfMissing(context, OPENSSL));
  beforeAll(() => {
    if (OPENSSL.isMissing) return undefined;
    [own, other] = [makeCertificates('alice'), makeCertificates()];
    server = { certFile: own.cert, keyFile: own.key };
    mutual = { ...server, trustedCaFile: own.ca };
    ca = readFileSync(own.ca);
    return () => Promise.all([own, other].map(({ folder }) => cleanUp(folder)));
  });

  it('names the flag and the file that cannot be used', () => {
    const load = (options: TlsOptions) => () => loadTls({ ...mutual, ...options });
    expect(load({ certFile: `${own.cert}x` })).toThrow(`cannot read --cert-file ${own.cert}x`);
    expect(load({ certFile: own.key })).toThrow(`--cert-file ${own.key} does not contain`);
    expect(load({ keyFile: own.cert })).toThrow(`--key-file ${own.cert} does not contain`);
    expect(load({ keyFile: other.key })).toThrow(`${other.key} is not the key of --cert-file`);
    expect(load({ trustedCaFile: own.key })).toThrow(`--trusted-ca-file ${own.key} does not`);
    expect(load({ clientCrlFile: own.ca })).toThrow(`--client-crl-file ${own.ca} does not`);
    expect(load({ cipherSuites: ['AES128-SHA'] })).toThrow('"AES128-SHA" is not supported');
  });

  it('requires a certificate from the trusted CA only if there is one', async () => {
    expect(await isServed(await listen(server), { ca })).toBe(true);
    const port = await listen(mutual);
    expect(await isServed(port, { ca })).toBe(false);
    expect(await isServed(port, clientOf(other))).toBe(false);
    await expect(fetch(`http://127.0.0.1:${port.port}/`)).rejects.toThrow('fetch failed');
    expect(await isServed(port, clientOf(own))).toBe(true);
  });

  it.each([
    [[], true],
    [['02'], true],
    [['01', '02'], false],
  ])('checks serial number 1 against the revocation list %j', async (serials, isAccepted) => {
    const port = await listen({ ...mutual, clientCrlFile: makeRevocationList(own, serials) });
    expect(await isServed(port, clientOf(own))).toBe(isAccepted);
  });

  it('limits versions and cipher suites', async () => {
    const newer = await listen({ ...server, tlsMinVersion: 'TLS1.3' });
    expect(await isServed(newer, { ca, maxVersion: 'TLSv1.2' })).toBe(false);
    expect(await isServed(newer, { ca })).toBe(true);
    const cipherSuites = [
      'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256',
      'TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256',
      'TLS_RSA_WITH_AES_128_CBC_SHA',
    ];
    const older = await listen({ ...server, tlsMaxVersion: 'TLS1.2', cipherSuites });
    expect(await isServed(older, { ca, minVersion: 'TLSv1.3' })).toBe(false);
    expect(await isServed(older, { ca, ciphers: 'ECDHE-ECDSA-AES256-GCM-SHA384' })).toBe(false);
    expect(await isServed(older, { ca, ciphers: 'ECDHE-ECDSA-CHACHA20-POLY1305' })).toBe(true);
  });

  it('completes no handshake while its member is frozen', async () => {
    const [frozen, running] = [await listen(server), await listen(server)];
    frozen.update(true);
    const socket = connect({ host: '127.0.0.1', port: frozen.port, ca });
    let isSecure = false;
    const secured = once(socket, 'secureConnect').then(() => (isSecure = true));
    await once(socket, 'connect');
    // A whole request takes more round trips than a handshake.
    expect(await isServed(running, { ca })).toBe(true);
    expect(isSecure).toBe(false);
    frozen.update(false);
    await secured;
    socket.destroy();
  });

  it('uses the Common Name for gRPC but not for the gateway, and replays', async (context) => {
    skipIfMissing(context, ETCDCTL, CURL);
    const setUp = [
      'user add root:secret',
      'user add alice --no-password',
      'role add writer',
      'role grant-permission writer readwrite mine',
      'user grant-role alice writer',
    ];
    const tls = loadTls({ ...mutual, clientCertAuth: true });
    const cluster = await testCluster('', { nodes: 1 }, { tls });
    onTestFinished(async () => {
      await cluster.stop();
    });
    const [url = ''] = cluster.endpoints;
    const files = ['--cacert', own.ca, '--cert', own.cert, '--key', own.key];
    const patience = ['--dial-timeout=5m', '--command-timeout=5m'];
    const etcdctl = (line: string): Promise<string> =>
      run(ETCDCTL.program, [`--endpoints=${url}`, ...files, ...patience, ...line.split(' ')]);
    const curl = (path: string): Promise<string> =>
      run('curl', ['-sS', ...files, `${url}/v3/${path}`, '-d', '{"key":"bWluZQ=="}']);

    const advertised = url.replace('127.0.0.1', 'localhost');
    expect(url).toMatch(/^https:/);
    expect(await etcdctl('member list')).toContain(`, ${advertised},`);
    expect(await curl('cluster/member/list')).toContain(`"clientURLs":["${advertised}"]`);
    for (const line of setUp) await etcdctl(line);
    await etcdctl('auth enable');
    expect(await etcdctl('put mine 1')).toBe('OK\n');
    await expect(etcdctl('put other 1')).rejects.toThrow('etcdserver: permission denied');
    expect(await etcdctl('--user=root:secret put other 1')).toBe('OK\n');
    expect(await curl('kv/range')).toContain('CommonName of client sending a request');

    const sim = assertDefined((await cluster.stop()).sim, 'simulator');
    const ignore = (): void => undefined;
    const again = playScenarioSync(
      { text: formatRunAsScenario(sim), programs: PROGRAMS, print: ignore, output: ignore },
      createEtcdHost(),
    );
    expect(again.failure).toBeUndefined();
    expect(again.sim.traceHash()).toEqual(sim.traceHash());
  });
});
