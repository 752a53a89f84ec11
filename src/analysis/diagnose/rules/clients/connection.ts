/** Clients that get no connection or no response. Their logs do not show why. */

import { hasEtcdLog, type Facts } from '#analysis/diagnose/facts/facts.ts';
import { isAfter, latest, SERVING } from '#analysis/diagnose/facts/starts.ts';
import {
  CLIENT_CALL,
  CLIENT_PORT,
  callsEtcd,
  callsKine,
  mayBeClient,
} from '#analysis/diagnose/input/client-signs.ts';
import { MEMBER_FAILURES } from '#analysis/diagnose/rank-findings.ts';
import { isExcerpt, MINUTE, SECOND } from '#analysis/diagnose/rules/performance/timing.ts';
import {
  episodesOf,
  repeatedEpisodes,
  spanOf,
  unresolved,
} from '#analysis/diagnose/rules/recurring.ts';
import { groupBy } from '#base/group-by.ts';
import { quote, quoteKinds, type Detection, type Rule } from '#analysis/diagnose/rules/rule.ts';
import { ANY_PROGRAM as speakers } from '#analysis/diagnose/rules/startup/failed-start.ts';
import type { LogRecord } from '#analysis/logs/log-record.ts';
import type { LogMessage, Occurrence } from '#analysis/logs/messages/log-message.ts';
import { PROXY_RESPONSE } from '#analysis/logs/messages/network-error.ts';
import { SIGNAL_RECEIVED } from '#analysis/logs/messages/server.ts';

const DIALED = /dial tcp (\S{1,260}:\d{1,5})/;
const ETCD_NAME = /(?:UnknownHostException:|resolve host|ENOTFOUND|EAI_AGAIN) [\w.-]{0,100}etcd/;

/** A line may mention etcd's address while the connection to another one failed. */
function dialsEtcd(record: LogRecord): boolean {
  if (!mayBeClient(record) || callsKine(record)) return false;
  const text = `${record.message} ${record.fields}`;
  const dialed = DIALED.exec(text)?.[1];
  return CLIENT_CALL.test(text) || CLIENT_PORT.test(dialed ?? text) || ETCD_NAME.test(text);
}

const dialError = (pattern: RegExp): LogMessage => ({
  pattern,
  when: dialsEtcd,
  fields: { target: 'target' },
  speakers,
});

// The wordings are those of Go, Python, Java, Node.js, OpenResty, gRPC and curl.
const UNRESOLVED = dialError(
  /no such host|dial tcp: lookup (?!.{0,300}cancel)|Name or service not known|failure in name resolution|UnknownHostException|(?:Unable to|Could not) resolve host|ENOTFOUND|EAI_AGAIN|could not be resolved|failed to parse domain|(?:DNS|Name) resolution failed|produced zero addresses/,
);
const REFUSED = dialError(
  /(?<!read: )[Cc]onnection refused|ECONNREFUSED|actively refused|ConnectException: 拒绝连接/,
);
const UNREACHABLE = dialError(
  /dial tcp \S{1,260} i\/o timeout|[Nn]o route to host|[Nn]etwork is unreachable|(?<!read: )[Cc]onnection timed out|ConnectTimeout|connect ETIMEDOUT|EHOSTUNREACH|\d: timeout\b|error, timeout/,
);

