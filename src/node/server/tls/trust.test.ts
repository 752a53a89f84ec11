/** Tests which certificates are trusted, on the client ports and when attaching to a cluster. */

import { X509Certificate } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { Agent, get, type RequestOptions } from 'node:https';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';

import { assertDefined } from '#base/assert.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { MaintenanceService } from '#etcd/api/rpc.ts';
import { cleanUp } from '#node/files/busy-files.mjs';
import { readAccess } from '#node/server/attach/access.ts';
import { askOverGrpc } from '#node/server/attach/grpc.ts';
import { askOverHttp } from '#node/server/attach/http.ts';
import {
  CA_EXTENSION as CA,
  issueCertificate,
  makeCertificates,
  makeRevocationList,
  OPENSSL,
  type Certificates,
} from '#node/server/testing/certificates.ts';
import { ETCD_RELEASES } from '#node/server/testing/etcd-releases.ts';
import { startEtcd } from '#node/server/testing/real-etcd.ts';
import { testCluster, type TestCluster } from '#node/server/testing/test-cluster.ts';
import { readCertificate } from '#node/server/tls/certificate.ts';
import { loadTls } from '#node/server/tls/load.ts';
import { verifyClient } from '#node/server/tls/verify.ts';

const ETCD = assertDefined(ETCD_RELEASES[0], 'etcd release');
const CLIENT = 'extendedKeyUsage=clientAuth';
const REVOKED = 0x77;

/** The name, issuer and extensions of each certificate. `ca` is the root, and is not trusted. */
const CERTIFICATES = [
  ['etcd-ca', 'ca', CA],
  ['sibling-ca', 'ca', CA],
  ['team-ca', 'etcd-ca', `${CA},pathlen:0`],
  ['too-deep-ca', 'team-ca', CA],
  ['server-ca', 'etcd-ca', CA, 'extendedKeyUsage=serverAuth'],
  ['no-signing-ca', 'etcd-ca', CA, 'keyUsage=digitalSignature'],
  [
    'limited-ca',
    'etcd-ca',
    CA,
    'nameConstraints=permitted;DNS:a.test,permitted;IP:10.0.0.0/255.0.0.0',
  ],
  ['server', 'etcd-ca', 'subjectAltName=IP:127.0.0.1', 'extendedKeyUsage=serverAuth'],
  ['client', 'etcd-ca', CLIENT],
  ['any-usage', 'etcd-ca', 'extendedKeyUsage=anyExtendedKeyUsage'],
  ['encipherment', 'etcd-ca', 'keyUsage=critical,keyEncipherment'],
  ['critical', 'etcd-ca', '1.2.3.4=critical,ASN1:NULL'],
  ['pinned', 'sibling-ca', CLIENT],
  ['sibling', 'sibling-ca', CLIENT],
  ['of-root', 'ca', CLIENT],
  ['of-pinned', 'pinned', CLIENT],
  ['of-client', 'client', CLIENT],
  ['of-team', 'team-ca', CLIENT],
  ['too-deep', 'too-deep-ca', CLIENT],
  ['of-server-ca', 'server-ca', CLIENT],
  ['of-no-signing', 'no-signing-ca', CLIENT],
  ['inside', 'limited-ca', 'subjectAltName=DNS:b.a.test,IP:10.1.2.3'],
  ['outside-name', 'limited-ca', 'subjectAltName=DNS:ba.test'],
  ['outside-ip', 'limited-ca', 'subjectAltName=IP:11.1.2.3'],
] as const;

/** The certificates that a client sends, and why it is rejected. */
const CLIENTS = [
  ['client', undefined],
  ['client etcd-ca ca', undefined],
  ['pinned', undefined],
  ['of-team team-ca', undefined],
  ['of-team sibling-ca team-ca', undefined],
  ['of-rotated', undefined],
  ['any-usage', undefined],
  ['encipherment', undefined],
  ['inside limited-ca', undefined],
  ['sibling', 'unknown authority (subject "CN=sibling", issuer "CN=sibling-ca")'],
  ['sibling sibling-ca ca', 'unknown authority'],
  ['sibling etcd-ca', 'unknown authority'],
  ['of-root ca', 'unknown authority'],
  ['of-team', 'unknown authority'],
  ['of-impostor impostor-ca', 'unknown authority'],
  ['of-pinned', 'cannot sign'],
  ['of-client client', 'cannot sign'],
  ['of-no-signing no-signing-ca', 'cannot sign'],
  ['too-deep too-deep-ca team-ca', 'too many intermediates'],
  ['server', 'incompatible key usage'],
  ['of-server-ca server-ca', 'incompatible key usage'],
  ['critical', 'unhandled critical extension'],
  ['outside-name limited-ca', 'not authorized to sign for this name'],
  ['outside-ip limited-ca', 'not authorized to sign for this name'],
  ['of-rotated rotated-ca', 'serial 77 revoked'],
] as const;

