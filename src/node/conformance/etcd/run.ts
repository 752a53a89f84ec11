/** `conformance etcd`: replays recorded sessions of real etcd against the simulated cluster. */

import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage } from '#base/error-message.ts';
import {
  normalizeOutput,
  stripJsonSpaces,
  withoutClientLog,
} from '#node/conformance/etcd/normalize-output.ts';
import {
  ReplayCluster,
  replayOptions,
  type ProcessOutput,
} from '#node/conformance/etcd/replay-cluster.ts';
import { mismatch, substitute, type Bindings } from '#node/conformance/etcd/placeholders.ts';
import {
  parseTranscript,
  type ExpectedOutput,
  type SortFlag,
  type TranscriptStep,
} from '#node/conformance/etcd/transcript.ts';
import { diffLines } from '#node/conformance/diff.ts';
import type { ConformanceCount } from '#node/conformance/raft/run.ts';
import { MICROS_PER_SECOND } from '#base/brand.ts';
import { shorten } from '#base/text/shorten.ts';
import { listFolder } from '#node/files/list-folder.ts';

/** Limits on the differences shown. Further failing steps are only counted. */
const STEPS_SHOWN_MAX = 8;
const LINES_SHOWN_MAX = 40;
/** Delays after starting a background command and before sending a signal, in µs. */
const SETTLE_MICROS = 600_000;
const SIGNAL_MICROS = 400_000;

/**
 * Returns the path itself if it is a file. Otherwise returns the files below it that have this
 * suffix, sorted.
 */
export function filesUnder(path: string, ending: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  return listFolder(path)
    .sort()
    .flatMap((name) => {
      const inner = join(path, name);
      if (statSync(inner).isDirectory()) return filesUnder(inner, ending);
      return name.endsWith(ending) ? [inner] : [];
    });
}

/**
 * Replays one transcript.
 * @returns the differences as lines to print, or an empty array if it passes
 */
export function replayTranscript(text: string): readonly string[] {
  let lab: ReplayCluster | undefined;
  try {
    const transcript = parseTranscript(text);
    const options = replayOptions(transcript);
    if (typeof options === 'string') return [options];
    lab = new ReplayCluster(options);
    lab.begin(transcript.leader);
    return new Replay(lab, transcript.gateway === '2').play(transcript.steps);
  } catch (error) {
    return [errorMessage(error)];
  } finally {
    lab?.dispose();
  }
}

class Replay {
  readonly #lab: ReplayCluster;
  readonly #isCompact: boolean;
  readonly #bindings: Bindings = new Map();
  readonly #background = new Map<string, string>();

  /** @param isCompact whether the recorder stripped the newer gateway's spaces */
  constructor(lab: ReplayCluster, isCompact: boolean) {
    this.#lab = lab;
    this.#isCompact = isCompact;
  }

  play(steps: readonly TranscriptStep[]): readonly string[] {
    const problems: string[] = [];
    let failed = 0;
    let checked = 0;
    for (const step of steps) {
      const found = this.#attempt(step);
      if (step.type !== 'sleep' && step.type !== 'op' && step.type !== 'background') checked += 1;
      if (found.length === 0) continue;
      failed += 1;
      if (failed <= STEPS_SHOWN_MAX)
        problems.push(`line ${step.line}: ${stepLabel(step)}`, ...found);
    }
    return failed === 0 ? [] : [...problems, `${failed} of ${checked} steps differ`];
  }

  #attempt(step: TranscriptStep): readonly string[] {
    try {
      return this.#step(step);
    } catch (error) {
      return [`  ${errorMessage(error)}`];
    }
  }

  #step(step: TranscriptStep): readonly string[] {
    const lab = this.#lab;
    switch (step.type) {
      case 'command': {
        const command = substitute(step.command, this.#bindings);
        return this.#compare(
          step,
          lab.command(command, substitute(step.stdin ?? '', this.#bindings)),
        );
      }
      case 'background': {
        const process = lab.background(
          substitute(step.command, this.#bindings),
          substitute(step.stdin, this.#bindings),
        );
        this.#background.set(step.name, process);
        lab.pass(SETTLE_MICROS);
        return [];
      }
      case 'signal':
        lab.pass(SIGNAL_MICROS);
        return this.#compare(
          step,
          lab.finish(this.#processOf(step.name), step.signal === 'TERM' ? 'TERM' : 'INT'),
        );
      case 'wait':
        return this.#compare(step, lab.finish(this.#processOf(step.name), undefined));
      case 'sleep':
        lab.pass(step.seconds * MICROS_PER_SECOND);
        return [];
      case 'op':
        lab.operate(step.words);
        return [];
    }
  }

  #compare(
    expected: ExpectedOutput & { readonly flags: ReadonlySet<SortFlag> },
    actual: ProcessOutput,
  ): readonly string[] {
    return differences(expected, actual, this.#bindings, this.#isCompact);
  }

  #processOf(name: string): string {
    const process = this.#background.get(name);
    if (process === undefined) throw new Error(`${name} was not started`);
    return process;
  }
}

/**
 * Returns the differences between the actual and the recorded output, as lines to print.
 * @param isCompact whether the recorder stripped the newer gateway's spaces
 */
export function differences(
  expected: ExpectedOutput & { readonly flags: ReadonlySet<SortFlag> },
  actual: ProcessOutput,
  bindings: Bindings,
  isCompact: boolean,
): readonly string[] {
  const shown = (text: string): string => {
    const plain = text.replaceAll('\r', '');
    return normalizeOutput(isCompact ? stripJsonSpaces(plain) : plain, expected.flags);
  };
  const streams = [
    ['stdout', expected.stdout, shown(actual.stdout)],
    ['stderr', expected.stderr, shown(withoutClientLog(actual.stderr.replaceAll('\r', '')))],
    ['exit', expected.code ?? actual.code, actual.code],
  ] as const;
  return streams.flatMap(([what, wanted, got]) => {
    const why = mismatch(wanted, got, bindings);
    if (why === undefined) return [];
    const lines = diffLines(wanted, got).map((line) => shorten(line, 600));
    return [`  ${what}: ${why}`, ...lines.slice(0, LINES_SHOWN_MAX).map((line) => `    ${line}`)];
  });
}

/** Returns a short label for a step. */
export const stepLabel = (step: TranscriptStep): string =>
  'command' in step ? step.command : 'name' in step ? step.name : step.type;

/**
 * Replays every transcript in these files and folders.
 * @param out receives `FAIL path` and the differences for each failing transcript
 */
export function runEtcdConformance(
  paths: readonly string[],
  out: (line: string) => void,
): ConformanceCount {
  return countFiles(
    paths.flatMap((path) => filesUnder(path, '.txt')),
    replayTranscript,
    out,
  );
}

/** Runs each file and counts the passes and failures. */
export function countFiles(
  files: readonly string[],
  run: (text: string, path: string) => readonly string[],
  out: (line: string) => void,
): ConformanceCount {
  let passed = 0;
  for (const file of files) {
    const problems = run(readFileSync(file, 'utf8'), file);
    if (problems.length === 0) {
      passed += 1;
      continue;
    }
    out(`FAIL ${file}`);
    for (const line of problems) out(`  ${line}`);
  }
  return { passed, failed: files.length - passed };
}
