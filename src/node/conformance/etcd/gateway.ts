/**
 * `conformance gateway`: replays recorded random requests to the JSON gateway, one per line, and
 * checks that every response matches.
 */

import { errorMessage } from '#base/error-message.ts';
import { isRecord } from '#base/serializable.ts';
import { ReplayCluster, replayOptions } from '#node/conformance/etcd/replay-cluster.ts';
import { countFiles, filesUnder } from '#node/conformance/etcd/run.ts';
import type { ConformanceCount } from '#node/conformance/raft/run.ts';

/** Allowed difference between the actual and the recorded remaining TTL, in seconds. */
const TTL_SLACK = 5n;
/** Header fields that the recordings omit. */
const OMITTED_HEADER_FIELDS: ReadonlySet<string> = new Set([
  'cluster_id',
  'member_id',
  'raft_term',
]);
const PROBLEMS_SHOWN_MAX = 5;
const STATUS_MARK = '\n#status ';

interface RecordedRequest {
  readonly path: string;
  readonly req: unknown;
  readonly status: number;
  readonly resp: unknown;
}

function parseRecorded(line: string): RecordedRequest {
  const value: unknown = JSON.parse(line);
  if (!isRecord(value) || typeof value['path'] !== 'string' || typeof value['status'] !== 'number')
    throw new Error(`not a recorded request: ${line}`);
  return { path: value['path'], status: value['status'], req: value['req'], resp: value['resp'] };
}

/**
 * Describes the first difference between two JSON values, with its path. Returns undefined if they
 * are equal.
 */
export function difference(expected: unknown, actual: unknown, where = ''): string | undefined {
  if (Array.isArray(expected) && Array.isArray(actual)) {
    if (expected.length !== actual.length)
      return `${where}: expected ${expected.length} items, got ${actual.length}`;
    for (const [i, item] of expected.entries()) {
      const found = difference(item, actual[i], `${where}[${i}]`);
      if (found !== undefined) return found;
    }
    return undefined;
  }
  if (isRecord(expected) && isRecord(actual)) {
    const names = new Set([...Object.keys(expected), ...Object.keys(actual)]);
    for (const name of names) {
      if (where.endsWith('.header') && OMITTED_HEADER_FIELDS.has(name)) continue;
      const found = difference(expected[name], actual[name], `${where}.${name}`);
      if (found !== undefined) return found;
    }
    return undefined;
  }
  if (where.endsWith('.TTL') && typeof expected === 'string' && typeof actual === 'string') {
    const missing = BigInt(expected) - BigInt(actual);
    if (missing >= -TTL_SLACK && missing <= TTL_SLACK) return undefined;
  }
  return expected === actual
    ? undefined
    : `${where}: expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}`;
}

/**
 * Returns the recorded etcd version from the file's parent folders. Defaults to the first version
 * that was recorded.
 */
const versionOf = (path: string): string =>
  /(?:^|[\\/])(\d+\.\d+\.\d+)(?=[\\/])(?!.*[\\/]\d+\.\d+\.\d+[\\/])/.exec(path)?.[1] ?? '3.4.23';

/** Detects the gateway version. Only version 1 includes an `error` field next to the message. */
const gatewayOf = (text: string, version: string): string =>
  version.startsWith('3.4') || text.includes('"resp":{"error":') ? '1' : '2';

function replay(text: string, path: string): readonly string[] {
  const version = versionOf(path);
  const options = replayOptions({
    cluster: 'single',
    version,
    gateway: gatewayOf(text, version),
    args: [],
  });
  if (typeof options === 'string') return [options];
  const lab = new ReplayCluster(options);
  const problems: string[] = [];
  try {
    lab.begin(undefined);
    for (const [i, line] of text.split('\n').entries()) {
      if (line === '') continue;
      const recorded = parseRecorded(line);
      const found = replayRequest(lab, recorded);
      if (found !== undefined) problems.push(`line ${i + 1}: ${recorded.path}: ${found}`);
      if (problems.length >= PROBLEMS_SHOWN_MAX) return problems;
    }
  } catch (error) {
    problems.push(errorMessage(error));
  } finally {
    lab.dispose();
  }
  return problems;
}

function replayRequest(
  lab: ReplayCluster,
  { path, req, status, resp }: RecordedRequest,
): string | undefined {
  const url = `http://127.0.0.1:2379${path}`;
  const { stdout } = lab.run([
    'curl',
    '-s',
    '-w',
    `${STATUS_MARK}%{http_code}`,
    '-XPOST',
    '-d',
    JSON.stringify(req),
    url,
  ]);
  const at = stdout.lastIndexOf(STATUS_MARK);
  const body = stdout.slice(0, at);
  const code = Number(stdout.slice(at + STATUS_MARK.length));
  if (code !== status) return `status ${status}, not ${code}: ${body.slice(0, 300)}`;
  let actual: unknown;
  try {
    actual = JSON.parse(body);
  } catch {
    actual = body;
  }
  return difference(resp, actual);
}

/** Replays every recorded request sequence in these files and folders. */
export function runGatewayConformance(
  paths: readonly string[],
  out: (line: string) => void,
): ConformanceCount {
  return countFiles(
    paths.flatMap((path) => filesUnder(path, '.jsonl')),
    replay,
    out,
  );
}
