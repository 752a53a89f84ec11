/**
 * `conformance ports`: replays recorded etcd sessions over real client ports, using curl and the
 * etcdctl of the recorded release. The cluster listens on free ports, which are mapped to and from
 * the default ports in commands and output.
 */

import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import {
  ReplayCluster,
  replayOptions,
  type ProcessOutput,
} from '#node/conformance/etcd/replay-cluster.ts';
import { ReplayPorts } from '#node/conformance/etcd/replay-ports.ts';
import { substitute, type Bindings } from '#node/conformance/etcd/placeholders.ts';
import {
  isBusy,
  Processes,
  type ProcessInvocation,
  type RunningProcess,
} from '#node/conformance/etcd/processes.ts';
import { differences, filesUnder, stepLabel } from '#node/conformance/etcd/run.ts';
import {
  parseTranscript,
  type ExpectedOutput,
  type TranscriptStep,
  type Transcript,
} from '#node/conformance/etcd/transcript.ts';
import type { ConformanceCount } from '#node/conformance/raft/run.ts';
import { lex } from '#terminal/text/lexer.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { freeClientPort, SHORT_PORTS } from '#node/server/ports/free-ports.ts';
import { ETCDCTL_RELEASES } from '#node/server/testing/etcd-releases.ts';

/**
 * Skipped steps and the reason for each. None of them modifies the cluster. Also listed in
 * `docs/reference/compatibility.md`.
 */
