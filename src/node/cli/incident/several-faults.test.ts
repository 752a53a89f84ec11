/**
 * Uses etcd 3.4.23 and 3.5.16 clusters that went through a series of faults. Each `testdata` file
 * has the logs, the injected faults and the leaders that the members reported. The clusters ran on
 * one busy machine, with partitions created by a relay that held back traffic.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';

import { sampleEvery, FULL_RUN_ONLY } from '#base/testing/sampling.ts';
import {
  plainLogs,
  type Recording,
  type GroundTruthEvent,
} from '#node/cli/incident/testing/recorded.ts';
import { reproducibleScenario } from '#node/cli/incident/scenario.ts';
import { partStartTimes, partOf, reproduciblePart } from '#analysis/incident/parts.ts';
import { analyzeAll } from '#analysis/incident/testing/analyze-all.ts';
import { englishIncident } from '#i18n/en/incident.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { listFolder } from '#node/files/list-folder.ts';

const FOLDER = new URL('../../../../testdata/incidents/faults/', import.meta.url);

// The fixture has this shape.
const read = (file: string): Recording =>
  JSON.parse(gunzipSync(readFileSync(new URL(file, FOLDER))).toString()) as Recording;

const textOf = ({ what, member, term }: Omit<GroundTruthEvent, 't'>): string =>
  `${what === 'restart' ? 'start' : what} ${member} ${term ?? ''}`.trim();

/** Events that appear in no log, such as a frozen follower. */
const UNSEEN: Readonly<Record<string, readonly string[]>> = {
  'majority-lost': ['freeze etcd-1', 'thaw etcd-1'],
};

describe.each(sampleEvery(4, nonEmpty(listFolder(FOLDER), 'recordings').map(read)))(
  'the logs of $name',
  (recording) => {
    const incident = analyzeAll(plainLogs(recording));
    const done = recording.events
      .map(textOf)
      .filter((text) => UNSEEN[recording.name]?.includes(text) !== true);

    it('yield exactly the recorded events', () => {
      expect(incident.events.map(textOf).toSorted()).toEqual(done.toSorted());
      expect(incident.successions.filter(({ cause }) => cause.type === 'silent')).toEqual([]);
    });

    it('produce the same leaders in the simulator', () => {
      const scenario = reproducibleScenario(incident, englishIncident.notes);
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

it("does not infer a partition from a leadership transfer in a single member's log", () => {
  expect.hasAssertions();
  for (const log of plainLogs(read('rolling-restart.json.gz')))
    expect(
      analyzeAll([log]).events.filter(
        ({ what, member }) => what === 'cut' && /^etcd-[123]$/.test(member),
      ),
      log.name,
    ).toEqual([]);
});

it('reports an hour of faults in full and splits it into replayable parts', FULL_RUN_ONLY, () => {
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
  const incident = analyzeAll(plainLogs({ ...recording, logs }));
  // All three members are killed between rounds.
  expect(incident.events).toHaveLength(20 * recording.events.length + 19 * 3);
  const parts = partStartTimes(incident).map((_, part) => partOf(incident, part));
  expect(parts).toHaveLength(3);
  expect(parts.flatMap(({ events }) => events)).toEqual(incident.events);
  expect(reproducibleScenario(reproduciblePart(incident, 2), englishIncident.notes)).toMatchObject({
    type: 'ok',
  });
});

it('replays a member replaced under the same name', () => {
  const recording = read('rolling-restart.json.gz');
  const logs = recording.logs.map(({ member, text }) => ({
    member,
    text: text.replaceAll('etcd-4', 'etcd-2'),
  }));
  const incident = analyzeAll(plainLogs({ ...recording, logs }));
  expect(incident.initial).toHaveLength(3);
  const scenario = reproducibleScenario(incident, englishIncident.notes);
  expect(
    scenario.type === 'ok' ? scenario.text : englishIncident.noScenario(scenario.reason),
  ).toContain('play start etcd-2');
});
