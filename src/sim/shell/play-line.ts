/** Runs a `play` command, which acts on the simulator or waits for it. */

import { fromSerializable } from '#base/serializable.ts';
import { processRules } from '#etcd/api/releases/rules.ts';
import { parsePlay } from '#sim/commands/play-command.ts';
import { PLAY_HELP } from '#sim/commands/play-help.ts';
import { activeFaults } from '#sim/faults/registry.ts';
import { clientNames, leaderSimMember } from '#sim/state/names.ts';
import { isStartingUp, type SimMember } from '#sim/state/sim-member.ts';
import type { PlayContext } from '#terminal/play/play-nodes.ts';
import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import type { LoadSettings } from '#terminal/load-settings.ts';
import type { Word } from '#terminal/text/lexer.ts';
import type { BreakAction, CertsSettings, RunOptionsInput } from '#terminal/sim-command.ts';
import type { SimCommand } from '#sim/commands/sim-command.ts';
import type { CommandError } from '#sim/commands/command-schema.ts';
import { explainOptions } from '#sim/commands/explain-issue.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import type { Task } from '#terminal/shell/task.ts';
import { simTime } from '#base/brand.ts';
import type { Bytes } from '#base/bytes.ts';
import { readScript } from '#base/files/script.ts';
import type { FileResponse, PlainFileRequest } from '#terminal/file-request.ts';
import { makeCerts } from '#sim/shell/certs-line.ts';
import { unsplitNote } from '#sim/shell/notes/partition-note.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { whyUnreadable } from '#sim/run/scenario-limits.ts';
import { sensitiveContent, sensitiveWarning } from '#base/files/sensitive-content.ts';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { Condition } from '#sim/conditions/condition.ts';
import { EVENT_KINDS } from '#sim/conditions/moment-events.ts';
import type { BreakCommandResult, JobWait } from '#sim/conditions/waits.ts';
import { loadCommands } from '#sim/traffic/load-commands.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** Result of checking a state sketch file for reachability. */
export interface ReachabilityOutput {
  /** The error, if the file could not be parsed. */
  readonly problem: string | undefined;
  /** Output lines, ending with the verdict. */
  readonly lines: readonly string[];
  readonly code: number;
}

const FAILED = 1;
const SYNTAX = 2;

/** The context in which a `play` command runs. */
export interface PlayEnvironment {
  readonly sim: () => Simulator;
  readonly say: (stderr: boolean, text: string) => Task<void, JobWait>;
  /** Reads a file through the shell. */
  readonly read: (path: string) => Task<FileResponse, JobWait>;
  /** Performs any file operation through the shell. */
  readonly file: (request: PlainFileRequest) => Task<FileResponse, JobWait>;
  /** Returns the violated properties, for use in conditions. */
  readonly violations?: (() => readonly string[]) | undefined;
  /**
   * Returns whether the run started from non-empty disks, in which case a script of its commands
   * cannot reproduce it.
   */
  readonly isFromDisks?: (() => boolean) | undefined;
  /** Whether a user is typing. Their runs are stored, so they must stay within the limits. */
  readonly interactive?: boolean;
  /** Whether a command waits for the members that it starts, so the next line can rely on them. */
  readonly waitsForStartup?: boolean;
  /** Called when the simulator refuses a command. */
  readonly onRefused?: (error: CommandError) => void;
  /** Shows advice that is not part of the command's output. */
  readonly note?: (note: TerminalNote | undefined) => void;
  /** Handles `play possible`, which runs its own cluster. */
  readonly possible?: ((file: Bytes) => ReachabilityOutput) | undefined;
}

const contextOf = (sim: Simulator): PlayContext => ({
  members: sim.core.slots.map((s) => s.name),
  clients: clientNames(sim.core),
  events: EVENT_KINDS,
});

const wait = (w: JobWait) => ({ type: 'host', wait: w }) as const;

