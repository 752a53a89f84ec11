/** Common runbook operations on data directories. Each line was verified against etcd 3.5.16. */

import { expect, it } from 'vitest';
import { ShellFixture } from '#sim/testing/shell-fixture.ts';

const START = 'etcd --data-dir lib/d 2> /dev/null & sleep 1';
const STOP = 'kill $!; wait';

function running(): ShellFixture {
  const lab = new ShellFixture();
  lab.line(`play kill all; ${START}; etcdctl put a 1`);
  return lab;
}

it.each([
  ['rm -rf lib/d/*; ls lib', 'd\n'],
  ['rm -rf lib', ''],
  ['etcdutl defrag --data-dir lib/d 2> /dev/null; echo $?', '0\na\n1\n'],
  ['mv lib old; ls old/d/member', 'snap\nwal\n'],
  [
    `mv lib/d/member lib/d/old; ${START}; etcdctl get a; ls lib/d; ${STOP}; rm -r lib/d/member; mv lib/d/old lib/d/member`,
    'member\nold\na\n1\n',
  ],
  ['cp -r lib/d copy; rm -r lib/d/*; cp -r copy/member lib/d/', 'a\n1\n'],
  ['test -d lib/d/member/wal && mkdir -p lib/d && echo x > lib/d/f; mv lib/d e; cat e/f', 'x\n'],
])('between a stop and a start: %s', (line, said) => {
  expect(running().line(`${STOP}; ${line}; ${START}; etcdctl get a`).all).toBe(said);
});

it("saves a snapshot into a running member's data directory", () => {
  expect(running().line('etcdctl snapshot save lib/d/s > /dev/null; ls lib/d').all).toBe(
    'member\ns\n',
  );
});

// A real machine would allow these commands, but the playground rejects them.
it.each([
  'rm -rf lib',
  'mv lib old',
  `${STOP}; rm -rf lib/d/member/wal`,
  `${STOP}; rm -rf /home/you`,
])('rejects %s', (line) => {
  const lab = running();
  expect(lab.line(line).code).toBe(1);
  expect(lab.line('ls lib/d/member').stdout).toBe('snap\nwal\n');
});
