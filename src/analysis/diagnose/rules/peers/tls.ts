/** Rules for certificates and TLS handshakes. Most of the wording is Go's. */

import { started } from '#analysis/diagnose/endings.ts';
import { perFacts, type Facts } from '#analysis/diagnose/facts/facts.ts';
import {
  findMember,
  findMemberAt,
  hostOf,
  nameOfMember,
} from '#analysis/diagnose/facts/find-member.ts';
import { CLIENT_CALL, CLIENT_PORT, callsEtcd } from '#analysis/diagnose/input/client-signs.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { lastFailureTime } from '#analysis/diagnose/rules/peers/broken-links.ts';
import { groupBy } from '#base/group-by.ts';
import { countOf, quote, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';

/** The kinds of error by rule ID, the most specific first. */
const FAULTS = {
  // transport/listener.go and embed/etcd.go, at startup
  'tls-files':
    /PEM (?:data|block)|private key (?:type )?does not match|parse private key|rather than a key|KeyFile and CertFile|could not get certs|cert files|self-signed certificate(?! in| \()|\.(?:crt|pem|key|cert): (?:no such file|is a directory)/,
  'tls-expired': /has expired|not yet valid|expired certificate/,
  // transport/listener_tls.go also checks the address that a peer connects from.
  'tls-wrong-name':
    /is valid for|not valid for any names|any IP SANs|match any of DNSNames|legacy Common Name/,
  'tls-key-usage': /incompatible key usage/,
  'tls-unknown-authority':
    /unknown (?:certificate )?authority|verification (?:error|failure)|local issuer|signed certificate in|PKIX path building/,
  // transport/listener.go, with --peer-cert-allowed-cn, an allowed hostname or a revocation list
  'tls-not-allowed': /(?:certificate|CommonName) authentication failed|revoked/,
  'tls-no-certificate': /didn't provide a certificate|certificate required/,
  'tls-scheme':
    /not look like a TLS|HTTP response to HTTPS|HTTP request to an HTTPS|oversized record|malformed HTTP response|bogus greeting|WRONG_VERSION|NotSslRecord/,
  'tls-protocol': /cipher suite|unsupported versions|protocol version/,
  'tls-handshake': /./,
} as const;

type Fault = keyof typeof FAULTS;

/** A probe that only opens and closes a connection causes EOF or a reset, which do not match. */
const TLS_ERROR: LogMessage = {
  pattern:
    /(?<reason>\b(?:x509|tls): (?!use of closed|failed to send closeNotify).{1,60}|KeyFile and CertFile|could not get certs|failed to find (?:peer|client) cert files|failed to (?:create|get) (?:peer |client )?self-signed certificate|\.(?:crt|pem|key|cert): (?:no such file|is a directory)|(?:client certificate|CommonName) authentication failed|certificate serial \w+ revoked|HTTP response to HTTPS|malformed HTTP response "\\+x15|bogus greeting "\\+x16)/,
  fields: {
    peerId: ['remote-peer-id', 'peer-id', 'remote-member-id'],
    remote: 'remote-addr',
  },
};

/** Other programs have certificates of their own, so their line must also refer to etcd. */
const CLIENT_TLS_ERROR: LogMessage = {
  pattern:
    /(?<reason>\b(?:x509|tls): (?!use of closed|failed to send closeNotify).{1,60}|HTTP response to HTTPS|HTTP request to an HTTPS)/,
  fields: { target: 'target' },
  speakers: ['other'],
};
/** The errors of OpenSSL and Java. */
const LIBRARY_TLS_ERROR: LogMessage = {
  pattern:
    /certificate verify failed|WRONG_VERSION_NUMBER|_ALERT_(?:BAD_CERT|CERT|UNKNOWN_CA|HANDSHAKE)|alert (?:bad certificate|certificate required)|SSLHandshakeException|NotSslRecordException|self.signed certificate in|unable to get local issuer/,
  when: callsEtcd,
  speakers: ['etcd', 'other'],
};
const ABOUT_ETCD = /etcd|:2379\b|error #\d/i;
const CLIENT_SIDE = /error #\d|on client endpoint|^Error: |transport: /;

interface Failure extends Occurrence {
  readonly fault: Fault;
  /** The member whose certificate or settings are at fault, if the line reveals it. */
  readonly suspect: string | undefined;
  /** The host at the other end. */
  readonly remote: string | undefined;
  /** Whether the other end is known to be a member. */
  readonly isPeer: boolean;
  /** Whether the connection is known to be a client's. */
  readonly isClient: boolean;
}

const isFault = (id: string): id is Fault => id in FAULTS;
const FAULT_IDS = Object.keys(FAULTS).filter(isFault);

function failureOf(occurrence: Occurrence, { members }: Facts, isClient: boolean): Failure {
  const { text, values } = occurrence;
  const member = isClient ? undefined : occurrence.member;
  const fault = FAULT_IDS.find((id) => FAULTS[id].test(text)) ?? 'tls-handshake';
  const peerId =
    values.peerId ?? /(?:peer|member|dial|read|write) ([0-9a-f]{12,16}) /.exec(text)?.[1];
  const from = values.remote ?? /^rejected connection from "([^"]+)"/.exec(text)?.[1];
  const isInbound = text.startsWith('rejected connection');
  const isPeer =
    peerId !== undefined || /on peer endpoint|DNSNames \[[^\]]*\]"?(?:$|,| \()/.test(text);
  const url = /https?:\/\/[^\s"/)]+/.exec(text)?.[0];
  // Clients often share a host with a member.
  const atAddress = isInbound
    ? isPeer
      ? findMemberAt(members, from)
      : undefined
    : findMemberAt(members, url);
  const other = peerId === undefined ? atAddress?.name : nameOfMember(members, peerId);
  // "remote error" is the other side's alert. etcd's gRPC gateway connects to its own member.
  const isLocalFault =
    fault === 'tls-files' ||
    text.includes('remote error') ||
    (!isInbound && peerId === undefined && url === undefined);
  const remote = from ?? url;
  return {
    ...occurrence,
    member,
    fault,
    suspect: isLocalFault ? member : other,
    remote: remote && hostOf(remote),
    isPeer,
    isClient:
      !isPeer &&
      (isClient || [CLIENT_CALL, CLIENT_PORT, CLIENT_SIDE].some((sign) => sign.test(text))),
  };
}