/** The client says that it has no connection, without the network's error. */
const NOT_CONNECTED: readonly LogMessage[] = [
  {
    pattern:
      /no healthy etcd endpoint|etcd: 0\/[1-9]\d? connected|all etcd nodes are unavailable|No more machines in the cluster|etcd connection failed|etcd3\.exceptions\.Connection(?:Failed|Timeout)|etcdclient: no available endpoints|etcd cluster is unavailable or misconfigured|(?:test (?:data store|etcd) connection|error creating storage factory|Unable to create storage backend|etcd cluster is not healthy|error syncing endpoints with etc|(?:connect(?:ing)? to|connect|create|init) etcd\b).{0,1500}deadline exceeded/i,
    when: mayBeClient,
    speakers,
  },
  dialError(
    /MaxRetryError\((?!.{0,600}(?:SSL|ReadTimeout|ProtocolError))|io exception|failed to connect to all addresses|exceeded while waiting for connections to become ready|timed out when dialing/,
  ),
];

/** Python's urllib3 logs the reason for each retry, often without the address. */
const RETRY: LogMessage = {
  pattern: /^Retrying \(Retry\(.{0,200} after connection broken by/,
  speakers,
  isGeneric: true,
};

const CLOSED = dialError(
  /(?:authentication handshake failed|error reading server preface): (?:EOF|read tcp .{0,200}reset by peer)|Connection aborted\.', (?:RemoteDisconnected|ConnectionResetError)|data from etcd: (?:closed|connection reset by peer)/,
);

const PROXIED: LogMessage = { pattern: PROXY_RESPONSE, when: callsEtcd, speakers };

const TIMED_OUT: LogMessage = {
  pattern:
    /context deadline exceeded|DEADLINE_EXCEEDED|ReadTimeoutError|timeout while .{0,60} kvstore/,
  when: callsEtcd,
  fields: { target: 'target' },
  speakers,
};

/** k3s, RKE2, kube-apiserver, kubeadm, Patroni and Talos log these only after etcd responds. */
export const CONNECTED: LogMessage = {
  pattern:
    /etcd data store connection OK|ETCD server is now running|Connection to etcd is ready|(?:k3s|rke2) is up and running|Serving securely on \S{1,50}:6443|node has joined the cluster|no action\. +[Ii] am |service\[etcd\]\(Running\): Health check successful/,
  speakers,
  isGeneric: true,
};

/** k3s logs this before the rest of its connection test, which can still fail. */
const REACHED: LogMessage = { pattern: /Connected to etcd/, speakers, isGeneric: true };

/** Clients fail for up to this long while etcd starts or restarts. */
const RESTART = 2 * MINUTE;
const CONTEXT = [CONNECTED, REACHED, SERVING, SIGNAL_RECEIVED];

/** `talosctl service` lists the current state first, and these below it. */
const EARLIER_EVENT = /^\s*\[[A-Z][a-z]+\]: .* ago\)$/;

/** Leaves out the failures around a routine start or stop. */
function lasting(facts: Facts, all: readonly Occurrence[]): Occurrence[] {
  const failures = all.filter(({ text }) => !EARLIER_EVENT.test(text));
  if (failures.length === 0) return [];
  const [stops, serving] = [facts.occurrences(SIGNAL_RECEIVED), facts.occurrences(SERVING)];
  return [...groupBy(failures, ({ file, source }) => `${file} ${source}`).values()].flatMap(
    (own) => {
      const successes = [...serving, ...connectionsBeside(facts, own, REACHED)];
      return episodesOf(own, RESTART).flatMap((episode) => {
        const last = latest(episode);
        const isShutdown = stops.some(
          (stop) => last !== undefined && isAfter(last, stop) && spanOf([stop, last]) < 10 * SECOND,
        );
        if (spanOf(episode) > RESTART) return episode;
        return isShutdown ? [] : unresolved(episode, successes);
      });
    },
  );
}

/** Returns the successful connections in the logs that the lines come from. */
export function connectionsBeside(
  facts: Facts,
  lines: readonly Occurrence[],
  ...also: readonly LogMessage[]
): Occurrence[] {
  const logs = new Set(lines.map(({ file, source }) => `${file} ${source}`));
  return facts
    .occurrences(CONNECTED, ...also)
    .filter(({ file, source }) => logs.has(`${file} ${source}`));
}

const HOST = String.raw`(?<host>\[[\da-f:]{2,45}\]|\w[\w.-]{0,252})`;
/** The most specific comes first. */
const ADDRESSES = [
  String.raw`dial tcp ${HOST}:(?<port>\d+)`,
  String.raw`(?:lookup|UnknownHostException:|resolve host:?|ENOTFOUND|EAI_AGAIN) ${HOST}`,
  String.raw`host=u?'${HOST}', port=(?<port>\d+)`,
  String.raw`(?:refused: |ECONNREFUSED |https?:\/\/)${HOST}:(?<port>\d+)`,
  String.raw`(?<![\w.:…-])(?:ipv4:)?${HOST}(?::| port )(?<port>\d?2379\d?)\b`,
].map((source) => new RegExp(source));

function addressIn({
  text,
}: Occurrence): Partial<Record<'address' | 'host' | 'port', string | undefined>> {
  const { host, port } = ADDRESSES.map((one) => one.exec(text)?.groups).find(Boolean) ?? {};
  return {
    address: port === undefined ? host : `${host}:${port}`,
    host: host?.replaceAll(/[[\]]/g, ''),
    port,
  };
}

/** The status rules say more if etcdctl also asked members to which it could connect. */
function isPartOfStatus(
  { status }: Facts,
  failures: readonly Occurrence[],
  addresses: number,
): boolean {
  const rows = [...status.probes, ...status.statusRuns.flat()];
  const files = new Set(
    status.probes.flatMap(({ error, evidence }) => (error === undefined ? [] : evidence.file)),
  );
  return (
    new Set(rows.map(({ endpoint }) => endpoint)).size > addresses &&
    failures.every(({ file }) => files.has(file))
  );
}

function report(facts: Facts, failures: readonly Occurrence[]): Detection[] {
  const byAddress = [...groupBy(failures, (one) => addressIn(one).address)];
  const named = byAddress.filter(([address]) => address !== undefined).map(([, lines]) => lines);
  const [first, last] = [named[0]?.[0] ?? failures[0], latest(failures)];
  if (first === undefined || last === undefined) return [];
  if (isPartOfStatus(facts, failures, named.length) && !PROXY_RESPONSE.test(first.text)) return [];
  const connected = connectionsBeside(facts, [last]).find((one) => isAfter(one, last));
  return [
    {
      member: undefined,
      isCertain: false,
      isSymptom: hasEtcdLog(facts),
      evidence:
        named.length > 1
          ? named.slice(0, 3).flatMap((lines) => quote(lines))
          : quoteKinds(failures),
      values: {
        ...addressIn(first),
        addresses: named.length > 1 ? named.length : undefined,
      },
      errors: [...failures, ...facts.occurrences(NOT_CONNECTED)],
      signs: failures,
      until: last.time,
      end: connected,
      rivals: { why: 'same-period', causes: [...MEMBER_FAILURES, 'stopped-from-outside'] },
    },
  ];
}

const connectionRule = (id: string, ...messages: readonly LogMessage[]): Rule => ({
  id,
  cause: 'client-cannot-connect',
  messages: [...messages, ...CONTEXT],
  detect: (facts) => report(facts, lasting(facts, facts.occurrences(...messages))),
});

/** Also reports failures whose reason is only in the retries before them. */
const dialRule = (id: string, message: LogMessage): Rule => ({
  ...connectionRule(id, message, RETRY, ...NOT_CONNECTED),
  detect: (facts) => {
    const retries = facts.occurrences(RETRY).filter(({ text }) => message.pattern.test(text));
    const explained = facts.occurrences(NOT_CONNECTED).flatMap((one) => {
      const retry = retries.find(({ file, line }) => file === one.file && line === one.line - 1);
      return retry === undefined ? [] : [retry, one];
    });
    const direct = facts.occurrences(message);
    return report(facts, lasting(facts, direct.length > 0 ? direct : explained));
  },
});

/** Returns the lasting failures that occur at least `least` times in a row. */
const repeated = (facts: Facts, message: LogMessage, least: number): Occurrence[] =>
  repeatedEpisodes(lasting(facts, facts.occurrences(message)), RESTART, least).flat();

export const CONNECTION_RULES: readonly Rule[] = [
  connectionRule('client-proxy', PROXIED),
  dialRule('client-name-unresolved', UNRESOLVED),
  dialRule('client-refused', REFUSED),
  dialRule('client-unreachable', UNREACHABLE),
  {
    ...connectionRule('client-handshake-closed', CLOSED),
    isLastResort: true,
    detect: (facts) => report(facts, repeated(facts, CLOSED, isExcerpt(facts) ? 2 : 3)),
  },
  { ...connectionRule('client-not-connected', ...NOT_CONNECTED), isLastResort: true },
  {
    id: 'client-timeout',
    cause: 'client-timeout',
    isLastResort: true,
    messages: [TIMED_OUT, ...CONTEXT],
    detect: (facts) => {
      const least = isExcerpt(facts) && !hasEtcdLog(facts) ? 1 : 3;
      return report(facts, repeated(facts, TIMED_OUT, least));
    },
  },
];
