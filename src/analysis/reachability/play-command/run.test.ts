/**
 * Runs each generated scenario on full etcd members to verify that it reaches the sketched state.
 */
import { describe, expect, it } from 'vitest';

import { utf8 } from '#base/bytes.ts';
import { FIGURES } from '#analysis/reachability/testing/figures.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';
import { runReachabilityCommand } from '#analysis/reachability/play-command/run.ts';
import { PROGRAMS } from '#sim/traffic/programs.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';

describe('the generated run', () => {
  // For figure 7, testing the full cluster is enough.
  it.each(
    sampleEvery(
      16,
      FIGURES.filter(({ name, verdict }) => verdict === 'possible' && !/figure 7 \(/.test(name)),
    ),
  )('reaches $name', ({ text }) => {
    const { lines, code } = runReachabilityCommand(utf8(text));
    expect(lines.at(-1), lines.at(-2)).toBe('possible');
    expect(code).toBe(0);
  });
});

describe('dead members', () => {
  it('have the sketched state on disk and restore it on restart', () => {
    const { lines } = runReachabilityCommand(
      utf8('a leader 4: 1 2 4\nb term 6 dead: 1 2 4\nc dead term 3: 1 3\n'),
    );
    expect(lines.at(-1)).toBe('possible');
    // Terms are offset by 2, and 8 entries precede the sketched ones.
    const again = `play restart etcd-2,etcd-3
play until "alive etcd-2 and alive etcd-3 and last = 11 on etcd-2 and last = 10 on etcd-3" --within 1s
play until "term = 8 on etcd-2 and entry 11 = 6 on etcd-2 and term = 5 on etcd-3 and entry 10 = 5 on etcd-3" --within 1ms`;
    const text = [...lines.slice(0, -1), again].join('\n');
    const setup = {
      text,
      programs: PROGRAMS,
      print: () => {},
      output: () => {},
      possible: runReachabilityCommand,
    };
    expect(playScenarioSync(setup, createEtcdHost()).failure).toBeUndefined();
  });
});

describe("the command's output", () => {
  it('names the rule, the violation and the minimal part', () => {
    expect(runReachabilityCommand(utf8('a: 1 1 3 2 2\nb: 1\nc: 1\n'))).toEqual({
      problem: undefined,
      lines: [
        'Entry 4 of a is from term 2 and follows one from a later term: terms never decrease within a log.',
        'The smallest part that is already impossible:',
        '  a: 1 1 3 2',
        'impossible: terms-never-fall',
      ],
      code: 1,
    });
  });

  it('reports "not found" rather than "impossible" when the search gives up', () => {
    const { lines, code } = runReachabilityCommand(utf8('a: 1\nb: 2\nc: 3\n'), 1);
    expect(lines.at(-1)).toBe('not found');
    expect(code).toBe(2);
  });

  it('reports a parse error for an invalid line', () => {
    const { problem, lines, code } = runReachabilityCommand(utf8('a: 1\nb: x\n'));
    expect(problem).toMatch(/^line 2: x is not a term/);
    expect([lines, code]).toEqual([[], 2]);
  });

  it('is available through play possible in a terminal', () => {
    const text =
      "play new --nodes 1 --seed 1\nprintf 'a: 1 1\\nb: 1 2\\nc: 2 2\\n' > drawn\nplay possible drawn\nexpect impossible: one-past\nexpect-exit 1\n";
    const setup = {
      text,
      programs: PROGRAMS,
      print: () => {},
      output: () => {},
      possible: runReachabilityCommand,
    };
    expect(playScenarioSync(setup, createEtcdHost()).failure).toBeUndefined();
  });
});
