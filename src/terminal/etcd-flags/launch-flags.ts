/** Converts etcd flag values to launch options, applying etcd's validation. */

import { goQuote } from '#base/text/go-quote.ts';
import { parseDuration } from '#terminal/text/duration.ts';
import { HOME, resolvePath } from '#terminal/file-request.ts';
import type { LaunchFlags, LaunchMember } from '#terminal/launch.ts';
import { findUrlError } from '#base/text/member-urls.ts';
import { readAuthToken } from '#terminal/etcd-flags/auth-token.ts';
import { ServerStartError } from '#terminal/etcd-flags/failure.ts';
import { isTrue, type FlagValues } from '#terminal/etcd-flags/flag-values.ts';
import { requireCertForHttps } from '#terminal/etcd-flags/tls-flags.ts';
import type { AutoCompaction, SettingValue } from '#etcd/api/settings/definition.ts';
import {
  collectSettings,
  nestSettings,
  SETTINGS,
  type FlatSettings,
  type Setting,
} from '#etcd/api/settings/values.ts';

const PEER_URLS = ['http://localhost:2380'];
const CLIENT_URLS = ['http://localhost:2379'];
/** Maximum election timeout that etcd allows, in ms. */
const ELECTION_MILLIS_MAX = 50_000;
const HOUR_MICROS = 3_600_000_000;

/**
 * Builds a member's launch options from its flags.
 * @param values The given flags, already validated for their type.
 * @param cwd Base directory for a relative `--data-dir`.
 * @throws ServerStartError
 */
export function launchFlags(values: FlagValues, cwd: string): LaunchFlags {
  const name = given(values, 'name') ?? 'default';
  const listenPeerUrls = urlsOf(values, 'listen-peer-urls') ?? PEER_URLS;
  const listenClientUrls = urlsOf(values, 'listen-client-urls') ?? CLIENT_URLS;
  for (const url of [...listenPeerUrls, ...listenClientUrls]) checkBinding(url);
  if (values.has('listen-client-urls') && !values.has('advertise-client-urls'))
    throw new ServerStartError(
      'verify',
      '--advertise-client-urls is required when --listen-client-urls is set explicitly',
    );
  const cluster = given(values, 'initial-cluster');
  const token = given(values, 'initial-cluster-token');
  const state = given(values, 'initial-cluster-state');
  // Etcd validates timeouts before it sets up the cluster.
  const settings = readSettings(values, cwd);
  requireCertForHttps(settings, listenPeerUrls, listenClientUrls);
  return {
    name,
    dataDir: directory(given(values, 'data-dir') ?? `${name}.etcd`, cwd),
    peerUrls: urlsOf(values, 'initial-advertise-peer-urls') ?? PEER_URLS,
    listenPeerUrls,
    clientUrls: urlsOf(values, 'advertise-client-urls')?.toSorted() ?? CLIENT_URLS,
    listenClientUrls,
    ...(cluster === undefined ? {} : { initialCluster: initialCluster(cluster) }),
    ...(token === undefined ? {} : { initialClusterToken: token }),
    ...(state === 'existing' ? { initialClusterState: 'existing' } : {}),
    ...(isTrue(values.get('force-new-cluster') ?? '') ? { forceNewCluster: true } : {}),
    ...nestSettings(settings),
  };
}

/**
 * Returns the server settings among the flags.
 * @throws ServerStartError
 */
export function readSettings(values: FlagValues, cwd: string): FlatSettings {
  checkTimeouts(values);
  return collectSettings(SETTINGS, (setting) => {
    const value = readSetting(setting, values, cwd);
    if (setting.zeroMeansDefault === true && (value === 0 || value === false)) return undefined;
    return typeof value === 'number' && 'isClamped' in setting
      ? Math.min(Math.max(value, setting.range[0]), setting.range[1])
      : value;
  });
}

/** Returns a flag's value, treating an empty one as unset. */
const given = (values: FlagValues, name: string): string | undefined =>
  values.get(name) || undefined;

const urlsOf = (values: FlagValues, name: string): readonly string[] | undefined =>
  given(values, name)
    ?.split(',')
    .map((url) => url.trim());

/**
 * Resolves a path against `cwd`. Members start in the home directory, so paths relative to it are
 * kept as written.
 */
const directory = (dir: string, cwd: string): string =>
  cwd === HOME ? dir : resolvePath(dir, cwd);

