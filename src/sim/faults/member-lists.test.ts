import { expect, it } from 'vitest';
import { formatRunAsScenario } from '#sim/simulator/script.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';

const run = (line: string) =>
  runScenarioLines('play new', 'play until leader', line, 'play status');

it.each([
  ['etcd-1,etcd-3 > etcd-2', ['1>2', '3>2']],
  ['2 > 1 3', ['2>1', '2>3']],
  ['1 3 <> 2', ['1>2', '2>1', '2>3', '3>2']],
  ['1,2 > 1,2', ['1>2', '2>1']],
])('cuts and replays the links %s', (ends, expected) => {
  // After another command, the line goes through the shell's parser.
  for (const prefix of ['', 'true; ']) {
    const { printed, sim } = run(`${prefix}play link ${ends} --cut`);
    for (const text of [printed, runScenarioLines(formatRunAsScenario(sim)).printed]) {
      const cuts = [...text.matchAll(/link etcd-(\d) > etcd-(\d) cut/g)];
      expect(cuts.map(([, from, to]) => `${from}>${to}`).toSorted()).toEqual(expected);
    }
  }
});

it.each([
  'kill LIST; play restart LIST',
  'freeze LIST; play thaw LIST',
  'crash LIST',
  'wipe LIST',
  'trim LIST',
  'isolate LIST',
  'partition LIST / 2',
  'link LIST > 2 --cut',
  'disk LIST --full',
  'clock LIST --rate 2',
  'timeout leader --step-down; play timeout LIST',
  'timeout leader --step-down; play timers align LIST',
])('accepts commas and spaces in `play %s`', (line) => {
  const withList = (list: string) =>
    run(`play ${line.replaceAll('LIST', list).replace(';', '\nplay run 5ms\n')}`);
  const { failure, hash } = withList('etcd-1,3');
  expect(failure).toBeUndefined();
  expect(withList('etcd-1 3').hash).toBe(hash);
});
