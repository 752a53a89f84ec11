/**
 * The Go client's log lines for failed calls. The real etcdctl prints them by default. Here they
 * are hidden unless `ETCD_CLIENT_DEBUG` sets a level, so that they don't distract from the result.
 */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { codeName, type ApiError } from '#etcd/api/errors.ts';
import { clientRules } from '#etcd/api/releases/rules.ts';
import { calendar } from '#terminal/text/dates.ts';
import type { UnaryCall } from '#terminal/etcdctl/connection/client.ts';
import type { ProgramStart } from '#terminal/program.ts';

const LEVELS: ReadonlySet<string> = new Set(['debug', 'info', 'warn']);

/**
 * Formats a timestamp like zap.
 * @param now Virtual time in µs.
 */
export function formatZapTimestamp(
  { epochMillis }: Pick<ProgramStart, 'epochMillis'>,
  now: number,
): string {
  const c = calendar(epochMillis + now / 1000);
  const two = (n: number): string => String(n).padStart(2, '0');
  return `${c.year}-${two(c.month)}-${two(c.day)}T${c.hour}:${c.minute}:${c.second}.${String(now % MICROS_PER_SECOND).padStart(6, '0')}Z`;
}

/**
 * Returns the stderr line for a failed call, or ''. A failure to establish a connection is always
 * logged, since nothing else reports it.
 * @param address The address of the last attempt.
 */
export function failureLine(
  { start, phase }: Command,
  now: number,
  call: UnaryCall,
  error: ApiError,
  address: string,
): string {
  const { hasClientLogger, retryCaller, retryTarget, logsRetriedCall } = clientRules(start.profile);
  const isWanted =
    hasClientLogger && LEVELS.has((start.env['ETCD_CLIENT_DEBUG'] ?? '').toLowerCase());
  const isUnconnected = call.failure !== undefined && codeName(error.code) === 'DeadlineExceeded';
  if (!isWanted && !isUnconnected) return '';
  const host = (call.endpoints[0] ?? '').replace(/^[a-z]+:\/\//, '');
  return `${JSON.stringify({
    level: 'warn',
    ts: formatZapTimestamp(start, now),
    ...(hasClientLogger ? { logger: phase === 'endpoint health' ? 'client' : 'etcd-client' } : {}),
    caller: retryCaller,
    msg: 'retrying of unary invoker failed',
    target: `${retryTarget}/${host}`,
    ...(logsRetriedCall ? { peer: peerOf(call, error, address), method: call.method } : {}),
    attempt: call.retries ?? 0,
    error: `rpc error: code = ${codeName(error.code)} desc = ${reasonOf(call, error, address, start.profile)}`,
  })}\n`;
}

/** Returns whether a command's individual steps are logged too. */
export const logsSteps = ({ profile, env }: ProgramStart): boolean =>
  clientRules(profile).hasClientLogger && /^(?:debug|info)$/i.test(env['ETCD_CLIENT_DEBUG'] ?? '');

/** The running command and its start parameters. */
interface Command {
  readonly start: ProgramStart;
  readonly phase: string;
}

/** Returns whether the call had a connection. One that timed out between attempts did not. */
const wasConnected = (call: UnaryCall, error: ApiError): boolean =>
  codeName(error.code) !== 'DeadlineExceeded' || (call.attempt !== 0 && call.failure === undefined);

/** Formats both ends of the connection like gRPC. The local port is fake. */
function peerOf(call: UnaryCall, error: ApiError, address: string): string {
  if (!wasConnected(call, error)) return 'Peer{Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>}';
  const remote = address.replace(/^[a-z]+:\/\//, '').replace('localhost', '127.0.0.1');
  return `Peer{Addr: '${remote}', LocalAddr: '127.0.0.1:50000', AuthInfo: '${address.startsWith('https://') ? 'tls' : 'insecure'}'}`;
}

function reasonOf(call: UnaryCall, error: ApiError, address: string, profile: string): string {
  if (wasConnected(call, error)) return error.message;
  const prefix = clientRules(profile).connectionErrorPrefix;
  if (prefix === undefined) return 'latest balancer error: all SubConns are in TransientFailure';
  const why =
    call.failure?.message ??
    (address.startsWith('https://')
      ? 'transport: authentication handshake failed: EOF'
      : `transport: Error while dialing: dial tcp ${address.replace('localhost', '127.0.0.1')}: connect: connection refused`);
  return `latest balancer error: ${prefix}connection error: desc = "${why}"`;
}