const SKIPPED_STEPS: readonly (readonly [RegExp, string])[] = [
  [/^curl [^']*:2[345]80\//, 'peer ports are not open'],
  [
    /(?:^curl [^']*|--endpoints=\S*):(?!2[345]79)\d|--endpoints=""/,
    'it connects to an address outside the cluster',
  ],
];

/** The recorder's delays after starting a background command and before sending a signal. */
const SETTLE_MILLIS = 600;
const SIGNAL_MILLIS = 400;
/** Time allowed for a background command to send its first request or print a response. */
const IDLE_TIMEOUT_MILLIS = 10_000;
/** Replaces the clients' default timeouts of a few seconds, which a busy machine can exceed. */
const TIMEOUT_SECONDS = 60;
/** Timeout for a curl command that is expected to print its output and then time out. */
const CURL_SECONDS = 5;
const POLL_MILLIS = 20;
const MEMBERS_MAX = 3;

const DEFAULT_PORT = 2379;
const PORT_STEP = 100;
const ADDRESS = /\b(127\.0\.0\.1|localhost):(\d{4})\b/g;

/**
 * Maps between the default client ports and the ones in use. Both have the same number of digits,
 * so table widths are unaffected.
 */
class PortMapping {
  readonly first: number;

  constructor(first: number) {
    this.first = first;
  }

  toHere(text: string): string {
    return this.#moved(text, DEFAULT_PORT, this.first);
  }

  toUsual(text: string): string {
    return this.#moved(text, this.first, DEFAULT_PORT);
  }

  #moved(text: string, from: number, to: number): string {
    return text.replace(ADDRESS, (all, host: string, port: string) => {
      const member = (Number(port) - from) / PORT_STEP;
      return Number.isInteger(member) && member >= 0 && member < MEMBERS_MAX
        ? `${host}:${to + member * PORT_STEP}`
        : all;
    });
  }
}

/** Returns whether the recorded client timed out. Exit code 28 is curl's timeout. */
const timesOut = ({ stderr, code }: ExpectedOutput): boolean =>
  stderr.includes('deadline exceeded') || code === '28';

/** Returns the command with timeouts long enough for a heavily loaded machine. */
function withLongTimeouts(given: ProcessInvocation, isTimeoutWanted: boolean): ProcessInvocation {
  const { program, args, env } = given;
  if (program === 'curl') {
    const seconds = isTimeoutWanted ? CURL_SECONDS : TIMEOUT_SECONDS;
    return {
      ...given,
      args: args.map((arg, i) => (args[i - 1] === '--max-time' ? String(seconds) : arg)),
    };
  }
  if (isTimeoutWanted || args.some((arg) => /^--\S*timeout/.test(arg))) return given;
  const timeout = `${TIMEOUT_SECONDS}s`;
  if (env['ETCDCTL_API'] === '2')
    return { ...given, args: [`--timeout=${timeout}`, `--total-timeout=${timeout}`, ...args] };
  // Most commands ignore the timeout's variable, and etcdctl rejects a flag that conflicts with it.
  const flags = 'ETCDCTL_COMMAND_TIMEOUT' in env ? [] : [`--command-timeout=${timeout}`];
  return { ...given, args: [...flags, ...args], env: { ETCDCTL_DIAL_TIMEOUT: timeout, ...env } };
}

/**
 * Waits until the condition holds or the program has been idle for too long. In the latter case,
 * the comparison that follows reports the missing output.
 */
async function waitFor({ child }: RunningProcess, holds: () => boolean): Promise<void> {
  for (
    let waited = 0;
    waited < IDLE_TIMEOUT_MILLIS && !holds();
    waited += isBusy(child) ? 0 : POLL_MILLIS
  )
    await sleep(POLL_MILLIS);
}

interface Setup {
  readonly lab: ReplayCluster;
  readonly served: ReplayPorts;
  readonly ports: PortMapping;
  readonly etcdctl: string;
  /** Whether the recorder stripped the newer gateway's spaces. */
  readonly isCompact: boolean;
}

/** Replay state for one recorded file. Mutable. */
class PortSession {
  readonly #setup: Setup;
  readonly #processes = new Processes();
  readonly #bindings: Bindings = new Map();
  readonly #background = new Map<string, RunningProcess>();

  constructor(setup: Setup) {
    this.#setup = setup;
  }

  end(): Promise<void> {
    return this.#processes.end();
  }

  #invocation(line: string, stdin: string): ProcessInvocation {
    const { ports, etcdctl } = this.#setup;
    const lexed = lex(ports.toHere(substitute(line, this.#bindings)));
    if (lexed.type === 'error') throw new Error(lexed.message);
    const words = lexed.tokens.map(({ text }) => text);
    const first = words.findIndex((word) => !/^[A-Z][A-Z0-9_]*=/.test(word));
    const variables: readonly (readonly string[])[] = words
      .slice(0, first)
      .map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]);
    const env: Record<string, string> = { ETCDCTL_API: '3' };
    // etcdctl rejects endpoints given in both a flag and the environment.
    if (!words.some((word) => word.startsWith('--endpoint')))
      env['ETCDCTL_ENDPOINTS'] =
        `${words.includes('ETCDCTL_API=2') ? 'http://' : ''}127.0.0.1:${ports.first}`;
    for (const [name = '', value = ''] of variables) env[name] = value;
    const program = words[first] === 'etcdctl' ? etcdctl : (words[first] ?? '');
    return { program, args: words.slice(first + 1), env, stdin: substitute(stdin, this.#bindings) };
  }

  #compare(
    step: Extract<TranscriptStep, ExpectedOutput>,
    { stdout, stderr, code }: ProcessOutput,
    bindings = this.#bindings,
  ): readonly string[] {
    const { ports, isCompact } = this.#setup;
    return differences(
      step,
      { stdout: ports.toUsual(stdout), stderr: ports.toUsual(stderr), code },
      bindings,
      isCompact,
    );
  }

  async step(step: TranscriptStep): Promise<readonly string[]> {
    const { lab, served } = this.#setup;
    switch (step.type) {
      case 'command': {
        const invocation = withLongTimeouts(
          this.#invocation(step.command, step.stdin ?? ''),
          timesOut(step),
        );
        const mayHurry =
          invocation.program === 'curl' && !timesOut(step) && !this.#isEtcdctlRunning;
        return this.#compare(step, await served.during(this.#processes.run(invocation), mayHurry));
      }
      case 'background':
        await this.#startInBackground(step);
        return [];
      case 'signal':
      case 'wait': {
        const running = this.#background.get(step.name);
        if (running === undefined) throw new Error(`${step.name} was not started`);
        if (step.type === 'signal') {
          lab.pass(SIGNAL_MILLIS * 1000);
          const soFar = (): ProcessOutput => ({ ...running.printed(), code: step.code ?? '' });
          await waitFor(
            running,
            () => this.#compare(step, soFar(), new Map(this.#bindings)).length === 0,
          );
          running.child.kill(step.signal === 'TERM' ? 'SIGTERM' : 'SIGINT');
        }
        return this.#compare(step, await served.during(running.outcome));
      }
      case 'sleep':
        await this.#sleep(step.seconds);
        return [];
      case 'op':
        lab.operate(step.words);
        await served.update();
        return [];
    }
  }

  async #startInBackground({
    name,
    command,
    stdin,
  }: Extract<TranscriptStep, { type: 'background' }>): Promise<void> {
    const { lab, served } = this.#setup;
    const before = served.connections;
    const invocation = this.#invocation(command, stdin);
    // curl sends a single request and has no timeout unless the recording sets one.
    const isCurl = invocation.program === 'curl';
    const running = this.#processes.start(
      isCurl ? invocation : withLongTimeouts(invocation, false),
    );
    this.#background.set(name, running);
    await waitFor(
      running,
      () => (served.connections > before && served.isIdle) || running.child.exitCode !== null,
    );
    if (!isCurl) await this.#untilQuiet(running);
    lab.pass(SETTLE_MILLIS * 1000);
  }

  /**
   * Whether etcdctl is running in the background. If so, time must not skip ahead, because it
   * renews its lease by the wall clock.
   */
  get #isEtcdctlRunning(): boolean {
    const children = Array.from(this.#background.values(), ({ child }) => child);
    return children.some(
      ({ spawnfile, exitCode, killed }) =>
        spawnfile === this.#setup.etcdctl && exitCode === null && !killed,
    );
  }

  async #sleep(seconds: number): Promise<void> {
    const { lab } = this.#setup;
    if (!this.#isEtcdctlRunning) return lab.pass(seconds * MICROS_PER_SECOND);
    for (let passed = 0; passed < seconds * 1000; passed += POLL_MILLIS) {
      await sleep(POLL_MILLIS);
      lab.pass(POLL_MILLIS * 1000);
    }
  }

  /**
   * Waits until a background command has stopped sending and is not merely waiting for CPU time.
   */
  async #untilQuiet({ child }: RunningProcess): Promise<void> {
    const { served } = this.#setup;
    for (let quiet = 0; quiet < SETTLE_MILLIS;) {
      const before = served.inputs;
      await sleep(POLL_MILLIS);
      quiet = served.inputs === before && !isBusy(child) ? quiet + POLL_MILLIS : 0;
    }
  }
}

