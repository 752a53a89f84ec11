/**
 * Implements `play certs`, which writes a CA and certificates signed by it. The writes are recorded
 * like any other file changes.
 */

import type { FileResponse, PlainFileRequest } from '#terminal/file-request.ts';
import type { CertsSettings } from '#terminal/sim-command.ts';
import type { Task } from '#terminal/shell/task.ts';
import { fromUtf8, utf8 } from '#base/bytes.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import {
  encodeCertificatePem,
  isKeyBlock,
  decodeKeyBlock,
  encodeKeyPem,
  pemBlocks,
} from '#base/tls/certificate.ts';
import { readKeyPair } from '#base/tls/files.ts';
import { issueCertificate, makeAuthority, type TlsIdentity } from '#base/tls/issue.ts';
import { rfc3339 } from '#base/tls/verify.ts';

/** The context in which the command runs. */
export interface CertsContext {
  /** `now` is in Unix seconds. `moment` uniquely identifies this point in the run. */
  readonly now: number;
  readonly moment: string;
  /** Relative paths are resolved against the shell's working directory. */
  readonly file: (request: PlainFileRequest) => Task<FileResponse, JobWait>;
}

export type CertsResult =
  | { readonly type: 'ok'; readonly lines: readonly string[] }
  | { readonly type: 'error'; readonly message: string };

const DAY_SECONDS = 86_400;
const AUTHORITY_DAYS = 3650;

class CertsError extends Error {
  override readonly name = 'CertsError';
}

function* write({ file }: CertsContext, path: string, text: string): Task<void, JobWait> {
  const answer = yield* file({ type: 'write', path, data: utf8(text), append: false });
  if (answer.type === 'error') throw new CertsError(`${path}: ${answer.message}`);
}

function* read({ file }: CertsContext, path: string): Task<string | undefined, JobWait> {
  const answer = yield* file({ type: 'read', path });
  return answer.type === 'data' ? fromUtf8(answer.data) : undefined;
}

function* save(
  place: CertsContext,
  base: string,
  { certificate, key }: TlsIdentity,
): Task<void, JobWait> {
  yield* write(place, `${base}.pem`, encodeCertificatePem(certificate));
  yield* write(place, `${base}-key.pem`, encodeKeyPem(key));
}

/** Loads the CA from its files. Returns undefined if they do not exist. */
function* authorityAt(place: CertsContext, base: string): Task<TlsIdentity | undefined, JobWait> {
  const [text, secret] = [yield* read(place, `${base}.pem`), yield* read(place, `${base}-key.pem`)];
  if (text === undefined && secret === undefined) return undefined;
  const pair = readKeyPair(text ?? '', secret ?? '');
  const key = pemBlocks(secret ?? '').find(isKeyBlock);
  const known = key === undefined ? undefined : decodeKeyBlock(key);
  if (pair.type === 'ok' && pair.value.isAuthority && known !== undefined)
    return { certificate: pair.value, key: known };
  throw new CertsError(
    `${base}.pem and ${base}-key.pem are not a valid CA: remove them, or choose another with --ca`,
  );
}

export function* makeCerts(
  settings: CertsSettings,
  place: CertsContext,
): Task<CertsResult, JobWait> {
  const { names, authority: name, folder, hosts, days, isExpired } = settings;
  const { now, moment } = place;
  const at = (file: string): string =>
    folder === '.' ? file : `${folder.replace(/(?<!\/)\/+$/, '')}/${file}`;
  const lines: string[] = [];
  try {
    if (folder !== '.') {
      const made = yield* place.file({ type: 'mkdir', path: folder, parents: true });
      if (made.type === 'error') throw new CertsError(`${folder}: ${made.message}`);
    }
    let authority = yield* authorityAt(place, at(name));
    if (authority === undefined) {
      const common = name === 'ca' ? 'etcd-ca' : name;
      authority = makeAuthority({
        subject: { common, organization: '' },
        notBefore: now,
        notAfter: now + AUTHORITY_DAYS * DAY_SECONDS,
        seed: `${moment}/${at(name)}`,
      });
      yield* save(place, at(name), authority);
      lines.push(`${at(name)}.pem, ${at(name)}-key.pem: the authority ${common}`);
    }
    const notBefore = isExpired ? now - (days + 1) * DAY_SECONDS : now;
    const notAfter = notBefore + days * DAY_SECONDS;
    for (const common of names) {
      const request = {
        subject: { common, organization: '' },
        hosts,
        notBefore,
        notAfter,
        seed: `${moment}/${at(common)}`,
      };
      yield* save(place, at(common), issueCertificate(authority, request));
      lines.push(
        `${at(common)}.pem, ${at(common)}-key.pem: ${common} at ${hosts.join(', ')}, until ${rfc3339(notAfter)}`,
      );
    }
    return { type: 'ok', lines };
  } catch (error) {
    if (error instanceof CertsError) return { type: 'error', message: error.message };
    throw error;
  }
}
