/** Formats a simulator command as the user would type it. */

import { launchArgv } from '#terminal/launch-line.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import { formatRecordedCommand } from '#terminal/recorded-command.ts';
import { formatCommandTime as time } from '#terminal/text/format-time.ts';
import type { LatencyRange, SimCommand } from '#terminal/sim-command.ts';

/** Formats a latency range as a flag value. */
export const formatLatencyRange = (r: LatencyRange): string =>
  `${r.spiky === true ? 'spiky:' : ''}${r.minMicros === r.maxMicros ? time(r.minMicros) : `${time(r.minMicros)}..${time(r.maxMicros)}`}`;
/** Returns the shortest percentage that parses back to the same fraction. */
function percent(share: number): string {
  for (let digits = 0; digits < 15; digits++) {
    const text = (share * 100).toFixed(digits);
    if (Number(text) / 100 === share) return `${text}%`;
  }
  return `${(share * 100).toFixed(15)}%`;
}

/**
 * Formats a script line that parses back to exactly the same command. It includes details that
 * users can omit: process, client, terminal width and input.
 */
export function formatScriptLine(command: SimCommand): string {
  switch (command.type) {
    case 'start':
    case 'stdin':
    case 'signal':
    case 'file':
    case 'launch':
      return formatRecordedCommand(command);
    default:
      return formatSimCommand(command) ?? '';
  }
}

/**
 * Formats a command as typed. Returns undefined for stdin and signals, which have no command line.
 */
export function formatSimCommand(command: SimCommand): string | undefined {
  switch (command.type) {
    case 'kill':
      return `play kill ${command.nodes.join(' ')}${command.at === undefined ? '' : ` --at ${command.at}`}${command.powerLoss ? ' --power-loss' : ''}${command.term === true ? ' --term' : ''}`;
    case 'launch':
      return quoteWords(launchArgv(command.flags));
    case 'start-member':
      return startLine(command);
    case 'crash':
      return `play crash ${command.nodes.join(' ')}${command.reason === undefined ? '' : ` --reason ${quoteWords([command.reason])}`}`;
    case 'restart':
      return `play restart ${command.nodes.join(' ')}${command.etcd === undefined ? '' : ` --etcd ${command.etcd}`}`;
    case 'freeze':
    case 'thaw':
    case 'wipe':
    case 'trim':
    case 'isolate':
      return `play ${command.type} ${command.nodes.join(' ')}`;
    case 'timeout':
      return `play timeout ${command.nodes.join(' ')}${command.stepDown === true ? ' --step-down' : ''}`;
    case 'partition':
      return `play partition ${command.sides.map((side) => side.join(',')).join(' / ')}`;
    case 'heal':
      return command.all === true ? 'play heal --all' : 'play heal';
    case 'link':
      return linkLine(command);
    case 'disk':
      return diskLine(command);
    case 'clock':
      return clockLine(command);
    case 'timers':
      return `play timers ${command.mode} ${command.nodes.join(' ')}`;
    case 'client':
      return `play client ${command.client} --retry ${command.retry}`;
    case 'start':
      return quoteWords([
        ...Object.entries(command.env).map(([name, value]) => `${name}=${value}`),
        ...command.argv,
      ]);
    case 'message':
      return `play message ${command.event} --${command.action}${command.action === 'delay' ? ` ${time(command.delayMicros)}` : ''}`;
    case 'decide':
      return `play decide ${command.event} ${command.does}${command.index === undefined ? '' : ` ${command.index}`}`;
    case 'file':
      return fileLine(command);
    case 'stdin':
    case 'signal':
      return undefined;
  }
}

function fileLine({
  action,
  path,
  text,
  base64,
}: Extract<SimCommand, { readonly type: 'file' }>): string {
  switch (action) {
    case 'write':
    case 'append': {
      const to = `${action === 'write' ? '>' : '>>'} ${quoteWords([path])}`;
      return base64
        ? `echo ${quoteWords([text])} | base64 -d ${to}`
        : `printf %s ${quoteWords([text])} ${to}`;
    }
    case 'remove':
      return `rm -r ${quoteWords([path])}`;
    case 'mkdir':
      return `mkdir -p ${quoteWords([path])}`;
    case 'rename':
      return `mv ${quoteWords([path, text])}`;
  }
}

