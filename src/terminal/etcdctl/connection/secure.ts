/**
 * etcdctl's TLS setup: loads certificates and decides which endpoints use them, following
 * clientv3's rules.
 */

import { readAuthorities, readKeyPair, type TlsLoadResult } from '#base/tls/files.ts';
import { fromUtf8 } from '#base/bytes.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import {
  Exit,
  fail,
  flagBool,
  flagString,
  type IoResult,
  type IoRequest,
  type CommandLine,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';
import type { Connection } from '#terminal/program.ts';

/** TLS settings from the certificate flags, as plain data. */
export type ClientTlsConfig = Exclude<Connection, 'plain'>;

/** Names of the TLS flags. make-mirror uses different ones for the destination. */
interface Names {
  readonly cacert: string;
  readonly cert: string;
  readonly key: string;
  readonly insecure: string;
}

const OWN: Names = { cacert: 'cacert', cert: 'cert', key: 'key', insecure: 'insecure-transport' };

/** Reads a file's text. Returns undefined if an optional file is missing. */
function* read(
  path: string,
  isNeeded: boolean,
): Generator<IoRequest, string | undefined, IoResult> {
  const answer = yield { type: 'file', request: { type: 'read', path } };
  if (answer.type === 'file' && answer.answer.type === 'data') return fromUtf8(answer.answer.data);
  const reason =
    answer.type === 'file' && answer.answer.type === 'error'
      ? answer.answer.message
      : 'is a directory';
  return isNeeded ? fail(Exit.BadArgs, `open ${path}: ${reason}`) : undefined;
}

const must = <T>(loaded: TlsLoadResult<T>): T =>
  loaded.type === 'ok' ? loaded.value : fail(Exit.BadArgs, loaded.message);

/** Prints a note that the certificate flags are ignored. */
function waive(ctx: ScriptContext, names: readonly string[]): 'waived' {
  const list = names.map((name) => `--${name}`).join(', ');
  const verb = names.length === 1 ? 'has' : 'have';
  ctx.stderr(
    `note: ${list} ${verb} no effect here: members speak plain http and are found by --endpoints\n`,
  );
  return 'waived';
}

/**
 * Loads the files named by the TLS flags. Returns undefined if no flag enables TLS. If no member
 * uses TLS, missing files are ignored so that commands copied from runbooks still work.
 */
export function* loadClientTlsConfig(
  ctx: ScriptContext,
  names: Names = OWN,
): Generator<IoRequest, ClientTlsConfig | 'waived' | undefined, IoResult> {
  const isNeeded = ctx.start.hasTls === true;
  const isTrusting = flagBool(ctx, 'insecure-skip-tls-verify');
  const given = [names.cacert, names.cert, names.key].filter(
    (name) => flagString(ctx, name) !== '',
  );
  if (given.length === 0 && flagBool(ctx, names.insecure))
    return isTrusting && !isNeeded ? 'waived' : undefined;
  if (given.length === 0 && !isNeeded) return 'waived';
  const [cacert, cert, key] = [
    flagString(ctx, names.cacert),
    flagString(ctx, names.cert),
    flagString(ctx, names.key),
  ];
  const texts = new Map<string, string>();
  const isHalf = (cert === '') !== (key === '');
  const half = `KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`;
  if (isNeeded && isHalf) return fail(Exit.BadArgs, half);
  for (const path of [cert, key, cacert].filter((one) => one !== '')) {
    const text = yield* read(path, isNeeded);
    if (text === undefined) return waive(ctx, given);
    texts.set(path, text);
  }
  if (isHalf) return fail(Exit.BadArgs, half);
  const certificate =
    cert === '' ? undefined : must(readKeyPair(texts.get(cert) ?? '', texts.get(key) ?? ''));
  const authorities = cacert === '' ? [] : must(readAuthorities(texts.get(cacert) ?? ''));
  return { library: libraryOf(ctx), authorities, certificate, isTrusting };
}

const libraryOf = ({ start }: CommandLine): ClientTlsConfig['library'] =>
  clientRules(start.profile).tlsLibrary;

/**
 * Resolves an endpoint's address and connection type. `http://` never uses TLS, `https://` always
 * does, and without a scheme the flags decide.
 */
export function dial(
  command: CommandLine,
  offer: ClientTlsConfig | 'waived' | undefined,
  endpoint: string,
): { readonly endpoint: string; readonly connection?: Connection } {
  const address = endpoint.replace(/^[a-z]+:\/\//, '').replace(/(?<!\/)\/+$/, '');
  if (offer === 'waived') return { endpoint: address };
  const isSecure =
    endpoint.startsWith('https://') || (offer !== undefined && !endpoint.startsWith('http://'));
  if (!isSecure) return { endpoint: address, connection: 'plain' };
  const defaultTls: ClientTlsConfig = {
    library: libraryOf(command),
    authorities: [],
    certificate: undefined,
    isTrusting: false,
  };
  return { endpoint: `https://${address}`, connection: offer ?? defaultTls };
}
