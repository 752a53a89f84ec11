/** Recognizes the lines of programs that use or embed etcd. */

import type { LogRecord } from '#analysis/logs/log-record.ts';

/** Names in the journal. */
export const CLIENT_PROGRAM = /^(?:k3s|rke2|k0s|kube-apiserver|kubeadm|patroni|apisix|milvus)\b/;

const BEFORE_PORT = /(?<!\.(?:go|py|java|lua|[cm]?js|ts|rb|php|cpp)):|(?<![a-z])port[= ]/;
/** etcd's own examples use these ports. Another service may too, as the path of its URL shows. */
const PORT_VARIANT =
  /(?:[1-3]2379|2379\d)(?!\/(?!v[23]|etcd|health|livez|readyz|version|metrics|members)\w)/;

/** etcd's client port, but not a source port, a line number or part of an IPv6 address. */
export const CLIENT_PORT = new RegExp(
  String.raw`(?:${BEFORE_PORT.source})(?:2379|${PORT_VARIANT.source})\b(?!->|[\da-f:]{0,35}\]:\d)`,
);

/** Text that only a call to etcd produces, whichever port it uses. */
export const CLIENT_CALL =
  /retrying of unary invoker failed|etcd-endpoints:\/\/|get list of machines from|\b(?:config_etcd|v3)\.lua|\bjetcd\b|\bEtcd\w{0,30}(?:Exception|Error|Failed)|\betcd3\.|etcd cluster is unavailable|request etcd endpoint|check local etcd status|objects from kvstore|(?:connect(?:ing|ion)? to|data from) etcd(?![\w.-])|failed to check the health of member|service\[etcd\]|\betcd +Running +Fail\b/;

/** Routine lines of kube-apiserver, kubeadm, k3s, RKE2, Patroni, APISIX and Milvus. */
const ROUTINE =
  /external host was not specified|Trace\[\d+\]: .{0,40} etcd3|Adding GroupVersion |quota admission added evaluator|apiserver received an error|^\[(?:etcd|check-etcd|preflight|control-plane)\] |\b(?:k3s|rke2) |leaderelection lost|Request to server \S{1,300} failed|communicating with DCS|data store connection|no action\. +[Ii] am |Lock owner: |\/apisix\/|\[lua\] |\b[Mm]ilvus|(?:[Rr]oot|[Dd]ata|[Qq]uery)[Cc]oord/;

/** Cilium's log and status, which have no timestamps */
const CILIUM = /"subsys":"(?:kvstore|etcd)"|\betcd: \d+\/\d+ connected/;

const HAS_CLOCK = /^(?:[^"]{0,60}|\{".{0,80})\d\d:\d\d:\d\d|^[A-Z]{4}\[\d|^\[[a-z-]{4,20}\] /;

/** A line in an unknown format may be a client's, too. */
export const mayBeClient = ({ speaker, isGuess }: LogRecord): boolean =>
  speaker === 'other' || isGuess;

/** k3s and k0s can use etcd's client for a SQL database, through Kine. */
export const callsKine = ({ message, fields }: LogRecord): boolean =>
  message.includes('kine.sock') || fields.includes('kine.sock');

export function callsEtcd(record: LogRecord): boolean {
  if (!mayBeClient(record) || callsKine(record)) return false;
  const text = `${record.message} ${record.fields}`;
  return CLIENT_PORT.test(text) || CLIENT_CALL.test(text);
}

/** Returns whether a line makes its file a client's log. Prose and settings do not. */
export function isClientLine(record: LogRecord): boolean {
  const { program, message, stack, stamp, isGuess } = record;
  if (CLIENT_PROGRAM.test(program) || CILIUM.test(message + record.fields)) return true;
  if (isGuess && stamp === undefined && !HAS_CLOCK.test(message)) return false;
  return callsEtcd(record) || /\betcd\b/i.test(message) || ROUTINE.test(message + stack);
}