function startLine({
  node,
  changes,
}: Extract<SimCommand, { readonly type: 'start-member' }>): string {
  const flags: string[] = [];
  if (changes.forceNewCluster !== undefined)
    flags.push(`--force-new-cluster${changes.forceNewCluster ? '' : '=false'}`);
  if (changes.snapshotCount !== undefined) flags.push(`--snapshot-count ${changes.snapshotCount}`);
  if (changes.snapshotCatchUpEntries !== undefined)
    flags.push(`--catch-up-entries ${changes.snapshotCatchUpEntries}`);
  if (changes.heartbeatMicros !== undefined)
    flags.push(`--heartbeat ${time(changes.heartbeatMicros)}`);
  if (changes.electionMicros !== undefined)
    flags.push(`--election-timeout ${time(changes.electionMicros)}`);
  if (changes.preVote !== undefined) flags.push(`--prevote=${changes.preVote}`);
  if (changes.quotaBackendBytes !== undefined)
    flags.push(`--quota-backend-bytes ${changes.quotaBackendBytes}`);
  if (changes.maxTxnOps !== undefined) flags.push(`--max-txn-ops ${changes.maxTxnOps}`);
  if (changes.maxRequestBytes !== undefined)
    flags.push(`--max-request-bytes ${changes.maxRequestBytes}`);
  if (changes.strictReconfigCheck !== undefined)
    flags.push(`--strict-reconfig-check=${changes.strictReconfigCheck}`);
  return [`play start ${node}`, ...flags].join(' ');
}

const flagOf = (name: string, on: boolean): string => (on ? `--${name}` : `--${name}=false`);

function clockLine({
  nodes,
  rate,
  jumpMicros,
}: Extract<SimCommand, { readonly type: 'clock' }>): string {
  const flags: string[] = [];
  if (rate !== undefined) flags.push(`--rate ${rate}`);
  if (jumpMicros !== undefined)
    flags.push(`--jump=${jumpMicros < 0 ? '-' : ''}${time(Math.abs(jumpMicros))}`);
  return [`play clock ${nodes.join(' ')}`, ...flags].join(' ');
}

function linkLine({
  from,
  to,
  both,
  settings,
}: Extract<SimCommand, { readonly type: 'link' }>): string {
  const flags: string[] = [];
  if (settings.cut !== undefined) flags.push(flagOf('cut', settings.cut));
  if (settings.latency !== undefined)
    flags.push(`--latency ${formatLatencyRange(settings.latency)}`);
  if (settings.loss !== undefined) flags.push(`--loss ${percent(settings.loss)}`);
  if (settings.duplicate !== undefined) flags.push(`--duplicate ${percent(settings.duplicate)}`);
  if (settings.reorder !== undefined) flags.push(`--reorder ${percent(settings.reorder)}`);
  if (settings.bandwidth !== undefined)
    flags.push(`--bandwidth ${settings.bandwidth === 0 ? 'off' : `${settings.bandwidth}B`}`);
  return [`play link ${from} ${both ? '<>' : '>'} ${to}`, ...flags].join(' ');
}

function diskLine({ nodes, settings }: Extract<SimCommand, { readonly type: 'disk' }>): string {
  const flags: string[] = [];
  if (settings.walLatency !== undefined)
    flags.push(`--latency ${formatLatencyRange(settings.walLatency)}`);
  if (settings.backendLatency !== undefined)
    flags.push(`--backend-latency ${formatLatencyRange(settings.backendLatency)}`);
  if (settings.full !== undefined) flags.push(flagOf('full', settings.full));
  if (settings.failFsync !== undefined) flags.push(flagOf('fail-fsync', settings.failFsync));
  if (settings.tear !== undefined)
    flags.push(`--tear ${settings.tear === false ? 'off' : settings.tear}`);
  if (settings.corrupt !== undefined)
    flags.push(settings.corrupt === 'random' ? '--corrupt' : `--corrupt=${settings.corrupt}`);
  if (settings.corruptFile !== undefined) flags.push(`--file ${settings.corruptFile}`);
  return [`play disk ${nodes.join(' ')}`, ...flags].join(' ');
}