/** Formats the status as an aligned table with a header and a trailing newline. */
function formatClusterStatus(sim: Simulator): string {
  const { slots } = sim.core;
  const nameOf = (id: bigint): string =>
    id === 0n ? '-' : (slots.find((s) => s.status?.id === id)?.name ?? id.toString(16));
  const rows = [
    ['MEMBER', 'STATE', 'TERM', 'VOTE', 'LEAD', 'LAST', 'COMMIT', 'APPLIED'],
    ...slots.map((slot) => rowOf(slot, nameOf)),
  ];
  const widths =
    rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? [];
  const table = rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
  const leader = leaderSimMember(sim.core)?.name ?? 'none';
  const faults = activeFaults(sim.core).map(({ who, what }) => `fault ${who} ${what}\n`);
  const retries = [...sim.core.clients.values()].flatMap(({ name, retry }) =>
    retry === 'none' ? [] : [`client ${name} retry ${retry}\n`],
  );
  // Only this reason is listed, because existing scenarios expect the output for the others.
  const refusals = slots.flatMap(({ name, config, ended, crash }) =>
    ended === 'start' &&
    config.settings?.experimentalFlag !== undefined &&
    !processRules(config.profile).hasExperimentalFlags
      ? [`${name} did not start: ${crash}\n`]
      : [],
  );
  return `${table.join('\n')}\ntime ${(sim.now / 1000).toFixed(3)} ms, leader ${leader}\n${faults.join('')}${retries.join('')}${refusals.join('')}`;
}

function rowOf(slot: SimMember, nameOf: (id: bigint) => string): readonly string[] {
  const { status } = slot;
  if (status === undefined) return [slot.name, slot.life, '-', '-', '-', '-', '-', '-'];
  const role = isStartingUp(slot) ? 'loading' : status.role;
  const state = slot.life === 'up' ? role : slot.life;
  return [
    slot.name,
    state,
    `${status.term}`,
    nameOf(status.vote),
    nameOf(status.lead),
    `${status.lastIndex}`,
    `${status.commit}`,
    `${status.applied}`,
  ];
}

/**
 * Runs a `play` command and returns its exit code.
 * @param words the arguments after `play`
 */
export function* playLine(words: readonly Word[], place: PlayEnvironment): Task<number, JobWait> {
  const parsed = parsePlay(words, words[0]?.text === 'new' ? undefined : contextOf(place.sim()));
  if (parsed.type === 'error') {
    yield* place.say(true, `play: ${parsed.message}\n`);
    return SYNTAX;
  }
  const { command } = parsed;
  switch (command.type) {
    case 'world': {
      const code = yield* submit([command.command], place);
      if (code === 0 && command.command.type === 'partition')
        place.note?.(unsplitNote(place.sim().core));
      return code;
    }
    case 'new':
      return yield* newRun(command.options, place);
    case 'run':
      yield wait({ type: 'time', at: simTime(place.sim().now + command.micros) });
      return 0;
    case 'until':
      return yield* runUntil(command.condition, command.withinMicros, place);
    case 'break':
      return yield* breakpoints(command.action, place);
    case 'traffic':
      return yield* traffic(command.load, place);
    case 'status':
      yield* place.say(false, formatClusterStatus(place.sim()));
      return 0;
    case 'script':
      return yield* script(place);
    case 'load':
      return yield* load(command.path, place);
    case 'certs':
      return yield* certs(command.settings, place);
    case 'possible':
      return yield* possible(command.path, place);
    case 'step':
      yield wait({ type: 'step' });
      return 0;
    case 'ready':
      return 0;
    case 'help':
      yield* place.say(false, PLAY_HELP);
      return 0;
  }
}

function* newRun(options: RunOptionsInput, place: PlayEnvironment): Task<number, JobWait> {
  const problem =
    place.interactive === true ? explainOptions(optionsFromInput(options).options) : undefined;
  if (problem !== undefined) return yield* refuse({ type: 'error', message: problem }, place);
  yield wait({ type: 'new', options });
  return 0;
}

/** Submits commands for the same step, and waits until they are applied or refused. */
function* submit(commands: readonly SimCommand[], place: PlayEnvironment): Task<number, JobWait> {
  const refusals: string[] = [];
  const { core } = place.sim();
  const { starts } = core;
  for (const command of commands) {
    const result = place.sim().submit(command, (message) => refusals.push(message));
    if (result.type === 'error') return yield* refuse(result, place);
  }
  yield wait({ type: 'applied' });
  const isReady = (): boolean =>
    !core.slots.some((slot) => slot.startedAs > starts && slot.life === 'up' && isStartingUp(slot));
  if (place.waitsForStartup === true && !isReady())
    yield wait({ type: 'process', process: 'play', isReady });
  const [refusal] = refusals;
  return refusal === undefined ? 0 : yield* refuse({ type: 'error', message: refusal }, place);
}

function* refuse(error: CommandError, place: PlayEnvironment): Task<number, JobWait> {
  place.onRefused?.(error);
  yield* place.say(true, `play: ${error.message}\n`);
  return FAILED;
}

