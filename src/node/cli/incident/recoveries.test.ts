/**
 * Uses logs from etcd 3.4.23 and 3.5.16 during cluster recovery: replacing members, forcing a new
 * cluster and restoring a snapshot.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';

import { plainLogs, type Recording } from '#node/cli/incident/testing/recorded.ts';
import { findScenarioFailure } from '#node/cli/incident/scenario.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import { reproduciblePart, resumed } from '#analysis/incident/parts.ts';
import { SEEDS, writeScenario } from '#analysis/incident/scenario.ts';
import { analyzeAll } from '#analysis/incident/testing/analyze-all.ts';
import { englishIncident } from '#i18n/en/incident.ts';

function loadIncident(name: string): Incident {
  const text = gunzipSync(
    readFileSync(
      new URL(`../../../../testdata/incidents/recoveries/${name}.json.gz`, import.meta.url),
    ),
  ).toString();
  // The fixture has this shape.
  return analyzeAll(plainLogs(JSON.parse(text) as Pick<Recording, 'logs'>));
}

function failureOf(incident: Incident): string | undefined {
  const written = writeScenario(incident, SEEDS, englishIncident.notes);
  return written.type === 'ok' ? findScenarioFailure(written.text) : written.reason.type;
}

const leadersOf = ({ events }: Incident): string =>
  events
    .flatMap(({ what, member, term }) => (what === 'leader' ? `${member} ${term}` : []))
    .join(', ');

const replaced = loadIncident('replaced-3.4');
const lifeOf = (name: string): string =>
  replaced.events
    .flatMap(({ what, member }) => (member === name && what !== 'leader' ? what : []))
    .join(' ');

it('treats a 3.4 member replaced under the same name as one member', () => {
  expect(replaced.lanes).toHaveLength(3);
  expect(lifeOf('etcd-2')).toBe(
    'start kill start kill start stop member-remove member-add start kill',
  );
});

it('reports no thaw for a member killed while frozen', () => {
  expect(lifeOf('etcd-3')).toBe('start freeze kill start stop start');
});

it('replays a part from its initial members, leader and faults', () => {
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

it('detects a forced new cluster and replays it with the re-added members', () => {
  const grown = loadIncident('grown-3.4');
  expect(grown.successions.map(({ cause }) => cause.type)).toEqual(['first', 'forced']);
  expect(failureOf(grown)).toBeUndefined();
});

it('treats terms repeated after a restore as a separate part with its own leaders and no clock shift', () => {
  const restored = loadIncident('restored');
  expect(leadersOf(restored)).toBe('etcd-1 2, etcd-1 3, etcd-2 4, etcd-2 5, etcd-3 2, etcd-1 3');
  expect(restored.clocks.map(({ shift }) => shift)).toEqual([0, 0, 0]);
  expect(leadersOf(reproduciblePart(restored, 1))).toBe('etcd-3 2, etcd-1 3');
  expect(failureOf(reproduciblePart(restored, 1))).toBeUndefined();
});
