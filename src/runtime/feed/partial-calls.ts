/** Finds the calls after whose successful response a command may still wait or fail. */

import { eventActor } from '#base/brand.ts';
import { AuthService, MaintenanceService } from '#etcd/api/rpc.ts';
import type { TraceEvent } from '#etcd/trace/event.ts';
import { hasFlag, subcommandOf } from '#runtime/frame/command-line.ts';
import { commandLineOf } from '#terminal/command-line.ts';

/** The commands that may continue after any of their calls. */
const ONGOING_COMMANDS = new Set([
  'lock',
  'elect',
  'lease keep-alive',
  'make-mirror',
  'check perf',
  'check datascale',
  'endpoint health',
  'alarm disarm',
]);
/** The commands that call each of their endpoints. */
const PER_ENDPOINT = new Set(['defrag', 'endpoint status', 'endpoint hashkv']);
/** The feed can miss the events that end processes and calls. */
const MEMORY_MAX = 20_000;

/** For a command that prepares with other calls, the call that completes it. */
const FINAL_CALLS: Readonly<Record<string, string>> = {
  'move-leader': MaintenanceService.MoveLeader.path,
  'auth enable': AuthService.AuthEnable.path,
};

function isPartial(argv: readonly string[], method: string): boolean {
  const subcommand = subcommandOf(argv);
  const final = FINAL_CALLS[subcommand];
  if (final !== undefined) return method !== final;
  return (
    ONGOING_COMMANDS.has(subcommand) ||
    commandLineOf(argv)?.repeatsWatch === true ||
    hasFlag(argv, 'cluster') ||
    hasFlag(argv, 'detail') ||
    (PER_ENDPOINT.has(subcommand) && (commandLineOf(argv)?.etcdctl?.endpoints.length ?? 0) > 1) ||
    method === AuthService.Authenticate.path
  );
}

/** Mutable. Owned by the feed. */
export class PartialCalls {
  readonly #argvByProcess = new Map<string, readonly string[]>();
  readonly #calls = new Set<string>();

  started(process: string, argv: readonly string[]): void {
    if (this.#argvByProcess.size > MEMORY_MAX) this.#argvByProcess.clear();
    if (argv[0] === 'etcdctl') this.#argvByProcess.set(process, argv);
  }

  note(event: TraceEvent): void {
    if (event.type === 'process-exited') this.#argvByProcess.delete(event.process);
    if (event.type === 'call-opened')
      this.opened(event.process, eventActor(event.id), event.call, event.method);
  }

  opened(process: string, client: number, call: number, method: string): void {
    const argv = this.#argvByProcess.get(process);
    if (argv === undefined || !isPartial(argv, method)) return;
    if (this.#calls.size > MEMORY_MAX) this.#calls.clear();
    this.#calls.add(`${client}/${call}`);
  }

  has(client: number, call: number): boolean {
    return this.#calls.has(`${client}/${call}`);
  }
}