/** Rejects host names, because etcd only binds to IP addresses. */
function checkBinding(url: string): void {
  const match = /^https?:\/\/(\[[0-9a-fA-F:]+\]|[^:/]*):\d+$/.exec(url);
  const host = match?.[1];
  if (
    host === undefined ||
    host === '' ||
    host === 'localhost' ||
    host.startsWith('[') ||
    /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host)
  )
    return;
  throw new ServerStartError('verify', `expected IP in URL for binding (${url})`);
}

/** Parses `a=http://…,b=http://…`. A name may appear more than once. */
function initialCluster(text: string): readonly LaunchMember[] {
  const urls = new Map<string, string[]>();
  for (const pair of text.split(',').filter((part) => part !== '')) {
    const [name = '', url = ''] = pair.trim().split(/=(.*)/s);
    const problem = findUrlError([url]);
    if (problem !== undefined)
      throw new ServerStartError('fatal', `error setting up initial cluster: ${problem}`);
    urls.set(name, [...(urls.get(name) ?? []), url]);
  }
  return Array.from(urls, ([name, peerUrls]) => ({ name, peerUrls }));
}

/** @throws ServerStartError */
function checkTimeouts(values: FlagValues): void {
  const heartbeat = number(values, 'heartbeat-interval');
  const election = number(values, 'election-timeout');
  if (heartbeat === 0)
    throw new ServerStartError('verify', '--heartbeat-interval must be >0 (set to 0ms)');
  if (election === 0)
    throw new ServerStartError('verify', '--election-timeout must be >0 (set to 0ms)');
  if (election !== undefined && heartbeat !== undefined && election < 5 * heartbeat)
    throw new ServerStartError(
      'verify',
      `--election-timeout[${election}ms] should be at least as 5 times as --heartbeat-interval[${heartbeat}ms]`,
    );
  if (election !== undefined && election > ELECTION_MILLIS_MAX)
    throw new ServerStartError(
      'verify',
      `--election-timeout[${election}ms] is too long, and should be set less than ${ELECTION_MILLIS_MAX}ms`,
    );
}

function readSetting(setting: Setting, values: FlagValues, cwd: string): SettingValue | undefined {
  if (setting.type === 'compaction') return autoCompaction(values);
  const text = given(values, setting.flag);
  if (text === undefined) return undefined;
  switch (setting.type) {
    case 'bool':
    case 'gate':
      return isTrue(text);
    case 'choice':
      return text === setting.choice || undefined;
    case 'uint':
    case 'int':
      return Number(text);
    case 'millis':
      return Number(text) * 1000;
    case 'duration': {
      const span = parseDuration(text);
      return span.type === 'ok' ? Math.ceil(span.nanos / 1000) : undefined;
    }
    case 'jwt': {
      const token = readAuthToken(text);
      return token.type === 'jwt' ? token.stored : undefined;
    }
    case 'name':
      return text;
    case 'file':
      return directory(text, cwd);
    case 'urls':
      return urlsOf(values, setting.flag)?.join(',');
  }
}

/**
 * Reads the auto-compaction flags. Periodic mode takes hours or a duration, and revision mode takes
 * a revision count.
 */
function autoCompaction(values: FlagValues): AutoCompaction | undefined {
  const mode = given(values, 'auto-compaction-mode') ?? 'periodic';
  const text = given(values, 'auto-compaction-retention');
  if (mode !== 'periodic' && mode !== 'revision')
    throw new ServerStartError('verify', `unknown auto-compaction-mode ${goQuote(mode)}`);
  if (text === undefined) return undefined;
  const count = /^\d+$/.test(text) ? Number(text) : undefined;
  if (count === 0) return { mode: 'off' };
  if (count !== undefined && mode === 'revision') return { mode, retentionRevisions: count };
  if (count !== undefined) return { mode: 'periodic', retentionMicros: count * HOUR_MICROS };
  const span = parseDuration(text);
  if (span.type === 'error')
    throw new ServerStartError('fatal', `error parsing CompactionRetention: ${span.message}`);
  if (span.nanos <= 0) return { mode: 'off' };
  return mode === 'revision'
    ? // Etcd interprets the duration's nanoseconds as a revision count.
      { mode, retentionRevisions: span.nanos }
    : { mode: 'periodic', retentionMicros: Math.ceil(span.nanos / 1000) };
}

function number(values: FlagValues, name: string): number | undefined {
  const text = given(values, name);
  return text === undefined ? undefined : Number(text);
}