describe('with an intermediate CA', () => {
  let root: Certificates;
  let cluster: TestCluster;
  let crl: string;
  const warnings: string[] = [];
  const file = (name: string): string => join(root.folder, name);
  const pem = (names: string): string =>
    names.replaceAll(/\S+ ?/g, (name) => readFileSync(file(`${name.trim()}.crt`), 'utf8'));
  const identity = (names: string) => ({
    cert: pem(names),
    key: readFileSync(file(`${names.split(' ')[0]}.key`), 'utf8'),
  });
  const isServed = (url: string | undefined, options: RequestOptions): Promise<boolean> =>
    new Promise((resolve) => {
      get(`${url}/version`, { agent: false, rejectUnauthorized: false, ...options }, (response) =>
        resolve(response.resume().statusCode === 200),
      ).on('error', () => resolve(false));
    });

  beforeEach((context) => skipIfMissing(context, OPENSSL));
  beforeAll(async () => {
    if (OPENSSL.isMissing) return;
    root = makeCertificates();
    for (const [name, issuer, ...extensions] of CERTIFICATES)
      issueCertificate(root.folder, { name, issuer, extensions, days: 9 });
    // These CAs have the name of the trusted one, and only their keys tell them apart.
    for (const [name, serial] of [
      ['rotated', REVOKED],
      ['impostor', 1],
    ] as const) {
      const ca = `${name}-ca`;
      issueCertificate(root.folder, {
        name: ca,
        commonName: 'etcd-ca',
        issuer: 'ca',
        extensions: [CA],
        serial,
      });
      issueCertificate(root.folder, {
        name: `of-${name}`,
        issuer: ca,
        extensions: [CLIENT],
        days: 9,
      });
    }
    writeFileSync(file('trusted'), pem('etcd-ca rotated-ca pinned'));
    crl = makeRevocationList(root, [REVOKED.toString(16)]);
    const tls = loadTls({
      certFile: file('server.crt'),
      keyFile: file('server.key'),
      trustedCaFile: file('trusted'),
      clientCrlFile: crl,
    });
    cluster = await testCluster(
      'play ready',
      { nodes: 1 },
      { tls, warn: (text) => warnings.push(text) },
    );
  });
  afterAll(async () => {
    if (OPENSSL.isMissing) return;
    await cluster.stop();
    await cleanUp(root.folder);
  });

  it.each(CLIENTS)('judges a client that sends %s', async (names, reason) => {
    warnings.length = 0;
    expect(await isServed(cluster.endpoints[0], identity(names))).toBe(reason === undefined);
    expect(warnings).toEqual(reason === undefined ? [] : [expect.stringContaining(reason)]);
  });

  it('real etcd judges these clients in the same way', async (context) => {
    skipIfMissing(context, ETCD);
    const etcd = await startEtcd(1, [
      `--cert-file=${file('server.crt')}`,
      `--key-file=${file('server.key')}`,
      `--trusted-ca-file=${file('trusted')}`,
      `--client-crl-file=${crl}`,
    ]);
    onTestFinished(etcd.stop);
    const [url] = etcd.endpoints;
    await vi.waitUntil(() => isServed(url, identity('client')), { timeout: 120_000 });
    for (const [names, reason] of CLIENTS)
      expect(await isServed(url, identity(names)), names).toBe(reason === undefined);
  });

  it('says why other handshakes fail', async () => {
    const url = assertDefined(cluster.endpoints[0], 'endpoint');
    warnings.length = 0;
    expect(await isServed(url, {})).toBe(false);
    await expect(fetch(url.replace('https', 'http'))).rejects.toThrow('fetch failed');
    await vi.waitUntil(() => warnings.length === 2, { timeout: 120_000 });
    expect(warnings.toSorted()).toEqual([
      'rejected a TLS connection: http request',
      'rejected a TLS connection: peer did not return a certificate',
    ]);
  });

  it.each(['TLSv1.2', 'TLSv1.3'] as const)(
    'serves a client that resumes %s',
    async (maxVersion) => {
      const options = { ...identity('of-team team-ca'), maxVersion, agent: new Agent() };
      for (let round = 0; round < 2; round++)
        expect(await isServed(cluster.endpoints[0], options)).toBe(true);
    },
  );

  it("does not complete the server's chain from the trusted CAs", async () => {
    const options = { ...identity('client'), ca: pem('ca'), rejectUnauthorized: true };
    expect(await isServed(cluster.endpoints[0], options)).toBe(false);
  });

  it('checks the dates of the client and of its anchor', () => {
    const read = (name: string) => readCertificate(new X509Certificate(pem(name)));
    const errorAfter = (days: number, client: string, anchor: string) =>
      verifyClient(read(client), [], [read(anchor)], Date.now() + days * 86_400_000);
    expect(errorAfter(5, 'client', 'etcd-ca')).toBeUndefined();
    expect(errorAfter(-1, 'client', 'etcd-ca')).toContain('not yet valid');
    expect(errorAfter(10, 'pinned', 'pinned')).toContain('has expired');
    expect(errorAfter(5, 'of-rotated', 'rotated-ca')).toContain('has expired');
  });

  it.each([
    ['etcd-ca', true],
    ['server', true],
    ['sibling-ca', false],
    ['impostor-ca', false],
    ['client', false],
  ])('attaching with %s as the CA trusts the server: %s', async (ca, isTrusted) => {
    const access = readAccess({ ca: pem(ca), ...identity('client') });
    const url = assertDefined(cluster.endpoints[0], 'endpoint');
    const request = {
      url,
      path: '/v3/maintenance/status',
      body: {},
      token: undefined,
      millis: 120_000,
    };
    expect(await askOverHttp(request, access)).toMatchObject(
      isTrusted ? { type: 'ok' } : { kind: 'not-trusted' },
    );
    expect(await askOverGrpc(MaintenanceService.Status, request, access)).toEqual(
      isTrusted ? expect.objectContaining({ type: 'ok' }) : undefined,
    );
  });
});