/**
 * Replays one transcript.
 * @param note called for each skipped step
 * @returns the differences, as lines to print
 */
async function replay(
  { steps, leader, ...recorded }: Transcript,
  note: (line: string) => void,
): Promise<readonly string[]> {
  const options = replayOptions(recorded);
  if (typeof options === 'string') return [options];
  const etcdctl = ETCDCTL_RELEASES.find(
    ({ version, isMissing }) => version === recorded.version && !isMissing,
  )?.program;
  if (etcdctl === undefined) return [`etcdctl ${recorded.version} is not installed`];
  const ports = new PortMapping(await freeClientPort(MEMBERS_MAX, SHORT_PORTS));
  const lab = new ReplayCluster({ ...options, clientPort: ports.first });
  const served = new ReplayPorts(lab);
  const session = new PortSession({
    lab,
    served,
    ports,
    etcdctl,
    isCompact: recorded.gateway === '2',
  });
  const problems: string[] = [];
  try {
    lab.begin(leader);
    await served.update();
    for (const step of steps) {
      const place = `line ${step.line}: ${stepLabel(step)}`;
      const [, reason] = SKIPPED_STEPS.find(([pattern]) => pattern.test(stepLabel(step))) ?? [];
      if (reason !== undefined) {
        note(`${place}: ${reason}`);
        continue;
      }
      const found = await session.step(step).catch((error: unknown) => [`  ${String(error)}`]);
      if (found.length > 0) problems.push(place, ...found);
    }
  } finally {
    await session.end();
    await served.close();
    lab.dispose();
  }
  return problems;
}

/** Replays every transcript in these files and folders. */
export async function runPorts(
  paths: readonly string[],
  out: (line: string) => void,
): Promise<ConformanceCount> {
  const files = paths.flatMap((path) => filesUnder(path, '.txt'));
  let passed = 0;
  for (const file of files) {
    const problems = await replay(parseTranscript(readFileSync(file, 'utf8')), (line) =>
      out(`left out: ${file}, ${line}`),
    );
    if (problems.length === 0) passed++;
    else out([`FAIL ${file}`, ...problems.map((line) => `  ${line}`)].join('\n'));
  }
  return { passed, failed: files.length - passed };
}
