/**
 * An authority, and a certificate of it for this machine that servers and clients can show. Made by openssl, where it
 * is installed.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Prerequisite } from '#base/testing/skip.ts';

const PROGRAM = 'openssl';

export const OPENSSL: Prerequisite = {
  isMissing: spawnSync(PROGRAM, ['version']).status !== 0,
  skipReason: 'openssl is not installed',
};

/** LibreSSL, the openssl of macOS, may write explicit curve parameters by default, which TLS rejects. */
const NEW_KEY = [
  '-newkey',
  'ec',
  '-pkeyopt',
  'ec_paramgen_curve:prime256v1',
  '-pkeyopt',
  'ec_param_enc:named_curve',
  '-nodes',
];

export interface Certificates {
  readonly folder: string;
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** The caller removes the folder. */
export function makeCertificates(commonName = 'own'): Certificates {
  const folder = mkdtempSync(join(tmpdir(), 'certificates-'));
  const file = (name: string): string => join(folder, name);
  const openssl = (...args: readonly string[]): unknown =>
    execFileSync(PROGRAM, args, { stdio: 'ignore' });
  writeFileSync(
    file('extensions'),
    'subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n',
  );
  const [ca, caKey, cert, key, request] = ['ca.crt', 'ca.key', 'own.crt', 'own.key', 'own.csr'].map(
    file,
  ) as [string, string, string, string, string]; // as many
  openssl(
    'req',
    '-x509',
    ...NEW_KEY,
    '-keyout',
    caKey,
    '-out',
    ca,
    '-subj',
    '/CN=authority',
    '-days',
    '2',
  );
  openssl('req', ...NEW_KEY, '-keyout', key, '-out', request, '-subj', `/CN=${commonName}`);
  const signed = [
    '-CA',
    ca,
    '-CAkey',
    caKey,
    '-set_serial',
    '1',
    '-days',
    '2',
    '-extfile',
    file('extensions'),
  ];
  openssl('x509', '-req', '-in', request, '-out', cert, ...signed);
  return { folder, ca, cert, key };
}
