/**
 * TLS between members. Each dials the other, and what either connection carries gets there. They connect when the later
 * of the two starts: a certificate that expires while both run is noticed at the next restart, as in etcd.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { goQuote } from '#base/text/go-quote.ts';
import type { Certificate } from '#base/tls/certificate.ts';
import { NO_HANDSHAKE, shakeHands } from '#base/tls/handshake.ts';
import { goProblem, goText } from '#base/tls/verify.ts';
import {
  complain,
  libraryOf,
  peerPort,
  secondsAt,
  serverAt,
  type Complaint,
} from '#sim/network/secure.ts';
import { hostOf } from '#sim/state/endpoint.ts';
import type { InFlightMessage } from '#sim/state/event-queue.ts';
import { worldTime, type SimMember } from '#sim/state/sim-member.ts';
import { simMemberOf, type SimState } from '#sim/state/sim-state.ts';

/** Where all members live. */
const HERE = '127.0.0.1';
/** How often a member looks after its peers, µs. */
const PROBE_MICROS = 5_000_000;

/** Why one does not get through to another, as either says it; undefined: it does. */
type Refusal = { readonly dialer: string; readonly listener: string } | undefined;

interface Known {
  readonly configs: readonly [SimMember['config'], SimMember['config']];
  /** When they connected, or last tried to, and how often files had changed by then. */
  readonly begun: number;
  readonly tried: number;
  readonly changes: number;
  readonly refusal: Refusal;
}

/** Made of the state that it is about, so it is no part of a checkpoint. */
const KNOWN = new WeakMap<SimMember, Map<SimMember, Known>>();

const begunAt = (slot: SimMember): number =>
  slot.info === undefined ? 0 : worldTime(slot, slot.info.now);

/** Whether what one member sends another gets through. */
export function refusePeers(core: SimState, from: SimMember, to: SimMember): Refusal {
  if (from.config.settings === undefined && to.config.settings === undefined) return undefined;
  const direct = dial(core, from, to);
  return direct === undefined || dial(core, to, from) === undefined ? undefined : direct;
}

/** They connected when the later one began, or may do so now. */
function dial(core: SimState, from: SimMember, to: SimMember): Refusal {
  const begun = Math.max(begunAt(from), begunAt(to));
  const { changes } = core.files;
  const second = Math.floor(core.now / MICROS_PER_SECOND);
  const all = KNOWN.get(from) ?? new Map<SimMember, Known>();
  KNOWN.set(from, all);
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

/** @param timeOf Unix seconds by a member's clock */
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
  const shaken = shakeHands(client, serverAt(core, to, 'peer', timeOf(to)));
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

/** A peer's certificate must fit the address that it comes from, if it names any (etcd's checkCertSAN). */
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
  const problem = goProblem(certificate, { authorities: [], now, host: HERE });
  return problem === undefined ? undefined : goText(problem);
}

/** Vote requests are seldom; of a leader's messages one in a while is enough. */
const isNoted = ({ kind, sentAt }: InFlightMessage, heartbeatMicros: number): boolean =>
  kind === 'MsgPreVote' ||
  kind === 'MsgVote' ||
  (kind === 'MsgHeartbeat' && sentAt % PROBE_MICROS < heartbeatMicros);

/** What the logs of both ends say of a message that could not be sent. */
export function peerComplaints(
  core: SimState,
  flight: InFlightMessage,
): { readonly from: Complaint | undefined; readonly to: Complaint | undefined } {
  const [from, to] = [simMemberOf(core, flight.from), simMemberOf(core, flight.to)];
  const refusal = isNoted(flight, from.config.heartbeatMicros)
    ? refusePeers(core, from, to)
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
    to: complain('peer', flight.sentAt, '', refusal.listener),
  };
}
