/** Test fixture for shell output: a shell on a cluster that runs as fast as possible. */

import type { Program } from '#terminal/program.ts';
import { concatBytes, fromUtf8, type Bytes } from '#base/bytes.ts';
import { NEWEST_LEVEL } from '#base/compatibility-level.ts';
import { driveSession } from '#sim/shell/drive.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { runNextStep } from '#sim/hosts/player.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { defaultRunOptions, type RunOptions } from '#sim/run/options.ts';
import { newRunSpec } from '#sim/commands/spec.ts';
import { handleDriverRequest } from '#sim/scenario/driver.ts';
import { ShellSession, type RunningLine } from '#sim/shell/session.ts';
import { Simulator } from '#sim/simulator/simulator.ts';

export interface ShellOutput {
  readonly stdout: string;
  readonly stderr: string;
  /** stdout and stderr, interleaved in order. */
  readonly all: string;
  readonly code: number;
}

/** Mutable; create one per test. */
export class ShellFixture {
  readonly #host = createEtcdHost();
  readonly sim: Simulator;
  readonly session: ShellSession;
  #process = 0;

  constructor(
    options: Partial<RunOptions> = {},
    more: Readonly<Record<string, Program>> = {},
    columns = 0,
  ) {
    const programs = { ...PROGRAMS, ...more };
    this.sim = Simulator.begin({
      spec: newRunSpec(1, {
        ...defaultRunOptions(),
        compatibilityLevel: NEWEST_LEVEL,
        nodes: 1,
        ...options,
      }),
      programs,
      listener: {
        output: (process, stderr, data) => void this.session.output(process, stderr, data.slice()),
        member: (actor, trace) => this.session.memberTrace(actor, trace),
        simulator: (trace) => this.session.simulatorTrace(trace),
      },
    });
    this.session = new ShellSession({
      sim: () => this.sim,
      now: () => this.sim.now,
      client: 'you',
      nextProcess: () => `main/${++this.#process}`,
      columns,
      env: {},
      interactive: columns > 0,
      programs: Object.keys(programs),
    });
    runNextStep(this.sim, this.#host);
    this.line('play until leader');
  }

  /** Runs a line to completion. */
  line(text: string, stdin = ''): ShellOutput {
    const { run, printed } = this.begin(text, stdin);
    this.finish(run);
    return printed();
  }

  /** Runs a line and interrupts it after `millis` of virtual time. */
  lineWithin(text: string, millis: number): void {
    this.#endWithin(this.begin(text, '').run, millis);
  }

  /**
   * Runs a line at a terminal, types `input`, and presses Ctrl-C after `millis` of virtual time.
   */
  typed(text: string, input: string, end: boolean, millis: number): void {
    const { run } = this.begin(text, undefined);
    this.pass(50);
    this.session.input(run, input, end);
    this.#endWithin(run, millis);
  }

  #endWithin(run: RunningLine, millis: number): void {
    this.pass(millis);
    for (let n = 0; n < 3 && !run.task.done; n++) {
      this.session.signal(run, 'INT');
      this.pass(20);
    }
  }

  /** Starts a line without waiting for it. */
  begin(
    text: string,
    stdin: string | undefined,
  ): { readonly run: RunningLine; readonly printed: () => ShellOutput } {
    const parts: { readonly stderr: boolean; readonly data: Bytes }[] = [];
    const run = this.session.run({
      text,
      stdin,
      say: (stderr, data) => void parts.push({ stderr, data }),
    });
    const textOf = (chosen: typeof parts): string =>
      fromUtf8(concatBytes(chosen.map((p) => p.data)));
    const printed = (): ShellOutput => ({
      stdout: textOf(parts.filter((p) => !p.stderr)),
      stderr: textOf(parts.filter((p) => p.stderr)),
      all: textOf(parts),
      code: run.task.code,
    });
    return { run, printed };
  }

  /**
   * Runs the simulation until a line finishes.
   * @throws Error if the line can never finish.
   */
  finish(run: RunningLine): void {
    this.#drive(() => run.task.done);
  }

  /** Runs the simulation for `millis` of virtual time. */
  pass(millis: number): void {
    const run = this.session.run({
      text: `sleep ${millis / 1000}`,
      stdin: '',
      say: () => undefined,
      beside: 'pass',
    });
    this.finish(run);
  }

  #drive(isDone: () => boolean): void {
    const place = { sim: () => this.sim, now: () => this.sim.now };
    const steps = driveSession(this.session, place, isDone, () => {
      throw new Error('no new run here');
    });
    let next = steps.next();
    while (next.done !== true) next = steps.next(handleDriverRequest(next.value, this.#host));
    if (next.value !== undefined) throw new Error(next.value);
  }
}
