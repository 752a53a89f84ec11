/** Notes for an `etcd` command that needs another member's address, name or data directory. */

import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { isRunning } from '#base/process-status.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import { dataDirectory, filesOf } from '#sim/files/member-files.ts';
import { emptyRunLines } from '#sim/shell/server/advice/empty-run.ts';
import { backgroundLine, isBindable } from '#sim/shell/server/advice/members.ts';
import { urlAt } from '#sim/state/endpoint.ts';
import { newestRelease } from '#sim/state/releases.ts';
import { directoryOf, type SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';
import { launchArgv } from '#terminal/launch-line.ts';
import type { LaunchFlags } from '#terminal/launch.ts';
import type { ServerCommand } from '#terminal/shell/host.ts';
import type { ShellState } from '#terminal/shell/state.ts';

const directoryFor = ({ name, dataDir = `${name}.etcd` }: LaunchFlags): string =>
  dataDirectory(dataDir);

const ownerOf = ({ slots }: SimState, flags: LaunchFlags): SimMember | undefined =>
  slots.find(({ directories }) => directories.includes(directoryFor(flags)));

const listenerAt = ({ slots }: SimState, url: string): SimMember | undefined =>
  slots.find((slot) => isRunning(slot) && urlAt(slot.config, url) !== undefined);

/** Returns whether `--initial-cluster` lists a member as one of the others. */
export const isPeer = (
  { config }: SimMember,
  { name, initialCluster = [] }: LaunchFlags,
): boolean =>
  config.name !== name &&
  initialCluster.some(
    (one) =>
      one.name === config.name && one.peerUrls.some((url) => urlAt(config, url) !== undefined),
  );

/** Returns whether a start joins a member's cluster, which identifies it by its peer URLs. */
export const joins = ({ cluster }: SimMember, { peerUrls = [] }: LaunchFlags): boolean =>
  cluster?.members.some((one) => one.peerUrls.some((url) => peerUrls.includes(url))) === true;

const variablesOf = ({ env }: ServerCommand): readonly string[] =>
  Object.entries(env).flatMap(([name, value]) =>
    name.startsWith('ETCD_') ? `${name}=${value}` : [],
  );

/** Returns the same command as a background job. */
export function repeatLine(command: ServerCommand, name: string): string {
  const variables = variablesOf(command);
  return backgroundLine(
    [...(variables.length > 0 ? ['env', ...variables] : []), 'etcd', ...command.args],
    name,
  );
}

/** Returns the command with a data directory and addresses that no other member has. */
function separateLine(core: SimState, command: ServerCommand, flags: LaunchFlags): string {
  const { name, peerUrls = [], clientUrls = [], initialCluster = [] } = flags;
  const isFree = (url: string): boolean => listenerAt(core, url) === undefined;
  // Several notes can be shown before any is followed, so each member gets a different port.
  const shift = 10_000 + 100 * initialCluster.findIndex((one) => one.name === name);
  const moved = (url: string): string =>
    isFree(url) ? url : url.replace(/(?<=:)\d+$/, (port) => `${Number(port) + shift}`);
  const listenOn = (advertised: readonly string[], urls = advertised): readonly string[] =>
    !urls.every(isFree) && advertised.every((url) => isFree(url) && isBindable(url))
      ? advertised
      : urls.map(moved);
  const isShared = (ownerOf(core, flags)?.name ?? name) !== name;
  const argv = launchArgv(
    {
      ...flags,
      ...(isShared && { dataDir: `${directoryFor(flags)}-${name}` }),
      clientUrls: clientUrls.map(moved),
      listenClientUrls: listenOn(clientUrls, flags.listenClientUrls),
      listenPeerUrls: listenOn(peerUrls, flags.listenPeerUrls),
    },
    newestRelease(core),
  );
  // etcd rejects a flag that is also set as a variable.
  return backgroundLine(variablesOf(command).length > 0 ? ['env', '-i', ...argv] : argv, name);
}

/** Warns of a start on a stopped peer's data, which succeeds but takes over its identity. */
export function takeoverNote(
  core: SimState,
  command: ServerCommand,
  flags: LaunchFlags,
): TerminalNote | undefined {
  const owner = ownerOf(core, flags);
  if (owner === undefined || !isPeer(owner, flags)) return undefined;
  const { name, config } = owner;
  return {
    id: 'shared-machine',
    values: { name: flags.name, member: name },
    lines: [
      `play kill ${name}`,
      backgroundLine(launchArgv(config, config.profile), name),
      separateLine(core, command, flags),
    ],
  };
}

/** Explains a refused start. Returns undefined if no running member is in its way. */
export function conflictNote<W>(
  core: SimState,
  command: ServerCommand,
  flags: LaunchFlags,
  shell: ShellState<W>,
): TerminalNote | undefined {
  const { name, listenPeerUrls = [], listenClientUrls = [], peerUrls = [] } = flags;
  const owner = ownerOf(core, flags);
  const holders = [
    owner ?? core.slots.find((slot) => slot.name === name),
    ...[...listenPeerUrls, ...listenClientUrls].map((url) => listenerAt(core, url)),
  ]
    .filter((slot) => slot !== undefined)
    .filter(isRunning);
  const holder = holders.find((slot) => !isPeer(slot, flags)) ?? holders[0];
  if (holder === undefined) return undefined;
  const values = { name, member: holder.name };
  // A new run would discard the peers that the user has started, or the cluster being joined.
  const hasPeers = core.slots.some((slot) => isPeer(slot, flags));
  if (
    hasPeers &&
    holder.name !== name &&
    peerUrls.every((url) => listenerAt(core, url) === undefined)
  )
    return { id: 'shared-machine', values, lines: [separateLine(core, command, flags)] };
  // A plain `etcd` shares the defaults of a one-member playground without meaning that member.
  const isChosen = command.start.given?.some((flag) =>
    /^(name|data-dir|force-new-cluster)$/.test(flag),
  );
  const isRestart = isChosen === true && owner?.config.name === name;
  // The member may have moved to a different directory since.
  const isInUse = directoryOf(holder) === directoryFor(flags);
  if (isRestart && isInUse && holders.every((slot) => slot === owner))
    return {
      id: 'member-running',
      values,
      lines: [`play kill ${holder.name}`, repeatLine(command, name)],
    };
  const hasData = isRestart || filesOf(core.files, directoryFor(flags)) !== undefined;
  const lines = hasData ? undefined : emptyRunLines(core, shell);
  return lines === undefined
    ? { id: 'stop-cluster', values, lines: ['play kill all', quoteWords(['cd', shell.cwd])] }
    : { id: 'replace-cluster', values, lines };
}