function* script(place: PlayEnvironment): Task<number, JobWait> {
  if (place.isFromDisks?.() === true) {
    yield* place.say(
      true,
      'play: this run started from the disks of an earlier run, so a script cannot reproduce it\n',
    );
    return FAILED;
  }
  const sim = place.sim();
  const text = formatRunAsScenario(sim);
  const problem = sim.isRecorded ? whyUnreadable(text) : 'it was not recorded in full';
  yield* place.say(
    problem !== undefined,
    problem === undefined ? text : `play: this run cannot be written as a scenario: ${problem}\n`,
  );
  if (problem !== undefined) return FAILED;
  const sensitive = sensitiveContent(sim.spec().commands);
  if (sensitive.length > 0)
    yield* place.say(true, `${sensitiveWarning('this script', sensitive)}\n`);
  return 0;
}

function* load(path: string, place: PlayEnvironment): Task<number, JobWait> {
  const answer = yield* place.read(path);
  if (answer.type !== 'data') {
    yield* place.say(
      true,
      `play: ${path}: ${answer.type === 'error' ? answer.message : 'not a file'}\n`,
    );
    return FAILED;
  }
  const file = readScript(answer.data, { lessons: false });
  const problem =
    file.type === 'error'
      ? `${path}: ${file.message}`
      : yield wait({ type: 'load', file: path, text: file.text });
  if (typeof problem !== 'string') return 0;
  yield* place.say(true, `play: ${problem}\n`);
  return FAILED;
}

function* possible(path: string, place: PlayEnvironment): Task<number, JobWait> {
  if (place.possible === undefined) {
    yield* place.say(true, 'play: play possible cannot run in a nested file\n');
    return FAILED;
  }
  const answer = yield* place.read(path);
  const state = answer.type === 'data' ? place.possible(answer.data) : undefined;
  const problem =
    answer.type === 'error' ? answer.message : state === undefined ? 'not a file' : state.problem;
  if (state === undefined || problem !== undefined) {
    yield* place.say(true, `play: ${path}: ${problem}\n`);
    return SYNTAX;
  }
  yield* place.say(false, `${state.lines.join('\n')}\n`);
  return state.code;
}

function* certs(settings: CertsSettings, place: PlayEnvironment): Task<number, JobWait> {
  const { now, options } = place.sim();
  const at = Math.floor((options.epochMillis + now / 1000) / 1000);
  const result = yield* makeCerts(settings, {
    now: at,
    moment: `${options.epochMillis}/${now}`,
    file: place.file,
  });
  if (result.type === 'ok')
    yield* place.say(false, result.lines.map((line) => `${line}\n`).join(''));
  else yield* place.say(true, `play: ${result.message}\n`);
  return result.type === 'ok' ? 0 : FAILED;
}

function* traffic(load: LoadSettings | undefined, place: PlayEnvironment): Task<number, JobWait> {
  const commands = loadCommands(place.sim(), load);
  if (commands.length === 0) {
    yield* place.say(true, 'play: no traffic is running\n');
    return FAILED;
  }
  return yield* submit(commands, place);
}

function* runUntil(
  condition: string,
  withinMicros: number,
  place: PlayEnvironment,
): Task<number, JobWait> {
  const sim = place.sim();
  const parsed = parsePredicate(condition, contextOf(sim));
  if (parsed.type === 'error') {
    yield* place.say(true, `play: ${parsed.message}\n`);
    return SYNTAX;
  }
  const { violations } = place;
  const watched = new Condition({
    predicate: parsed.predicate,
    since: 'first-look',
    ...(violations === undefined ? {} : { violations }),
  });
  const holds = yield wait({
    type: 'condition',
    condition: watched,
    limit: simTime(sim.now + withinMicros),
  });
  if (holds === true) return 0;
  yield* place.say(
    true,
    `play: the condition was not met within ${withinMicros / 1000} ms of virtual time: ${condition}\n`,
  );
  return FAILED;
}

function* breakpoints(action: BreakAction, place: PlayEnvironment): Task<number, JobWait> {
  const answer = yield wait({ type: 'break', action });
  // The driver always resolves a `break` wait with this type.
  const { text, failed } = fromSerializable<BreakCommandResult>(answer);
  yield* place.say(failed, failed ? `play: ${text}\n` : text);
  return failed ? FAILED : 0;
}
