/** Tests `etcd-playground incident` and runs its scenarios in the simulator. */
import { describe, expect, it } from 'vitest';

import { explain } from '#node/cli/incident/explain.ts';
import { reproducibleScenario, findScenarioFailure } from '#node/cli/incident/scenario.ts';
import { plainLogs, recordings } from '#node/cli/incident/testing/recorded.ts';
import { analyzeAll } from '#analysis/incident/testing/analyze-all.ts';
import { utf8 } from '#base/bytes.ts';
import { messages as chineseIncident } from '#i18n/zh-CN/incident.ts';
import { englishIncident } from '#i18n/en/incident.ts';

const line = (second: number, message: string, fields: object = {}): string =>
  `${JSON.stringify({ level: 'info', ts: `2024-05-06T07:08:${String(second).padStart(2, '0')}.000Z`, caller: 'etcdserver/raft.go:1', msg: message, ...fields })}\n`;

const LOG =
  line(1, 'a1 switched to configuration voters=(161 178 195)') +
  line(1, 'published local member to cluster through raft', {
    'local-member-id': 'a1',
    'local-member-attributes': '{Name:db-1 ClientURLs:[]}',
  }) +
  line(2, 'raft.node: a1 elected leader b2 at term 7') +
  line(20, 'peer became inactive (message send to peer failed)', {
    'peer-id': 'b2',
    error: 'unexpected EOF',
  }) +
  line(21, 'a1 is starting a new election at term 7') +
  line(21, 'a1 became leader at term 8');

const incident = analyzeAll([{ name: 'db-1.log', bytes: utf8(LOG) }]);

describe('an incident', () => {
  it('is reproduced in the simulator with renamed members and terms starting at 2', () => {
    const scenario = reproducibleScenario(incident, englishIncident.notes);
    const text =
      scenario.type === 'ok' ? scenario.text : englishIncident.noScenario(scenario.reason);
    expect(text).toContain('# etcd-1 is ');
    expect(text).toContain('add 5 to get the terms in the logs');
    expect(text).toMatch(/play kill etcd-\d\n/);
    expect(findScenarioFailure(text)).toBe(undefined);
    // The scenario's expectations are enforced, so a different leader fails.
    expect(findScenarioFailure(text.replace(/leader = etcd-\d/, 'leader = etcd-9'))).not.toBe(
      undefined,
    );
  });

  it('is explained in both languages', () => {
    expect(explain(incident, englishIncident).join('\n')).toMatch(
      /db-1 is leader in term 8\.\n {2}Likely: b2’s process ended without logging a shutdown/,
    );
    expect(explain(incident, chineseIncident).join('\n')).toMatch(
      /db-1 在任期 8 担任领导者。\n {2}可能的原因：b2 的进程突然结束/,
    );
  });
});

describe('a recorded incident', () => {
  it.each(recordings.map((recording) => [recording.name, recording] as const))(
    'produces the same leaders in the simulator: %s',
    (_name, recording) => {
      const scenario = reproducibleScenario(
        analyzeAll(plainLogs(recording)),
        englishIncident.notes,
      );
      const text =
        scenario.type === 'ok' ? scenario.text : englishIncident.noScenario(scenario.reason);
      const leaders = [...text.matchAll(/"leader = (\S+) and term = (\d+) on/g)].map(
        ([, member, term]) => `${term} ${member}`,
      );
      expect(leaders, text).toEqual(
        recording.events.flatMap(({ what, term, member }) =>
          what === 'leader' ? [`${term} ${member}`] : [],
        ),
      );
    },
  );
});
