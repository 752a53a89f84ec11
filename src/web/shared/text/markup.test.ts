import { describe, expect, it } from 'vitest';
import { parseMarkup, splitQuestion } from '#web/shared/text/markup.ts';

describe('parseMarkup', () => {
  it('finds bold text and code', () => {
    expect(parseMarkup('A **log** has `a**b**`.')).toEqual([
      { type: 'plain', text: 'A ' },
      { type: 'bold', text: 'log' },
      { type: 'plain', text: ' has ' },
      { type: 'code', text: 'a**b**' },
      { type: 'plain', text: '.' },
    ]);
  });

  it.each(['2 ** 3 ** 4', 'a ` b', '**open', '<b>x</b> [a](b) *c* _d_', '****'])(
    'leaves %s as it is',
    (text) => expect(parseMarkup(text)).toEqual([{ type: 'plain', text }]),
  );
});

describe('splitQuestion', () => {
  it.each([
    ['It waits 1.5 s. etcd-1 dies. Who wins?', ['It waits 1.5 s. etcd-1 dies.', 'Who wins?', '']],
    ['Who wins? Click it.', ['', 'Who wins?', 'Click it.']],
    ['It says “no.” Does `a. b?` match?', ['It says “no.”', 'Does `a. b?` match?', '']],
    ['领导者停止了。谁会当选？', ['领导者停止了。', '谁会当选？', '']],
    ['Click the leader.', ['Click the leader.', '', '']],
  ])('splits %s', (text, parts) => expect(splitQuestion(text)).toEqual(parts));
});