const failuresOf = perFacts((facts): readonly Failure[] =>
  [
    ...facts.occurrences(TLS_ERROR).map((one) => failureOf(one, facts, false)),
    ...facts
      .occurrences(CLIENT_TLS_ERROR)
      .filter(({ text }) => ABOUT_ETCD.test(text))
      .map((one) => failureOf(one, facts, true)),
    ...facts
      .occurrences(LIBRARY_TLS_ERROR)
      .map((one) => failureOf({ ...one, isFreeForm: true }, facts, true)),
  ].filter(({ text }) => !text.includes('permission denied')),
);

/** Returns the members that the most logs point at. */
function mainSuspects(failures: readonly Failure[]): string[] {
  const votes = [...groupBy(failures, ({ suspect }) => suspect)].flatMap(([suspect, all]) =>
    suspect === undefined
      ? []
      : [{ suspect, count: new Set(all.map(({ member }) => member)).size }],
  );
  const most = Math.max(...votes.map(({ count }) => count));
  return votes.filter(({ count }) => count === most).map(({ suspect }) => suspect);
}

const DETAILS = {
  validFor: /is valid for (.{1,300}), not /,
  wanted: /(?:, not|validate certificate for|wanted to match|tls: ")\s?([\w.:-]*\w)/,
  source: /tls: "([\da-f.:]+)" does not match any of DNSNames/,
  expiry: /is after (\d[\dT:+Z-]+)/,
  notBefore: /is before (\d[\dT:+Z-]+)/,
  path: /(?:open|read|stat) (\S{1,300}): (?:no such file|is a directory)/,
};

/** A few rejected clients, such as a port scanner, do not explain an outage. */
const FEW = 3;

function detectFault(fault: Fault, facts: Facts): Detection[] {
  const all = failuresOf(facts);
  const own = all.filter((one) => one.fault === fault);
  // The side whose certificate is rejected only learns that it was.
  const alerts = all.filter((one) => one.fault === 'tls-handshake');
  const [first] = own;
  if (first === undefined || (fault === 'tls-handshake' && alerts.length < all.length)) return [];
  const related = fault === 'tls-handshake' || fault === 'tls-files' ? own : [...own, ...alerts];
  const suspects = mainSuspects(related);
  const member = suspects.length === 1 ? suspects[0] : undefined;
  const isPeer = related.some((one) => one.isPeer);
  const known = findMember(facts.members, member);
  const details = Object.entries(DETAILS).map(([name, pattern]): [string, string | undefined] => [
    name,
    own.map(({ text }) => pattern.exec(text)?.[1]).find((value) => value !== undefined),
  ]);
  const kinds = groupBy(related, (one) => `${one.member} ${one.fault} ${one.text.slice(0, 12)}`);
  return [
    {
      member,
      evidence: [...kinds.values()].slice(0, 4).flatMap((similar) => quote(similar)),
      values: {
        ...Object.fromEntries(details),
        count: countOf(own),
        suspects: suspects.length > 1 ? suspects.join(', ') : undefined,
        remote: member === undefined ? first.remote : undefined,
        certFile: known?.flags[isPeer ? 'peer-cert-file' : 'cert-file'],
        caFile: known?.flags[isPeer ? 'peer-trusted-ca-file' : 'trusted-ca-file'],
      },
      signs: fault === 'tls-files' ? undefined : own,
      until: fault === 'tls-files' ? undefined : lastFailureTime(related),
      isClientOnly: own.every((one) => one.isClient),
      isMinor:
        !isPeer && fault !== 'tls-files' && fault !== 'tls-expired' && countOf(related) < FEW,
    },
  ];
}

export const TLS_RULES: readonly Rule[] = FAULT_IDS.map((id) => ({
  id,
  cause: 'tls',
  messages: [TLS_ERROR, CLIENT_TLS_ERROR, LIBRARY_TLS_ERROR],
  detect: (facts) => detectFault(id, facts),
  ...(id === 'tls-files' && { proof: started }),
}));
