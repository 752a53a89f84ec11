/** Logs of etcd 3.4.23 and 3.5.16 while a cluster was repaired: members replaced, a new cluster forced, a restore. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';

import { plainLogs, type Recording } from '#node/cli/incident/recorded.ts';
import { playedFailure } from '#node/cli/incident/scenario.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import { playedPart, resumed } from '#analysis/incident/parts.ts';
import { SEEDS, writeScenario } from '#analysis/incident/scenario.ts';
import { tellAll } from '#analysis/incident/testing/tell-all.ts';
import { englishIncident } from '#analysis/incident/messages/en.ts';

function tell(name: string): Incident {
  const text = gunzipSync(
    readFileSync(
      new URL(`../../../../testdata/incidents/recoveries/${name}.json.gz`, import.meta.url),
    ),
  ).toString();
  return tellAll(plainLogs(JSON.parse(text) as Pick<Recording, 'logs'>)); // as it was written
}

function failureOf(incident: Incident): string | undefined {
  const written = writeScenario(incident, SEEDS, englishIncident.notes);
  return written.type === 'ok' ? playedFailure(written.text) : written.reason.type;
}

const leadersOf = ({ events }: Incident): string =>
  events
    .flatMap(({ what, member, term }) => (what === 'leader' ? `${member} ${term}` : []))
    .join(', ');

const replaced = tell('replaced-3.4');
const lifeOf = (name: string): string =>
  replaced.events
    .flatMap(({ what, member }) => (member === name && what !== 'leader' ? what : []))
    .join(' ');

it('a member of 3.4 that is replaced under its name is one member', () => {
  expect(replaced.lanes).toHaveLength(3);
  expect(lifeOf('etcd-2')).toBe(
    'start kill start kill start stop member-remove member-add start kill',
  );
});

it('who is killed while it is frozen does not thaw', () => {
  expect(lifeOf('etcd-3')).toBe('start freeze kill start stop start');
});

it('a part is played with the members, the leader and the faults that it begins with', () => {
  const begins = replaced.events.filter(
    ({ what }, at) => what === 'member-remove' || replaced.events[at - 1]?.what === 'member-add',
  );
  expect(begins).toHaveLength(2);
  for (const { at } of begins) {
    const part = resumed(replaced, at, Infinity);
    expect(leadersOf(part)).toBe('etcd-1 6, etcd-3 7, etcd-3 10');
    expect(failureOf(part)).toBeUndefined();
  }
});

it('a new cluster that is forced is told so, and played with those who are added again', () => {
  const grown = tell('grown-3.4');
  expect(grown.successions.map(({ cause }) => cause.type)).toEqual(['first', 'forced']);
  expect(failureOf(grown)).toBeUndefined();
});

it('terms that come again after a restore have their own leaders, move no clock, and are a part of their own', () => {
  const restored = tell('restored');
  expect(leadersOf(restored)).toBe('etcd-1 2, etcd-1 3, etcd-2 4, etcd-2 5, etcd-3 2, etcd-1 3');
  expect(restored.clocks.map(({ shift }) => shift)).toEqual([0, 0, 0]);
  expect(leadersOf(playedPart(restored, 1))).toBe('etcd-3 2, etcd-1 3');
  expect(failureOf(playedPart(restored, 1))).toBeUndefined();
});
