/** Generates a CA and a localhost certificate for both servers and clients. Requires openssl. */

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

/**
 * LibreSSL, which macOS ships as openssl, may write explicit curve parameters by default, and TLS
 * rejects those.
 */
const NEW_KEY =
  '-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -pkeyopt ec_param_enc:named_curve -nodes';

export interface Certificates {
  readonly folder: string;
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

export interface CertificateRequest {
  /** The files are `NAME.crt` and `NAME.key`. */
  readonly name: string;
  /** The default is the name. */
  readonly commonName?: string;
  /** The name of an earlier certificate. Without it, the certificate is self-signed. */
  readonly issuer?: string;
  /** Lines in OpenSSL's configuration format. */
  readonly extensions: readonly string[];
  readonly serial?: number;
  readonly days?: number;
}

export const CA_EXTENSION = 'basicConstraints=critical,CA:TRUE';

export function issueCertificate(folder: string, request: CertificateRequest): void {
  const { name, commonName = name, issuer, extensions, serial = 1, days = 2 } = request;
  const openssl = (args: string): unknown =>
    execFileSync(PROGRAM, args.split(' '), { cwd: folder, stdio: 'ignore' });
  writeFileSync(join(folder, 'extensions'), `${extensions.join('\n')}\n`);
  openssl(`req ${NEW_KEY} -keyout ${name}.key -out request -subj /CN=${commonName}`);
  const signer =
    issuer === undefined ? `-signkey ${name}.key` : `-CA ${issuer}.crt -CAkey ${issuer}.key`;
  const fields = `-set_serial ${serial} -days ${days} -extfile extensions`;
  openssl(`x509 -req -sha256 -in request -out ${name}.crt ${signer} ${fields}`);
}

/** Generates the certificates in a temporary folder, which the caller must remove. */
export function makeCertificates(commonName = 'own'): Certificates {
  const folder = mkdtempSync(join(tmpdir(), 'certificates-'));
  const file = (name: string): string => join(folder, name);
  issueCertificate(folder, {
    name: 'ca',
    commonName: 'authority',
    extensions: [CA_EXTENSION, 'subjectKeyIdentifier=hash'],
    serial: 1000,
  });
  const extensions = ['subjectAltName=IP:127.0.0.1', 'extendedKeyUsage=serverAuth,clientAuth'];
  issueCertificate(folder, { name: 'own', commonName, issuer: 'ca', extensions });
  return { folder, ca: file('ca.crt'), cert: file('own.crt'), key: file('own.key') };
}

/** Writes a revocation list of the CA with these serial numbers in hex, and returns its path. */
export function makeRevocationList({ folder }: Certificates, serials: readonly string[]): string {
  const name = `revoked-${serials.join('-')}.crl`;
  const entries = serials.map((serial) => `R\t491231000000Z\t240101000000Z\t${serial}\t-\t/CN=x\n`);
  writeFileSync(join(folder, 'index'), entries.join(''));
  writeFileSync(join(folder, 'ca.cnf'), '[ca]\ndefault_ca=own\n[own]\ndatabase=index\n');
  const args = 'ca -gencrl -config ca.cnf -cert ca.crt -keyfile ca.key -md sha256 -crldays 2 -out';
  execFileSync(PROGRAM, [...args.split(' '), name], { cwd: folder, stdio: 'ignore' });
  return join(folder, name);
}
