/**
 * TLS between simulated actors: which member ports use it, and whether connections succeed. As in
 * etcd, certificates are read from disk for each connection, so new ones apply without a restart. A
 * member launched with https but no certificate uses plaintext, as in older runs.
 */

import { isRunning } from '#base/process-status.ts';
import { versionRules } from '#etcd/server/contract/versions.ts';
import type { Connection } from '#terminal/program.ts';
import { HOME, resolvePath } from '#terminal/file-request.ts';
import type { LogLineName } from '#etcd/server/contract/log-lines.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import { fromUtf8 } from '#base/bytes.ts';
import type { Serializable } from '#base/serializable.ts';
import type { Certificate } from '#base/tls/certificate.ts';
import { readAuthorities, readKeyPair, type TlsLoadResult } from '#base/tls/files.ts';
import {
  PLAIN_TO_TLS_PORT_FAILURE,
  tlsToPlainPortFailure,
  NO_HANDSHAKE,
  performHandshake,
  type ConnectionFailure,
  type TlsServer,
} from '#base/tls/handshake.ts';
import { isIpAddress, selfSigned } from '#base/tls/issue.ts';
import { hostOf, memberAt, urlAt } from '#sim/state/endpoint.ts';
import type { Files } from '#sim/state/files.ts';
import type { MemberClock, SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

export type PortKind = 'client' | 'peer';

/** TLS files and options for one port. */
interface PortFiles {
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly authorities: string | undefined;
  readonly asksClients: boolean;
  readonly isAuto: boolean;
}

function portFiles({ settings = {} }: MemberConfig, kind: PortKind): PortFiles {
  const isPeer = kind === 'peer';
  return {
    cert: isPeer ? settings.peerCertFile : settings.certFile,
    key: isPeer ? settings.peerKeyFile : settings.keyFile,
    authorities: isPeer ? settings.peerTrustedCaFile : settings.trustedCaFile,
    asksClients: (isPeer ? settings.peerClientCertAuth : settings.clientCertAuth) === true,
    isAuto: (isPeer ? settings.peerAutoTls : settings.autoTls) === true,
  };
}

const hasFiles = ({ cert, key, isAuto }: PortFiles): boolean =>
  cert !== undefined || key !== undefined || isAuto;

/** Returns whether a member was started with certificates for either port. */
export const memberUsesTls = (config: MemberConfig): boolean =>
  config.settings !== undefined &&
  (hasFiles(portFiles(config, 'client')) || hasFiles(portFiles(config, 'peer')));

export const anyMemberUsesTls = (core: SimState): boolean =>
  core.slots.some((slot) => isRunning(slot) && memberUsesTls(slot.config));

const HALF_YEAR_SECONDS = 183 * 86_400;

/**
 * Returns the self-signed certificate from `--auto-tls`, valid for about a year from the run's
 * start.
 */
function autoCertificate(config: MemberConfig, kind: PortKind): Certificate {
  const urls = kind === 'peer' ? config.listenPeerUrls : config.listenClientUrls;
  const begin = Math.floor(config.epochMillis / 1000);
  return selfSigned({
    subject: { common: '', organization: 'etcd' },
    hosts: [...new Set(urls.map(hostOf))],
    notBefore: begin,
    notAfter: begin + 2 * HALF_YEAR_SECONDS,
    seed: `auto/${config.seed}/${config.name}/${kind}`,
  }).certificate;
}

function textAt(files: Files, path: string): TlsLoadResult<string> {
  const answer = files.do({ type: 'read', path: resolvePath(path, HOME) });
  if (answer.type === 'data') return { type: 'ok', value: fromUtf8(answer.data) };
  return {
    type: 'error',
    message: `open ${path}: ${answer.type === 'error' ? answer.message : 'is a directory'}`,
  };
}

/** Loads a port's certificate. */
function ownCertificate(
  files: Files,
  config: MemberConfig,
  kind: PortKind,
): TlsLoadResult<Certificate> {
  const { cert, key, isAuto } = portFiles(config, kind);
  if (isAuto && cert === undefined) return { type: 'ok', value: autoCertificate(config, kind) };
  if (cert === undefined || key === undefined)
    return {
      type: 'error',
      message: `KeyFile and CertFile must both be present[key: ${key ?? ''}, cert: ${cert ?? ''}]`,
    };
  const [certificate, secret] = [textAt(files, cert), textAt(files, key)];
  if (certificate.type === 'error') return certificate;
  return secret.type === 'error' ? secret : readKeyPair(certificate.value, secret.value);
}

function trusted(files: Files, { authorities }: PortFiles): TlsLoadResult<readonly Certificate[]> {
  if (authorities === undefined) return { type: 'ok', value: [] };
  const text = textAt(files, authorities);
  return text.type === 'error' ? text : readAuthorities(text.value);
}

/**
 * Returns the error from loading a port's TLS files, or undefined if they load or the port uses
 * plaintext.
 */
export function portTlsError(
  files: Files,
  config: MemberConfig,
  kind: PortKind,
): string | undefined {
  const urls = kind === 'peer' ? config.listenPeerUrls : config.listenClientUrls;
  const port = portFiles(config, kind);
  if (!hasFiles(port) || !urls.some((url) => url.startsWith('https://'))) return undefined;
  const own = ownCertificate(files, config, kind);
  if (own.type === 'error') return own.message;
  const others = trusted(files, port);
  return others.type === 'error' ? others.message : undefined;
}

/** Converts a virtual time to Unix seconds on a clock with the given offset in µs. */
export const secondsAt = (
  { options: { epochMillis } }: SimState,
  at: number,
  offset: number,
): number => Math.floor((epochMillis + (at + offset) / 1000) / 1000);

export const libraryOf = (config: MemberConfig): TlsServer['library'] =>
  versionRules(config).tlsLibrary;

/** Returns a member's peer TLS configuration. */
export function peerPort(
  files: Files,
  config: MemberConfig,
): {
  readonly hasFiles: boolean;
  readonly isSecure: boolean;
  readonly isAuto: boolean;
  readonly certificate: Certificate | undefined;
  readonly authorities: readonly Certificate[];
} {
  const port = portFiles(config, 'peer');
  const has = hasFiles(port);
  const own = has ? ownCertificate(files, config, 'peer') : undefined;
  const others = trusted(files, port);
  return {
    hasFiles: has,
    isSecure: has && config.listenPeerUrls.some((url) => url.startsWith('https://')),
    isAuto: port.isAuto,
    certificate: own?.type === 'ok' ? own.value : undefined,
    authorities: others.type === 'ok' ? others.value : [],
  };
}

/**
 * Returns a port's server TLS configuration. etcd reads the trusted CAs at startup, but here they
 * are read each time.
 */
export function serverAt(core: SimState, slot: SimMember, kind: PortKind, now: number): TlsServer {
  const { config } = slot;
  const port = portFiles(config, kind);
  const own = ownCertificate(core.files, config, kind);
  const others = trusted(core.files, port);
  return {
    library: libraryOf(config),
    certificate: own.type === 'ok' ? own.value : own.message,
    authorities:
      port.asksClients || port.authorities !== undefined
        ? others.type === 'ok'
          ? others.value
          : []
        : undefined,
    now,
  };
}

/** A member's log line about a failed connection. */
export interface ConnectionWarning {
  readonly line: LogLineName;
  readonly fields: Readonly<Record<string, Serializable>>;
}

export type ClientHandshakeResult =
  /** `client` is the certificate name that the member authenticates, or '' if there is none. */
  | { readonly type: 'ok'; readonly client: string }
  | {
      readonly type: 'refused';
      readonly why: ConnectionFailure;
      readonly complaint: ConnectionWarning | undefined;
    };

const OK: ClientHandshakeResult = { type: 'ok', client: '' };
/** Linux's ephemeral port range. */
const FIRST_PORT = 32_768;
const PORTS = 28_232;

/** @param number connection number, which determines its source port */
export function connectionWarning(
  kind: PortKind,
  number: number,
  host: string,
  error: string,
): ConnectionWarning | undefined {
  if (error === '') return undefined;
  const address = `127.0.0.1:${FIRST_PORT + ((number * 14) % PORTS)}`;
  const fields = { 'remote-addr': address, 'server-name': isIpAddress(host) ? '' : host, error };
  return { line: kind === 'peer' ? 'rejected-peer-connection' : 'rejected-connection', fields };
}

interface Caller {
  readonly clock: MemberClock;
  readonly endpoint: string;
  readonly connection: Connection | undefined;
  readonly call: number;
}

/** Simulates the handshake between a program and a member. */
export function handshakeWithClient(
  core: SimState,
  slot: SimMember,
  { clock, endpoint, connection, call }: Caller,
): ClientHandshakeResult {
  if (connection === undefined) return OK;
  const at = urlAt(slot.config, endpoint);
  const kind = at?.kind === 'peer' ? 'peer' : 'client';
  const port = portFiles(slot.config, kind);
  const isSecure = at !== undefined && at.url.startsWith('https://') && hasFiles(port);
  const host = hostOf(endpoint);
  if (connection === 'plain')
    return isSecure
      ? {
          type: 'refused',
          why: PLAIN_TO_TLS_PORT_FAILURE,
          complaint: connectionWarning(kind, call, '', NO_HANDSHAKE),
        }
      : OK;
  if (!isSecure)
    return {
      type: 'refused',
      why: tlsToPlainPortFailure(connection.library, endpoint.replace(/^https:\/\//, '')),
      complaint: undefined,
    };
  const server = serverAt(core, slot, kind, secondsAt(core, core.now, slot.clock.offset));
  const shaken = performHandshake(
    { ...connection, host, now: secondsAt(core, core.now, clock.offset) },
    server,
  );
  if (shaken.type === 'failed')
    return {
      type: 'refused',
      why: shaken.client,
      complaint: connectionWarning(kind, call, host, shaken.server),
    };
  return { type: 'ok', client: port.asksClients ? (shaken.client?.subject.common ?? '') : '' };
}

/** Returns the client's error for an https connection to a plaintext port. */
export function plaintextPortFailure(
  core: SimState,
  { endpoint, connection }: { readonly endpoint: string; readonly connection?: Connection },
): { readonly why?: ConnectionFailure } {
  if (connection === undefined || connection === 'plain') return {};
  const address = endpoint.replace(/^https:\/\//, '');
  const slot = core.slots[memberAt(core.slots, address) - 1];
  return slot !== undefined && isRunning(slot)
    ? { why: tlsToPlainPortFailure(connection.library, address) }
    : {};
}
