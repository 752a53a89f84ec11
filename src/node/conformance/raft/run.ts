/** Runs etcd-io/raft's data-driven scripts against our Raft implementation. */

import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describeError } from '#base/error-message.ts';
import { CONFCHANGE_COMMANDS, confChangeRunner } from '#node/conformance/raft/confchange-script.ts';
import { diffLines } from '#node/conformance/diff.ts';
import { interactionRunner } from '#node/conformance/raft/interaction-script.ts';
import { QUORUM_COMMANDS, quorumRunner } from '#node/conformance/raft/quorum-script.ts';
import { parseScript, UnknownCommandError, type Directive } from '#node/conformance/raft/script.ts';
import { listFolder } from '#node/files/list-folder.ts';

/** Number of files that passed and failed. */
export interface ConformanceCount {
  readonly passed: number;
  readonly failed: number;
}

/** Returns the path itself if it is a file. Otherwise returns all `.txt` files below it, sorted. */
function scriptsUnder(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  const names = listFolder(path).sort();
  return names.flatMap((name) => {
    const inner = join(path, name);
    if (statSync(inner).isDirectory()) return scriptsUnder(inner);
    return name.endsWith('.txt') ? [inner] : [];
  });
}

/** Selects a runner based on the commands that the script uses. */
function runnerOf(directives: readonly Directive[]): (directive: Directive) => string {
  const uses = (commands: readonly string[]): boolean =>
    directives.some(({ command }) => commands.includes(command));
  if (uses(QUORUM_COMMANDS)) return quorumRunner();
  return uses(CONFCHANGE_COMMANDS) ? confChangeRunner() : interactionRunner();
}

/**
 * Runs one script.
 * @returns the differences as lines to print, or an empty array if it passes
 */
export function runScript(text: string): readonly string[] {
  const problems: string[] = [];
  try {
    const directives = parseScript(text);
    if (directives.length === 0) return ['no directive'];
    const run = runnerOf(directives);
    for (const directive of directives) {
      const result = attempt(run, directive);
      const actual = result.text.endsWith('\n') ? result.text : `${result.text}\n`;
      if (actual !== directive.expected)
        problems.push(
          result.error ?? `line ${directive.line}: ${directive.command}`,
          ...diffLines(directive.expected, actual),
        );
      if (result.isBroken) break; // The environment may be inconsistent after an error.
    }
  } catch (error) {
    problems.push(describeError(error));
  }
  return problems;
}

/** Outcome of a directive. */
interface DirectiveResult {
  readonly text: string;
  /** Error message to print along with the diff. */
  readonly error?: string;
  /** Whether the rest of the script must be skipped. */
  readonly isBroken: boolean;
}

function attempt(run: (directive: Directive) => string, directive: Directive): DirectiveResult {
  try {
    return { text: run(directive), isBroken: false };
  } catch (error) {
    // A script may expect etcd's message for this error. No state has changed, so it is safe to
    // continue.
    if (error instanceof UnknownCommandError)
      return { text: 'unknown command', error: describeError(error), isBroken: false };
    return { text: describeError(error), isBroken: true };
  }
}

/**
 * Runs every script in these files and folders.
 * @param out receives `FAIL path` and the differences for each failing file
 */
export function runRaftConformance(
  paths: readonly string[],
  out: (line: string) => void,
): ConformanceCount {
  let passed = 0;
  let failed = 0;
  for (const path of paths.flatMap(scriptsUnder)) {
    const problems = runScript(readFileSync(path, 'utf8'));
    if (problems.length === 0) {
      passed += 1;
      continue;
    }
    failed += 1;
    out(`FAIL ${path}`);
    for (const line of problems) out(`  ${line}`);
  }
  return { passed, failed };
}
