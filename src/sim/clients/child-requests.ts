/**
 * Handles a program's requests to spawn, write to and signal child processes. A child starts after
 * one millisecond, to model the cost of `fork` and `exec`.
 */

import type { ProgramEffect, ProgramEvent } from '#terminal/program.ts';
import { millis, type EventId } from '#base/brand.ts';
import type { ClientActor, Process } from '#sim/state/client.ts';
import { toGrid } from '#sim/state/links.ts';
import { hasProcess, type SimState } from '#sim/state/sim-state.ts';
import { HOME, resolvePath } from '#terminal/file-request.ts';

const SPAWN_MICROS = millis(1);
/** Limits on the concurrent children of a process and on nesting depth. */
const CHILDREN_MAX = 100;
const GENERATIONS_MAX = 8;
const KILLED = 137;

type Effect<T extends ProgramEffect['type']> = Extract<ProgramEffect, { readonly type: T }>;

/** Returns a process's nesting depth. The second child of `main/1` is named `main/1.2`. */
const generation = (name: string): number => name.split('.').length;

/**
 * Resolves a command given as a path, either to a script in the file system or to a program in a
 * standard bin directory.
 */
function resolveArgv(core: SimState, parent: Process, argv: readonly string[]): readonly string[] {
  const [program = '', ...args] = argv;
  if (!program.includes('/')) return argv;
  const found = core.files.do({
    type: 'list',
    path: resolvePath(program, parent.env['PWD'] ?? HOME),
  });
  return found.type === 'names' && !found.folder
    ? ['bash', ...argv]
    : [program.replace(/^(?:\/usr(?:\/local)?)?\/bin\//, ''), ...args];
}

/** Handles a program's `spawn` effect. */
export function spawnChild(
  core: SimState,
  client: ClientActor,
  parent: Process,
  asked: Effect<'spawn'>,
  cause: EventId,
): void {
  const spawn = { ...asked, argv: resolveArgv(core, parent, asked.argv) };
  const refusal = refuse(core, parent, spawn);
  if (refusal !== undefined) {
    const event = {
      type: 'child',
      child: spawn.child,
      event: { type: 'failed', message: refusal },
    } as const;
    client.between.push({ process: parent.name, event, cause });
    return;
  }
  do parent.spawned++;
  while (hasProcess(core, `${parent.name}.${parent.spawned}`));
  parent.children.set(spawn.child, {
    name: `${parent.name}.${parent.spawned}`,
    waiting: { spawn, events: [] },
  });
  const at = toGrid(core.now + SPAWN_MICROS);
  core.agenda.add(at, {
    type: 'spawn',
    client: client.actor,
    process: parent.name,
    child: spawn.child,
    cause,
  });
}

function refuse(core: SimState, parent: Process, { argv }: Effect<'spawn'>): string | undefined {
  const [program = ''] = argv;
  if (!Object.hasOwn(core.programs, program)) return 'executable file not found in $PATH';
  const tooMany =
    parent.children.size >= CHILDREN_MAX || generation(parent.name) >= GENERATIONS_MAX;
  return tooMany ? 'resource temporarily unavailable' : undefined;
}

/**
 * Sends input or a signal to a child. Does nothing if it has exited.
 * @returns the name of a running child that must be killed
 */
export function sendToChild(
  client: ClientActor,
  parent: Process,
  effect: Effect<'child-input'> | Effect<'child-signal'>,
  cause: EventId,
): string | undefined {
  const child = parent.children.get(effect.child);
  if (child === undefined) return undefined;
  if (effect.type === 'child-signal' && effect.signal === 'KILL') {
    if (child.waiting === undefined) return child.name;
    parent.children.delete(effect.child);
    const ended = {
      type: 'child',
      child: effect.child,
      event: { type: 'exit', code: KILLED },
    } as const;
    client.between.push({ process: parent.name, event: ended, cause });
    return undefined;
  }
  const events: readonly ProgramEvent[] =
    effect.type === 'child-signal'
      ? [{ type: 'signal', signal: effect.signal === 'INT' ? 'INT' : 'TERM' }]
      : [
          ...(effect.data.length > 0 ? [{ type: 'stdin', data: effect.data } as const] : []),
          ...(effect.end ? [{ type: 'stdin-end' } as const] : []),
        ];
  if (child.waiting === undefined)
    for (const event of events) client.between.push({ process: child.name, event, cause });
  else child.waiting = { ...child.waiting, events: [...child.waiting.events, ...events] };
  return undefined;
}
