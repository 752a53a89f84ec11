/**
 * Peer TLS. Each member dials the other, and messages get through if either connection succeeds.
 * They connect when the later of the two starts, so a certificate that expires while both run is
 * noticed only at the next restart, as in etcd.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { Certificate } from '#base/tls/certificate.ts';
import { NO_HANDSHAKE, performHandshake } from '#base/tls/handshake.ts';
import { verifyLikeGo, formatGoCertificateError } from '#base/tls/verify.ts';
import {
  connectionWarning,
  libraryOf,
  peerPort,
  secondsAt,
  serverAt,
  type ConnectionWarning,
} from '#sim/network/secure.ts';
import { hostOf } from '#sim/state/endpoint.ts';
import type { InFlightMessage } from '#sim/state/event-queue.ts';
import { memberTimeToSimTime, type SimMember } from '#sim/state/sim-member.ts';
import { simMemberOf, type SimState } from '#sim/state/sim-state.ts';

/** The address of every member. */
const HERE = '127.0.0.1';
/** Interval between peer probes, in µs. */
const PROBE_MICROS = 5_000_000;

/** The error on each side of a failed connection, or undefined if it succeeds. */
type Refusal = { readonly dialer: string; readonly listener: string } | undefined;

interface CachedDial {
  readonly configs: readonly [SimMember['config'], SimMember['config']];
  /** When they connected or last tried to, and the file system's change count at that time. */
  readonly begun: number;
  readonly tried: number;
  readonly changes: number;
  readonly refusal: Refusal;
}

/** Cache of derived state, so it is not part of checkpoints. */
const DIAL_CACHE = new WeakMap<SimMember, Map<SimMember, CachedDial>>();

const begunAt = (slot: SimMember): number =>
  slot.info === undefined ? 0 : memberTimeToSimTime(slot, slot.info.now);

/**
 * Returns the TLS errors that block messages between two members, or undefined if they get through.
 */
export function peerTlsError(core: SimState, from: SimMember, to: SimMember): Refusal {
  if (from.config.settings === undefined && to.config.settings === undefined) return undefined;
  const direct = dial(core, from, to);
  return direct === undefined || dial(core, to, from) === undefined ? undefined : direct;
}

/** Succeeds if the handshake was possible when the later member started, or is possible now. */
function dial(core: SimState, from: SimMember, to: SimMember): Refusal {
  const begun = Math.max(begunAt(from), begunAt(to));
  const { changes } = core.files;
  const second = Math.floor(core.now / MICROS_PER_SECOND);
  const all = DIAL_CACHE.get(from) ?? new Map<SimMember, CachedDial>();
  DIAL_CACHE.set(from, all);
  const known = all.get(to);
  const isSame =
    known?.configs[0] === from.config &&
    known.configs[1] === to.config &&
    known.begun === begun &&
    known.changes === changes;
  if (isSame && (known.refusal === undefined || known.tried === second)) return known.refusal;
  const refusal =
    connect(core, from, to, (slot) => secondsAt(core, begun, slot.info?.wallOffset ?? 0)) &&
    connect(core, from, to, (slot) => secondsAt(core, core.now, slot.clock.offset));
  all.set(to, { configs: [from.config, to.config], begun, tried: second, changes, refusal });
  return refusal;
}

/** @param timeOf returns Unix seconds on a member's clock */
function connect(
  core: SimState,
  from: SimMember,
  to: SimMember,
  timeOf: (slot: SimMember) => number,
): Refusal {
  const [url = ''] = to.config.peerUrls;
  const isSecure = url.startsWith('https://');
  const own = peerPort(core.files, from.config);
  const other = peerPort(core.files, to.config);
  if (!other.isSecure)
    return isSecure && other.hasFiles ? { dialer: 'EOF', listener: '' } : undefined;
  if (!isSecure) return { dialer: 'EOF', listener: NO_HANDSHAKE };
  const client = {
    library: libraryOf(from.config),
    authorities: own.authorities,
    certificate: own.certificate,
    isTrusting: own.isAuto,
    host: hostOf(url),
    now: timeOf(from),
  };
  const shaken = performHandshake(client, serverAt(core, to, 'peer', timeOf(to)));
  if (shaken.type === 'failed')
    return {
      dialer: shaken.client.message.replace(/^.*?(?:handshake failed|server preface): /, ''),
      listener: shaken.server,
    };
  const strange =
    shaken.client === undefined || own.isAuto
      ? undefined
      : refuseAddress(shaken.client, client.now);
  return strange === undefined ? undefined : { dialer: 'EOF', listener: strange };
}

/** If a peer's certificate has SANs, they must match its source address (etcd's checkCertSAN). */
function refuseAddress(certificate: Certificate, now: number): string | undefined {
  const { addresses, dnsNames } = certificate;
  if (
    addresses.length + dnsNames.length === 0 ||
    addresses.includes(HERE) ||
    dnsNames.includes('localhost')
  )
    return undefined;
  if (dnsNames.length > 0)
    return `tls: ${goQuote(HERE)} does not match any of DNSNames [${dnsNames.map(goQuote).join(' ')}]`;
  const problem = verifyLikeGo(certificate, { authorities: [], now, host: HERE });
  return problem === undefined ? undefined : formatGoCertificateError(problem);
}

/**
 * Limits log volume. Vote requests are rare and always logged, but heartbeats only once per probe
 * interval.
 */
const isNoted = ({ kind, sentAt }: InFlightMessage, heartbeatMicros: number): boolean =>
  kind === 'MsgPreVote' ||
  kind === 'MsgVote' ||
  (kind === 'MsgHeartbeat' && sentAt % PROBE_MICROS < heartbeatMicros);

/** Returns each side's log line for a message that could not be sent. */
export function peerTlsWarnings(
  core: SimState,
  flight: InFlightMessage,
): { readonly from: ConnectionWarning | undefined; readonly to: ConnectionWarning | undefined } {
  const [from, to] = [simMemberOf(core, flight.from), simMemberOf(core, flight.to)];
  const refusal = isNoted(flight, from.config.heartbeatMicros)
    ? peerTlsError(core, from, to)
    : undefined;
  if (refusal === undefined) return { from: undefined, to: undefined };
  const fields = {
    'round-tripper-name': 'ROUND_TRIPPER_RAFT_MESSAGE',
    'remote-peer-id': (to.status?.id ?? 0n).toString(16),
    rtt: '0s',
    error: refusal.dialer,
  };
  return {
    from: { line: 'peer-unhealthy', fields },
    to: connectionWarning('peer', flight.sentAt, '', refusal.listener),
  };
}
