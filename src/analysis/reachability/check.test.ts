/** Tests using figures and exam questions with known answers. */
import { describe, expect, it } from 'vitest';

import { memberLine } from '#analysis/reachability/format.ts';
import { checkReachability, type ReachabilityResult } from '#analysis/reachability/check.ts';
import { unknownMember } from '#analysis/reachability/state-sketch.ts';
import { parseSketch } from '#analysis/reachability/read-sketch.ts';
import { FIGURES } from '#analysis/reachability/testing/figures.ts';

function answerTo(text: string): ReachabilityResult {
  const read = parseSketch(text);
  if (read.type === 'error') throw new Error(read.message);
  return checkReachability(read.drawing);
}

const verdictOf = (text: string): string => {
  const answer = answerTo(text);
  return answer.type === 'impossible' ? answer.breach.rule : answer.type;
};

describe('checkReachability', () => {
  it.each(FIGURES)('$name: $verdict', ({ text, verdict }) => {
    expect(verdictOf(text)).toBe(verdict);
  });
});

describe('the minimal impossible part', () => {
  const partOf = (text: string): readonly string[] => {
    const answer = answerTo(text);
    return answer.type === 'impossible' ? answer.part.map(memberLine) : [];
  };

  it('omits irrelevant members and entries', () => {
    expect(partOf('a: 1 1 3 2 2\nb: 1 1\nc leader 4: 1 1')).toEqual(['a: 1 1 3 2']);
    expect(partOf('a leader 7: 1 1 3 3 3 5\nb: 1 1 2 2 3\nc: 1')).toEqual([
      'a: 1 1 3',
      'b: 1 1 2 2 3',
    ]);
  });

  it('is no longer impossible once any member or last entry is removed', () => {
    expect.hasAssertions();
    for (const { text, verdict } of FIGURES) {
      if (verdict === 'possible') continue;
      const answer = answerTo(text);
      if (answer.type !== 'impossible') throw new Error(text);
      for (const [place, member] of answer.part.entries()) {
        if (member.log === undefined) continue;
        const shorter = {
          ...member,
          log: member.log.slice(0, -1),
          committed: Math.min(member.committed, member.log.length - 1),
        };
        const without = unknownMember(member.name);
        for (const less of member.log.length === 0 ? [without] : [shorter, without])
          expect(
            checkReachability(answer.part.with(place, less)).type,
            `${text}\n${memberLine(less)}`,
          ).not.toBe('impossible');
      }
    }
  });
});

describe('parsing a sketch', () => {
  it('accepts comments, blank lines, holes and commit marks', () => {
    expect(
      parseSketch('# a cluster\n\na leader 3: 1 1* 3 # leads\nb: 1 _ 3 *\nc:\nd: ?\n'),
    ).toEqual({
      type: 'ok',
      drawing: [
        { ...unknownMember('a'), leads: 3, log: [1, 1, 3], committed: 2 },
        { ...unknownMember('b'), log: [1, 0, 3], committed: 3 },
        { ...unknownMember('c'), log: [] },
        unknownMember('d'),
      ],
    });
  });

  it.each([
    ['a term 5: 1', 'a term 5: 1'],
    ['a dead: 1', 'a dead: 1'],
    ['a down, term 0: ?', 'a term 0 dead: ?'],
    ['a dead term 5 : 1 1', 'a term 5 dead: 1 1'],
    ['a alive leader 4: 1', 'a leader 4: 1'],
    ['a term 4 leader: 1', 'a leader 4: 1'],
    ['a term 4 leader 4: 1', 'a leader 4: 1'],
    ['a dead term 5 leader 4: 1', 'a leader 4 term 5 dead: 1'],
    ['term: 1', 'term: 1'],
    ['dead dead: 1', 'dead dead: 1'],
  ])('accepts member attributes in any order: %j', (text, line) => {
    const read = parseSketch(text);
    expect(read.type === 'ok' && read.drawing.map(memberLine)).toEqual([line]);
  });

  it.each([
    ['a: 1\nb 1 1', 2, 'expected NAME: TERMS'],
    ['a: 1\n\na: 1', 3, 'the sketch lists member a more than once'],
    ['a leader: 1', 1, 'leader needs its term'],
    ['a leader x: 1', 1, 'leader needs its term'],
    ['a term: 1', 1, 'term needs its term, a number from 0 to 20'],
    ['a term 21: 1', 1, 'term needs its term'],
    ['a leader 0: 1', 1, 'leader needs its term, a number from 1 to 20'],
    ['a leader term 0: 1', 1, 'leader needs its term'],
    ['a: 1\na term 3 term 4: 1', 2, 'term is repeated'],
    ['a dead alive: 1', 1, 'dead or alive, not both'],
    ['a sleeping: 1', 1, 'sleeping is not recognized: expected leader TERM, term TERM and dead'],
    ['a: 1 0', 1, '0 is not a term'],
    ['a: 1 21', 1, '21 is not a term'],
    ['a: 1 x', 1, 'x is not a term'],
    ['a: _* 1', 1, 'a hole cannot be committed'],
    ['a leader 2: ?', 1, 'the log of a leader must be known'],
    [`a: ${'1 '.repeat(21)}`, 1, 'at most 20 entries'],
    [Array.from({ length: 10 }, (_, i) => `m${i}: 1`).join('\n'), 10, 'at most 9 members'],
    ['# nothing', 1, 'no member is described'],
  ])('rejects %j with its line number', (text, line, message) => {
    const read = parseSketch(text);
    expect(read).toMatchObject({ type: 'error', line });
    expect(read.type === 'error' && read.message).toContain(message);
  });
});
