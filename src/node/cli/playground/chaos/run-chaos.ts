/** `etcd-playground --headless --chaos`: runs a command once per seed, under random faults. */

import { existsSync } from 'node:fs';

import { FILE_BYTES_MAX } from '#base/files/read-error.ts';
import { SensitiveContent, sensitiveWarning } from '#base/files/sensitive-content.ts';
import { CallSwapper } from '#node/cli/playground/chaos/call-swapper.ts';
import {
  counted,
  formatFaultCounts,
  formatFaultEvents,
  formatSwaps,
  rerunCommand,
} from '#node/cli/playground/chaos/chaos-report.ts';
import { FaultInjector } from '#node/cli/playground/chaos/fault-injector.ts';
import { faultPlan, type FaultKind } from '#node/cli/playground/chaos/fault-plan.ts';
import { signalExitCode, type ChildCommand } from '#node/cli/playground/child-command.ts';
import { isWritable, runHeadless } from '#node/cli/playground/headless.ts';
import { onInterruption } from '#node/cli/playground/interruption.ts';
import { saveRun } from '#node/cli/playground/run-report.ts';
import type { HeadlessArguments } from '#node/cli/playground/arguments.ts';
import type { ChaosArguments } from '#node/cli/playground/chaos-arguments.ts';
import type { HeadlessResult } from '#node/server/headless.ts';
import { STEPS_MAX } from '#sim/scenario/load.ts';

/** The exit code of timeout(1). */
const TIMED_OUT = 124;

interface SeedRun {
  readonly seed: number;
  readonly code: number;
  readonly hasTimedOut: boolean;
  /** Undefined if the cluster or the command could not start. */
  readonly result: HeadlessResult | undefined;
  readonly injector: FaultInjector;
  readonly swapper: CallSwapper;
  readonly sensitive: SensitiveContent;
}

async function runSeed(
  given: HeadlessArguments,
  { timeoutMillis }: ChaosArguments,
  seed: number,
): Promise<SeedRun> {
  const injector = new FaultInjector(faultPlan(seed));
  const swapper = new CallSwapper(seed);
  const sensitive = new SensitiveContent();
  let command: ChildCommand | undefined;
  let result: HeadlessResult | undefined;
  let timer: NodeJS.Timeout | undefined;
  let hasTimedOut = false;
  const code = await runHeadless(
    { ...given, save: undefined, cluster: { ...given.cluster, seed } },
    {
      setup: {
        recordedBytesMax: FILE_BYTES_MAX,
        onCommand: (submitted) => sensitive.add(submitted),
        beforeStep: (sim) => injector.poll(sim),
        interceptor: swapper,
      },
      env: { ETCD_PLAYGROUND_SEED: String(seed) },
      onCommandStart: (started) => {
        command = started;
        timer = setTimeout(() => {
          hasTimedOut = true;
          void started.end();
        }, timeoutMillis);
      },
      onEnd: (end) => {
        clearTimeout(timer);
        result = end;
      },
    },
  );
  clearTimeout(timer);
  return {
    seed,
    code: hasTimedOut ? TIMED_OUT : code,
    hasTimedOut,
    result: command?.hasStarted() === true ? result : undefined,
    injector,
    swapper,
    sensitive,
  };
}

function unusedFileName(seed: number): string {
  for (let copy = 1; ; copy++) {
    const name = `chaos-seed-${seed}${copy === 1 ? '' : `-${copy}`}.play`;
    if (!existsSync(name)) return name;
  }
}

function saveFailure({ seed, result, sensitive }: SeedRun, save: string | undefined): void {
  const file = save ?? unusedFileName(seed);
  if (result?.sim === undefined || !isWritable(file) || !saveRun(file, result)) return;
  console.error(`\nSaved the run to ${file}. It replays exactly, without your application.`);
  console.error(
    result.instants > STEPS_MAX
      ? 'It is too long for the page. Replay it with --headless, or try a shorter command.'
      : 'To see the requests and the faults, run etcd-playground and drop the file on the page.',
  );
  if (sensitive.found.length > 0) console.error(sensitiveWarning(file, sensitive.found));
}

function reportFailure(run: SeedRun, save: string | undefined, args: readonly string[]): void {
  const { seed, code, hasTimedOut } = run;
  const { events } = run.injector;
  const { swaps } = run.swapper;
  console.error(
    hasTimedOut
      ? `\nSeed ${seed} failed: the command timed out. Use --timeout to allow more time.`
      : `\nSeed ${seed} failed with exit code ${code}.`,
  );
  if (events.length > 0) console.error(`\nInjected faults:\n${formatFaultEvents(events)}`);
  if (swaps.length > 0)
    console.error(
      `\nSwapped calls:\n${formatSwaps(swaps)}\n` +
        'If the order of two calls matters, wait for the first reply before you send the second call.',
    );
  if (events.length === 0 && swaps.length === 0)
    console.error(
      'This run contains no faults, so check whether the command passes without --chaos.',
    );
  saveFailure(run, save);
  console.error(`\nTo run this seed again:\n  ${rerunCommand(args, seed)}`);
  console.error(
    "The seed fixes the fault plan, but not your application's timing, so a rerun may pass.",
  );
}

const faultsOf = ({ injector, swapper }: SeedRun): readonly FaultKind[] =>
  injector.faults.concat(Array.from({ length: swapper.count }, (): FaultKind => 'swapped calls'));

function reportPass(run: SeedRun): void {
  const { seed } = run;
  const { requestCount } = run.injector;
  const faults = faultsOf(run);
  console.error(
    `Seed ${seed} passed: ${counted(requestCount, 'request')}, ${counted(faults.length, 'fault')}.`,
  );
  if (requestCount === 0)
    console.error(
      `Warning: seed ${seed} injected no faults, because the command never sent a request. ` +
        'Make it connect to the addresses in ETCDCTL_ENDPOINTS.',
    );
}

/**
 * Runs the seeds until one fails, and returns the exit code.
 * @param args the command line, for the hint on how to rerun a seed
 */
export async function runChaos(
  given: HeadlessArguments,
  chaos: ChaosArguments,
  args: readonly string[],
): Promise<number> {
  if (!isWritable(given.save)) return 1;
  // Each run stops itself on a signal. This listener also covers the time between runs.
  const interruption = onInterruption(() => undefined);
  let faults: readonly FaultKind[] = [];
  try {
    for (let seed = chaos.first; seed <= chaos.last; seed++) {
      const run = await runSeed(given, chaos, seed);
      const signal = interruption.signal();
      if (signal !== undefined) {
        console.error(`Interrupted at seed ${seed}.`);
        return signalExitCode(signal);
      }
      // The reason has been printed, and does not depend on the seed.
      if (run.result === undefined) return run.code;
      if (run.code !== 0) {
        reportFailure(run, given.save, args);
        return run.code;
      }
      reportPass(run);
      faults = faults.concat(faultsOf(run));
    }
  } finally {
    await interruption.dispose();
  }
  const seeds = counted(chaos.last - chaos.first + 1, 'seed');
  const summary = `\n${seeds} passed with ${counted(faults.length, 'fault')}.`;
  console.error([summary, ...formatFaultCounts(faults)].join('\n'));
  return 0;
}
