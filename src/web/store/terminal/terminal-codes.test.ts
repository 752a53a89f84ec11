import { expect, it } from 'vitest';
import { EMPTY_TERMINAL, linesOf, withOutput } from '#web/store/terminal/terminal-history.ts';

const shown = (...pieces: readonly string[]): readonly string[] =>
  linesOf(pieces.reduce((state, text) => withOutput(state, text, false), EMPTY_TERMINAL)).map(
    ({ text }) => text,
  );

it.each([
  ['clears itself', ['a\nb\n', '\u001b[H\u001b[2J', 'c\n'], ['c']],
  ['clears itself at a code that comes in two pieces', ['a\n\u001b[H\u001b', '[2Jc\n'], ['c']],
  [
    'shows no colours and titles',
    ['\u001b[1;31mred\u001b[0m \u001b]0;title\u0007x\u0007\n'],
    ['red x'],
  ],
  [
    'writes over a line after a return',
    ['\r 1 / 60', '\r 60 / 60\n', 'done\n'],
    [' 60 / 60', 'done'],
  ],
  [
    'takes the line ends of Windows',
    ['HTTP/1.1 200 OK\r', '\n\r\nbody\n'],
    ['HTTP/1.1 200 OK', '', 'body'],
  ],
])('a terminal %s', (_what, pieces, lines) => {
  expect(shown(...pieces)).toEqual(lines);
});
