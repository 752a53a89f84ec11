/**
 * Log lines that the etcd process writes before its member starts and while its listeners close.
 */

import { processRules } from '#etcd/api/releases/rules.ts';
import type { LaunchFlags } from '#terminal/launch.ts';
import type { ServerLine } from '#terminal/etcd-flags/start.ts';
import { addressOf } from '#terminal/etcd-flags/tolerated.ts';
import type { ServerCommand } from '#terminal/shell/host.ts';
import type { MemberConfig } from '#etcd/server/contract/step.ts';
import type { EtcdVersion } from '#base/etcd-version.ts';

const DEFAULT_NAME =
  "it isn't recommended to use default name, please set a value for --name. Note that etcd might run into issue when multiple members have the same default name";
const SINGLE_PORT =
  'Running http and grpc server on single port. This is not recommended for production.';

const line = (
  level: ServerLine['level'],
  message: string,
  fields: ServerLine['fields'] = {},
): ServerLine => ({ level, message, fields });

export const runningLine = (args: readonly string[]): ServerLine =>
  line('info', 'Running: ', { args: ['etcd', ...args] });

/** @param isKnown Whether the data directory already contains a member. */
export function preStartLogLines(
  { args, start: { given = [] } }: ServerCommand,
  { name, dataDir = `${name}.etcd` }: LaunchFlags,
  profile: EtcdVersion,
  isKnown: boolean,
): readonly ServerLine[] {
  const running = runningLine(args);
  const rules = processRules(profile);
  if (!rules.logsWithZap) return [running];
  // etcd validates its flags twice and warns both times.
  const warnings = given.includes('listen-client-http-urls') ? [] : [line('warn', SINGLE_PORT)];
  if (rules.warnsOfDefaultName && name === 'default')
    warnings.push(line('warn', DEFAULT_NAME, { name }));
  const lines = [...warnings, running];
  if (!given.includes('data-dir'))
    lines.push(line('warn', "'data-dir' was empty; using default", { 'data-dir': dataDir }));
  const found = { 'data-dir': dataDir, 'dir-type': isKnown ? 'member' : 'empty' };
  if (isKnown) lines.push(line('info', rules.initializedText, found));
  else if (rules.logsEmptyDirectory)
    lines.push(line('info', 'Initialize and start etcd server', found));
  return [...lines, ...warnings];
}

export function clientPortsClosedLines({
  profile,
  listenClientUrls,
}: MemberConfig): readonly ServerLine[] {
  if (!processRules(profile).logsWithZap) return [];
  return listenClientUrls.flatMap((url) => {
    const closed = `accept tcp ${addressOf(url)}: use of closed network connection`;
    const kind = url.startsWith('https:') ? 'secure' : 'insecure';
    const errors = processRules(profile).logsServingErrors ? ['http: Server closed', closed] : [];
    return [
      ...['stopping', 'stopped'].map((verb) =>
        line('warn', `${verb} ${kind} grpc server due to error`, { error: closed }),
      ),
      ...errors.map((error) =>
        line('error', 'setting up serving from embedded etcd failed.', { error }),
      ),
    ];
  });
}

export function memberStoppedLines({
  profile,
  listenPeerUrls,
}: MemberConfig): readonly ServerLine[] {
  if (!processRules(profile).logsWithZap) return [];
  const monitors = processRules(profile).logsStoppedMonitors ? ['cluster', 'storage'] : [];
  return [
    ...monitors.map((what) =>
      line('info', `server has stopped; stopping ${what} version's monitor`),
    ),
    ...listenPeerUrls.flatMap((url) =>
      ['stopping', 'stopped'].map((verb) =>
        line('info', `${verb} serving peer traffic`, { address: addressOf(url) }),
      ),
    ),
  ];
}
