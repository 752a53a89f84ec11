import { describe, expect, it } from 'vitest';

import { runReachabilityCommand } from '#analysis/reachability/play-command/run.ts';
import { withLegacyWording } from '#terminal/play/legacy-wording.ts';
import { utf8 } from '#base/bytes.ts';

describe('the legacy wording of play possible', () => {
  it.each([
    ['a boss: 1', 'boss is not known: after a name stand leader TERM'],
    ['a dead dead: 1', 'dead is said twice'],
    ['a: 1\na: 1', 'there is a member a already'],
    ['a 1', 'not NAME: TERMS or'],
    [`a: ${'1 '.repeat(21)}`, ': at most 20 entries'],
    [Array.from({ length: 10 }, (_, i) => `m${i}: 1`).join('\n'), ': at most 9 members'],
    ['a: x', 'x is no term: a number from 1'],
    ['a: x', '* after what is committed'],
    ['a leader 2 dead: 1 2\nb: 1 2\nc: 1', 'If it led until it died, draw it as dead'],
    ['a leader 2: 1\nb: 1 2\nc: 1', 'and a, which leads that term, lacks it'],
    ['a: 1\nb: 2\nc: 3', 'which nobody can have led'],
    ['a: 1\nb: 1\nc: 1', "# The cluster's own beginning is"],
    ['a: 1\nb: 1\nc: 1', '# What was drawn.'],
    ['a leader 2: 1\nb: 1\nc: 1', 'in what was drawn one has none of its own.'],
    ['a term 3: 1\nb: 1\nc: 1', 'nobody hears it ask for votes.'],
  ])('is restored for %j: %s', (sketch, legacy) => {
    const { problem, lines } = runReachabilityCommand(utf8(sketch));
    const output = problem === undefined ? lines.join('\n') : `play: sketch.txt: ${problem}`;
    expect(output).not.toContain(legacy);
    expect(withLegacyWording(output)).toContain(legacy);
  });
});
