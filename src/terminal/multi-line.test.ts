import { expect, it } from 'vitest';
import { FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import { lastLineOfCommand } from '#terminal/shell/parse.ts';

const lastLine = (...lines: readonly string[]): number | string =>
  lastLineOfCommand(lines[0] ?? '', lines, 0);

it.each([
  ['cat <<EOF', 'EOF'],
  ["echo '", "'"],
  ['echo "', '"'],
  ['for i in 1 2; do', 'done'],
])('finds the end of a long command that starts with %s', (first, last) => {
  const body = Array.from({ length: 10_000 }, () => 'echo a line');
  expect(lastLine(first, ...body, last, 'echo next')).toBe(10_001);
});

it('gives up on an unclosed quote that every later line might close', FULL_RUN_ONLY, () => {
  const rest = Array.from({ length: 1000 }, () => `etcdctl put key '${'a'.repeat(1000)}'`);
  expect(lastLine("echo 'open", ...rest)).toMatch(
    /^the command is still open after \d+ lines: unterminated single quote$/,
  );
});
