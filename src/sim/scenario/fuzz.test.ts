/** A mistyped scenario must fail with a line number and a cause, and never throw. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '#base/testing/sampling.ts';
import { parsePredicate } from '#terminal/predicate/predicate-parser.ts';
import { InProcessHost } from '#sim/hosts/in-process-host.ts';
import { playScenarioSync } from '#sim/scenario/driver.ts';
import { TOY_KIND } from '#sim/testing/toy-member.ts';
import { TOY_PROGRAMS } from '#sim/testing/toy-program.ts';

const GOOD = [
  'play new --nodes 3 --seed 7',
  '# a comment',
  'ask 127.0.0.1:2379',
  '< input',
  'expect answer',
  'expect-exit 0',
  '@1500ms play kill 2',
  '&w ask 127.0.0.1:2479',
  'signal w INT',
  'wait w',
  'play run 20ms',
  'play until "alive 1" --within 1s',
  'play partition 1 / 2,3',
  'play heal',
  'for i in 1 2; do echo $i; done',
  'play status',
];

const play = (text: string) =>
  playScenarioSync(
    { text, programs: TOY_PROGRAMS, print: () => undefined, output: () => undefined },
    new InProcessHost(TOY_KIND),
  ).failure;

const change = fc.record({
  line: fc.nat(GOOD.length - 1),
  at: fc.nat(40),
  cut: fc.nat(6),
  put: fc.oneof(
    fc.string({ maxLength: 6 }),
    fc.constantFrom('"', "'", '@', '&', '<', '#', '(', '$(', '\\', '|', ' expect', '-1', '99'),
  ),
});

describe('a mistyped scenario', () => {
  it('either runs or fails with a line number and a cause', async () => {
    await fc.assert(
      fc.property(
        fc.array(change, { minLength: 1, maxLength: 3 }),
        fc.boolean(),
        (changes, isShuffled) => {
          const lines = isShuffled ? [...GOOD.slice(5), ...GOOD.slice(0, 5)] : [...GOOD];
          for (const { line, at, cut, put } of changes) {
            const text = lines[line] ?? '';
            lines[line] = text.slice(0, at) + put + text.slice(at + cut);
          }
          const failure = play(lines.join('\n'));
          if (failure === undefined) return;
          expect(failure.line).toBeGreaterThanOrEqual(1);
          expect(failure.line).toBeLessThanOrEqual(lines.join('\n').split(/\r?\n/).length);
          expect(failure.message).not.toBe('');
        },
      ),
      { numRuns: sampleSize(100) },
    );
  });

  it('may start with `play new` in a pipeline', () => {
    // Regression for seed -81621796: the command after the pipe had no simulator to run in.
    expect(play('play new --nodes 3 --seed |7')?.message ?? '').not.toBe('');
    expect(play('play new --nodes 3 --seed 7 | cat\nplay status')).toBeUndefined();
    expect(play('play new* --nodes 3 --seed 7\n"play status')?.message ?? '').not.toBe('');
  });

  it('has conditions that either parse or fail with a valid column', async () => {
    const words = [
      'leader',
      'term',
      '>',
      '3',
      'and',
      'or',
      'not',
      '(',
      ')',
      'on',
      'all',
      'key',
      '"a"',
      'changes',
      'event',
      'messages',
      'from',
      '1',
      '=',
    ];
    await fc.assert(
      fc.property(
        fc.array(fc.oneof(fc.constantFrom(...words), fc.string({ maxLength: 3 })), {
          maxLength: 12,
        }),
        (parts) => {
          const text = parts.join(' ');
          const parsed = parsePredicate(text, { members: ['etcd-1', 'etcd-2', 'etcd-3'] });
          if (parsed.type === 'ok') return;
          expect(parsed.message).not.toBe('');
          expect(parsed.column).toBeGreaterThanOrEqual(1);
          expect(parsed.column).toBeLessThanOrEqual(text.length + 1);
        },
      ),
      { numRuns: sampleSize(1000) },
    );
  });
});
