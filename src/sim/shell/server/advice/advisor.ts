/** Shows a terminal's notes about starting, stopping, restoring and selecting members. */

import { internetNote } from '#sim/shell/notes/address-notes.ts';
import type { NoteFilter } from '#sim/shell/notes/note-filter.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { isDown, isRunning } from '#base/process-status.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import { ownDirectories } from '#sim/files/member-files.ts';
import {
  conflictNote,
  isPeer,
  joins,
  repeatLine,
  takeoverNote,
} from '#sim/shell/server/advice/conflicts.ts';
import { aimedAt } from '#sim/shell/server/advice/container-endpoints.ts';
import { currentMembers, defaultMember, namesOf } from '#sim/shell/server/advice/members.ts';
import { findRestored, restoreNote } from '#sim/shell/server/advice/restored-data.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import { missingFolderNote } from '#sim/shell/notes/value-notes.ts';
import { canRecoverFromDisk, type SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';
import { resolvePath } from '#terminal/file-request.ts';
import type { LaunchFlags } from '#terminal/launch.ts';
import { isManifest, stubNote } from '#terminal/shell/commands/stub-notes.ts';
import type {
  ExternalCommand,
  ServerAdvisor,
  ServerCommand,
  ServiceAction,
} from '#terminal/shell/host.ts';
import type { ShellState } from '#terminal/shell/state.ts';
import type { TaskGroup } from '#terminal/shell/task.ts';

/** The result of a `docker run`. It has no member if its flags were invalid. */
interface Container {
  readonly member: string | undefined;
  readonly log: string | undefined;
  /** The member that was running in a container of this name. It stays if the new start fails. */
  readonly earlier: string | undefined;
}

/** Shared by a run's terminals, but not saved. After a reload, only member names are known. */
const CONTAINERS = new WeakMap<SimState, Map<string, Container>>();

const USUAL_DATA_DIR = '/var/lib/etcd';
const FILE_TOOLS = new Set(
  'cat less more head tail grep egrep sed awk ls cd mv cp rm du tee touch stat'.split(' '),
);
const UNIT_PATH = /\.service(?:\.d)?(?:\/|$)|^\/(?:etc|lib|usr\/lib)\/systemd(?:\/|$)/;
/** A directory for programs, an unpacked release, or one of its tools. */
const PROGRAM_PATH = /\/s?bin(?:\/|$)|\/etcd-v\d+\.\d|\/etcd[cu]tl$|(?<!^\/var\/lib)\/etcd\*$/;
const CLIENTS = new Set(['etcdctl', 'curl', 'http']);

function serviceNote(
  command: string,
  action: ServiceAction,
  members: readonly SimMember[],
): TerminalNote {
  const running = members.filter(isRunning);
  if (action === 'start' && running.length === members.length)
    return stubNote('already-running', command);
  const restartable = members.filter((slot) =>
    isDown(slot) ? canRecoverFromDisk(slot) : action !== 'start',
  );
  const targets = action === 'stop' ? running : restartable;
  if (targets.length === 0) return stubNote('list-members', command);
  const values = { command, members: namesOf(targets, ', ') };
  const stop = `play kill ${namesOf(running)}${action === 'reboot' ? ' --power-loss' : ''}`;
  if (action === 'stop') return { id: 'stop-members', values, lines: [stop] };
  return {
    id: action === 'reboot' ? 'no-reboot' : 'start-members',
    values,
    lines: [...(targets.some(isRunning) ? [stop] : []), `play restart ${namesOf(targets)}`],
  };
}

/** Mutable; owned by a shell session. */
export class Advisor implements ServerAdvisor {
  readonly #sim: () => Simulator;
  readonly #notes: NoteFilter;
  /** The shell before the current command line, which the user may have to repeat. */
  #shell: ShellState<JobWait> | undefined;

  constructor(sim: () => Simulator, notes: NoteFilter) {
    this.#sim = sim;
    this.#notes = notes;
  }

  startLine(shell: ShellState<JobWait>): void {
    this.#shell = shell;
  }

  #show(note: TerminalNote): void {
    // One line may start several members, and each needs its own commands.
    this.#notes.show(note, this.#shell?.group, note.lines ?? note.values);
  }

  get #containers(): Map<string, Container> {
    const { core } = this.#sim();
    const containers = CONTAINERS.get(core) ?? new Map<string, Container>();
    CONTAINERS.set(core, containers);
    return containers;
  }

  #memberIn(container: string): SimMember | undefined {
    const named = (name: string | undefined): SimMember | undefined =>
      this.#sim().core.slots.find((slot) => slot.name === name);
    const started = this.#containers.get(container);
    if (started !== undefined) return named(started.member) ?? named(started.earlier);
    const name = container.replace(/^po(ds?)?\//, '');
    // kubeadm names its Pods etcd-MEMBER, and many tutorials write etcd2 for etcd-2.
    return (
      named(name) ??
      named(name.replace(/^etcd-/, '')) ??
      named(name.replace(/^etcd_?0?(?=\d)/, 'etcd-'))
    );
  }

  service(command: string, action: ServiceAction, names: readonly string[]): void {
    const { core } = this.#sim();
    if (action === 'logs') {
      const log = this.#containers.get(names[0] ?? 'etcd')?.log;
      return this.#show(
        log === undefined
          ? stubNote('member-logs', command)
          : { id: 'container-logs', values: { command }, lines: [quoteWords(['cat', log])] },
      );
    }
    if (action !== 'stop' && this.restored()) return;
    if (core.slots.length === 0) return this.#show(stubNote('no-members', command));
    const container = names.find(
      (name) => this.#containers.has(name) && this.#memberIn(name) === undefined,
    );
    if (container !== undefined)
      return this.#show({ id: 'container-failed', values: { container } });
    const members =
      names.length === 0
        ? currentMembers(core)
        : names.flatMap(
            (name) => this.#memberIn(name) ?? (name === 'etcd' ? currentMembers(core) : []),
          );
    this.#show(
      members.length === 0
        ? stubNote('list-members', command)
        : serviceNote(command, action, members),
    );
  }

  restored(): boolean {
    const note = restoreNote(this.#sim().core);
    if (note !== undefined) this.#show(note);
    return note !== undefined;
  }

  enter(container: string, isShell: boolean): boolean {
    const slot = this.#memberIn(container);
    if (slot === undefined) {
      const hasFailed = this.#containers.has(container);
      if (hasFailed) this.#show({ id: 'container-failed', values: { container } });
      else if (isShell) this.#unknown(container);
      return !hasFailed;
    }
    const values = { member: slot.name };
    if (isDown(slot) && !this.#sim().core.slots.some(isRunning) && this.restored()) return false;
    if (isDown(slot))
      this.#show({ id: 'container-stopped', values, lines: [`play restart ${slot.name}`] });
    else if (isShell)
      this.#show({
        id: 'container-shell',
        values,
        lines: [`at ${slot.name}: etcdctl endpoint status`],
      });
    return isRunning(slot);
  }

  inContainer(container: string, command: ExternalCommand): ExternalCommand {
    if (!CLIENTS.has(command.argv[0] ?? '')) return command;
    const slot = this.#memberIn(container);
    if (slot !== undefined) return aimedAt(slot, command);
    this.#unknown(container);
    return command;
  }

  #unknown(container: string): void {
    const { core } = this.#sim();
    const member = defaultMember(core)?.name;
    if (member !== undefined)
      this.#show({
        id: 'unknown-container',
        values: { container, member, members: namesOf(core.slots, ', ') },
      });
  }

  /** Explains paths that only real machines have, and returns whether there were any. */
  #explainPaths(command: string, paths: readonly string[]): boolean {
    const hasManifest = paths.some(isManifest);
    if (hasManifest || paths.some((path) => UNIT_PATH.test(path))) {
      if (!this.restored())
        this.#show(stubNote(hasManifest ? 'no-manifest' : 'no-service', command));
      return true;
    }
    const hasProgram = paths.some((path) => PROGRAM_PATH.test(path));
    if (hasProgram) this.#show({ id: 'already-installed' });
    return hasProgram;
  }

  cannotCreate(path: string): void {
    if (!this.#explainPaths('>', [path])) this.#show(missingFolderNote(resolvePath('..', path)));
  }

  after([name = '', ...args]: readonly string[], cwd: string, code: number): void {
    if (
      /^etcd[cu]tl$/.test(name) &&
      args.includes('snapshot') &&
      args.includes('restore') &&
      code === 0
    )
      this.restored();
    if (!FILE_TOOLS.has(name)) return;
    const { core } = this.#sim();
    const paths = args.map((arg) => resolvePath(arg, cwd));
    const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`);
    if (paths.some(isManifest)) this.#explainPaths(name, paths);
    else if (code !== 0) {
      const missing = paths.filter(
        (path) => core.files.do({ type: 'list', path }).type === 'error',
      );
      // grep also fails when nothing matches, and its pattern is not a path.
      const isNoMatch = name.endsWith('grep') && code === 1;
      if (!isNoMatch && this.#explainPaths(name, missing)) return;
      const used = core.slots.flatMap(ownDirectories);
      const isUsual = (path: string): boolean => isWithin(path, USUAL_DATA_DIR);
      if (
        paths.some(isUsual) &&
        used.length > 0 &&
        !used.some(isUsual) &&
        !core.files.paths().some(isUsual)
      )
        this.#show({
          id: 'no-data-directory',
          values: { path: USUAL_DATA_DIR },
          lines: [quoteWords(['ls', '-d', ...used])],
        });
    } else if (name === 'mv' || name === 'cp') {
      // The earlier note names a directory that may be gone now.
      if (findRestored(core).some(({ folder }) => paths.some((path) => isWithin(folder, path))))
        this.restored();
    }
  }

  starting(command: ServerCommand, group: TaskGroup): void {
    const {
      container,
      streams: { stderr },
      start: { outcome },
    } = command;
    const launch = outcome.type === 'launch' ? outcome : undefined;
    if (container !== undefined) {
      const earlier = this.#containers.has(container) ? this.#memberIn(container) : undefined;
      this.#containers.set(container, {
        earlier: earlier !== undefined && isRunning(earlier) ? earlier.name : undefined,
        member: launch?.flags.name,
        log: stderr.type === 'file' ? stderr.file.path : undefined,
      });
    }
    if (launch?.discovery?.type !== 'registry') return;
    const offline = internetNote(this.#sim().core, launch.discovery.token);
    if (offline !== undefined) this.#show(offline);
    // Discovery blocks until the other members start.
    else if (group === this.#shell?.group)
      this.#show({ id: 'etcd-foreground', lines: [repeatLine(command, launch.flags.name)] });
  }

  /** Looks at the cluster before a launch, and returns callbacks for the stages of its process. */
  launching(
    command: ServerCommand,
    flags: LaunchFlags,
    group: TaskGroup,
  ): Record<'started' | 'settled' | 'interrupted', () => void> {
    const { core } = this.#sim();
    const { name, clientUrls = [] } = flags;
    const takeover = takeoverNote(core, command, flags);
    const isForeground = group === this.#shell?.group;
    const lines = takeover?.lines?.slice(1) ?? [repeatLine(command, name)];
    const isNew = !core.slots.some((slot) => slot.name === name) && findRestored(core).length === 0;
    const warn = (): void => {
      const other = defaultMember(core);
      if (takeover !== undefined) this.#show(takeover);
      else if (
        other?.life === 'up' &&
        other.config.name !== name &&
        isNew &&
        !isPeer(other, flags) &&
        !joins(other, flags)
      )
        this.#show({
          id: 'separate-cluster',
          values: { name, member: other.name },
          lines: [quoteWords(['etcdctl', `--endpoints=${clientUrls.join(',')}`, 'member', 'list'])],
        });
    };
    return {
      started: warn,
      settled: () => {
        if (isForeground) this.#show({ id: 'etcd-foreground', lines });
      },
      interrupted: () => {
        if (isForeground) this.#show({ id: 'etcd-interrupted', values: { name }, lines });
      },
    };
  }

  refused(command: ServerCommand, flags: LaunchFlags, reason: string): void {
    const note = this.#shell && conflictNote(this.#sim().core, command, flags, this.#shell);
    if (note === undefined) this.failed(command, reason);
    else this.#show(note);
  }

  failed({ streams: { stderr }, start: { style } }: ServerCommand, reason: string): void {
    if (stderr.type === 'direct' && stderr.terminal && style?.outputs?.includes('stderr') !== false)
      return;
    this.#show({ id: 'etcd-failed', values: { reason } });
    const other = defaultMember(this.#sim().core);
    if (other?.life === 'up')
      this.#show({ id: 'old-cluster-answers', values: { member: other.name } });
  }
}
