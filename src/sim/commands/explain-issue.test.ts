import { expect, it } from 'vitest';

import { canonicalCommand } from '#sim/commands/command-schema.ts';
import { explainOptions } from '#sim/commands/explain-issue.ts';
import { optionsFromInput } from '#sim/run/options.ts';
import { parsePlay } from '#sim/commands/play-command.ts';
import { faultFlags, FAULTS } from '#sim/faults/registry.ts';
import { START_FLAGS } from '#terminal/play/play-start.ts';
import { playWords } from '#terminal/shell/play-words.ts';

/** Returns the schema's refusal of a line that parses. */
function refusalOf(line: string): string | undefined {
  const words = playWords(`play ${line}`);
  const play = words === undefined || 'type' in words ? undefined : parsePlay(words);
  if (play?.type !== 'ok' || play.command.type !== 'world') return undefined;
  const result = canonicalCommand(play.command.command);
  return result.type === 'error' ? result.message : undefined;
}

it.each([
  ['link all <> all --latency 1ms..62s', '--latency: the value must be at most 60s, not 62s'],
  ['disk a --backend-latency 70s', '--backend-latency: the value must be at most 60s, not 70s'],
  ['message 5 --delay 61s', '--delay: the value must be at most 60s, not 61s'],
  ['start a --heartbeat 1500us', '--heartbeat: the value must be a multiple of 1ms, not 1500us'],
  ['start a --max-txn-ops 0', '--max-txn-ops: the value must be at least 1, not 0'],
  ["crash a --reason ''", '--reason: the value must not be empty'],
  [
    `kill ${Array.from({ length: 65 }, (_, i) => `m${i}`).join(' ')}`,
    'members: at most 64 are allowed, not 65',
  ],
  ['exec p --columns 10001 -- etcdctl', '--columns: the value must be at most 10000, not 10001'],
  ['exec p -- a-b=1 etcdctl', 'environment: not a name of a variable: "a-b"'],
  [`signal ${'p'.repeat(65)} INT`, 'process: at most 64 characters are allowed, not 65'],
  ['launch -- a --listen-peer-urls=x', '--listen-peer-urls: not a URL: "x"'],
  ['launch -- a --auth-token-ttl=0', '--auth-token-ttl: the value must be at least 1, not 0'],
  [
    'launch -- a --initial-cluster-state=old',
    '--initial-cluster-state: the value must be new or existing, not "old"',
  ],
])('explains why play %s is refused', (line, message) => {
  expect(refusalOf(line)).toBe(message);
});

it('names the flag in every refusal of an extreme value', () => {
  const values = [
    '',
    '0',
    '1us',
    '999999999',
    '999999999999999',
    '99999h',
    '-99999h',
    '9'.repeat(12) + 'GB',
    '?'.repeat(5000),
  ];
  const commands = [
    ...FAULTS.map((fault) => [fault.type, faultFlags(fault)] as const),
    ['start', START_FLAGS] as const,
  ];
  let refused = 0;
  for (const [name, flags] of commands)
    for (const flag of Object.keys(flags))
      for (const value of values)
        for (const target of ['a', '5', 'a > b']) {
          const message = refusalOf(`${name} ${target} '--${flag}=${value}'`);
          if (message === undefined) continue;
          refused++;
          expect(message).toMatch(
            new RegExp(`^--${flag}: (?:the value (?:must|is too)|at most|not? )`),
          );
        }
  expect(refused).toBeGreaterThan(40);
});

it.each([
  [{}, undefined],
  [{ maxTxnOps: 0 }, '--max-txn-ops: the value must be at least 1, not 0'],
  [
    { diskLatency: { minMicros: 0, maxMicros: 62e6 } },
    '--disk-latency: the value must be at most 60s, not 62s',
  ],
])('checks the options %j of a new cluster', (input, message) => {
  expect(explainOptions(optionsFromInput(input).options)).toBe(message);
});
