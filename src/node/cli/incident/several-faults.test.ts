/**
 * Clusters of etcd 3.4.23 and 3.5.16 with one fault after another. Each file of `testdata` has the logs, what was done,
 * and the leaders that the members named when asked. They ran on one busy machine; a cut is a relay that held bytes
 * back.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

import { plainLogs, type Recording, type TrueEvent } from '#node/cli/incident/recorded.ts';
import { playableScenario } from '#node/cli/incident/scenario.ts';
import { partBegins, partOf, playedPart } from '#analysis/incident/parts.ts';
import { tellAll } from '#analysis/incident/testing/tell-all.ts';
import { englishIncident } from '#analysis/incident/messages/en.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';

const FOLDER = new URL('../../../../testdata/incidents/faults/', import.meta.url);

const read = (file: string): Recording =>
  JSON.parse(gunzipSync(readFileSync(new URL(file, FOLDER))).toString()) as Recording; // as it was written

const textOf = ({ what, member, term }: Omit<TrueEvent, 't'>): string =>
  `${what === 'restart' ? 'start' : what} ${member} ${term ?? ''}`.trim();

/** A follower that was frozen, of which no log has a line. */
const UNSEEN: Readonly<Record<string, readonly string[]>> = {
  'majority-lost': ['freeze etcd-1', 'thaw etcd-1'],
};

describe.each(nonEmpty(readdirSync(FOLDER), 'recordings').map(read))(
  'the logs of $name',
  (recording) => {
    const incident = tellAll(plainLogs(recording));
    const done = recording.events
      .map(textOf)
      .filter((text) => UNSEEN[recording.name]?.includes(text) !== true);

    it('tell what was done, and nothing else', () => {
      expect(incident.events.map(textOf).toSorted()).toEqual(done.toSorted());
      expect(incident.successions.filter(({ cause }) => cause.type === 'silent')).toEqual([]);
    });

    it('come to the same leaders in the simulated cluster', () => {
      const scenario = playableScenario(incident, englishIncident.notes);
      const text =
        scenario.type === 'ok' ? scenario.text : englishIncident.noScenario(scenario.reason);
      const leaders = [
        ...text.replaceAll('default', 'etcd-1').matchAll(/"leader = (\S+) and term = (\d+) on/g),
      ];
      expect(
        leaders.map(([, member, term]) => `leader ${member} ${term}`),
        text,
      ).toEqual(done.filter((one) => one.startsWith('leader')));
    });
  },
);

it('the log of one member suggests no cut where a leader handed over', () => {
  expect.hasAssertions();
  for (const log of plainLogs(read('rolling-restart.json.gz')))
    expect(
      tellAll([log]).events.filter(
        ({ what, member }) => what === 'cut' && /^etcd-[123]$/.test(member),
      ),
      log.name,
    ).toEqual([]);
});

it('an hour of faults is told in full, and is shown and played in parts', () => {
  const recording = read('many-faults.json.gz');
  const later = (text: string, round: number): string =>
    text
      .replace(/(?<="ts":")[^"]+/g, (time) =>
        new Date(Date.parse(time) + round * 180_000).toISOString(),
      )
      .replace(/(?<=term:? )\d+/g, (term) => String(Number(term) + round * 6));
  const logs = recording.logs.map(({ member, text }) => ({
    member,
    text: Array.from({ length: 20 }, (_, round) => later(text, round)).join(''),
  }));
  const incident = tellAll(plainLogs({ ...recording, logs }));
  // Between two rounds all three members are killed.
  expect(incident.events).toHaveLength(20 * recording.events.length + 19 * 3);
  const parts = partBegins(incident).map((_, part) => partOf(incident, part));
  expect(parts).toHaveLength(3);
  expect(parts.flatMap(({ events }) => events)).toEqual(incident.events);
  expect(playableScenario(playedPart(incident, 2), englishIncident.notes)).toMatchObject({
    type: 'ok',
  });
});

it('a member that is replaced under its name is played', () => {
  const recording = read('rolling-restart.json.gz');
  const logs = recording.logs.map(({ member, text }) => ({
    member,
    text: text.replaceAll('etcd-4', 'etcd-2'),
  }));
  const incident = tellAll(plainLogs({ ...recording, logs }));
  expect(incident.initial).toHaveLength(3);
  const scenario = playableScenario(incident, englishIncident.notes);
  expect(
    scenario.type === 'ok' ? scenario.text : englishIncident.noScenario(scenario.reason),
  ).toContain('play start etcd-2');
});
