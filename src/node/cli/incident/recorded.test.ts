/**
 * Checks that analyzing the logs of real incidents recovers the injected faults, in every supported
 * log format.
 */
import { gzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';

import { eventLine } from '#analysis/incident/event-line.ts';
import type { Incident } from '#analysis/incident/incident.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { LOG_FORMAT_VARIANTS } from '#node/cli/incident/testing/log-format-variants.ts';
import {
  pastedLog,
  plainLogs,
  recordings,
  type Recording,
} from '#node/cli/incident/testing/recorded.ts';
import { analyzeAll } from '#analysis/incident/testing/analyze-all.ts';
import type { LogFile } from '#analysis/logs/log-file.ts';
import { utf8 } from '#base/bytes.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';

const baselineCache = new Map<Recording, Incident>();

/** Analyzes the unmodified logs, as the baseline for every other format. */
function baselineIncident(recording: Recording): Incident {
  const incident = baselineCache.get(recording) ?? analyzeAll(plainLogs(recording));
  baselineCache.set(recording, incident);
  return incident;
}

const leadersOf = ({ events }: Incident): readonly string[] =>
  events.flatMap(({ what, term, member }) => (what === 'leader' ? [`${term} ${member}`] : []));

/**
 * Returns all events except leader changes, which are only seen once the leader serves clients.
 * Formatted for comparison with the recording.
 */
const inferredEvents = ({ events }: Incident): readonly string[] =>
  events.flatMap(({ what, member, alarm, state }) =>
    what === 'leader' ? [] : [[what, member, alarm, state].filter(Boolean).join(' ')],
  );

const recordedEvents = ({ events }: Recording): readonly string[] =>
  events.flatMap(({ what, member, alarm, state }) =>
    what === 'leader' || what === 'disk-ok'
      ? []
      : [[what === 'restart' ? 'start' : what, member, alarm, state].filter(Boolean).join(' ')],
  );

/**
 * Time tolerances in ms. A partitioned member can take up to ten seconds to reconnect after the
 * network heals.
 */
const TOLERANCE_MILLIS = 1500;
const HEAL_TOLERANCE_MILLIS = 12_000;

const linesOf = (incident: Incident): readonly string[] => incident.events.map(eventLine);

/** Merges all members' logs by time. A line without a time follows the previous line. */
function byTime({ logs }: Recording): string {
  const all = logs.flatMap(({ text }) => {
    let time = '';
    return text
      .trimEnd()
      .split('\n')
      .map((line) => ({ time: (time = /"ts":"([^"]+)/.exec(line)?.[1] ?? time), line }));
  });
  return all
    .toSorted((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0))
    .map(({ line }) => line)
    .join('\n');
}

const each = (
  { logs }: Recording,
  change: (text: string, member: string) => string,
): readonly LogFile[] =>
  logs.map(({ member, text }) => ({ name: `${member}.log`, bytes: utf8(change(text, member)) }));

const prefixed = (text: string, prefix: (line: string) => string): string =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => `${prefix(line)}${line}\n`)
    .join('');

const CHANGED: readonly (readonly [string, (recording: Recording) => readonly LogFile[]])[] = [
  [
    'with line ends of Windows',
    (recording) => each(recording, (text) => text.replaceAll('\n', '\r\n')),
  ],
  [
    'compressed',
    (recording) =>
      plainLogs(recording).map(({ name, bytes }) => ({
        name: `${name}.gz`,
        bytes: gzipSync(bytes),
      })),
  ],
  [
    'with colours and names in front',
    (recording) =>
      each(recording, (text, member) => prefixed(text, () => `\u001b[36m${member}  | \u001b[0m`)),
  ],
  [
    'one after another in one file',
    ({ logs }) => [{ name: 'all.log', bytes: utf8(logs.map(({ text }) => text).join('')) }],
  ],
  [
    'of docker compose in one file',
    ({ logs }) => [
      {
        name: 'all.log',
        bytes: utf8(
          logs
            .map(({ member, text }) => prefixed(text, () => `\u001b[33m${member}-1  | \u001b[0m`))
            .join(''),
        ),
      },
    ],
  ],
  [
    'with half a line at either end',
    (recording) => each(recording, (text) => text.slice(60) + text.slice(0, 60)),
  ],
];

const JSON_RECORDINGS = nonEmpty(
  recordings.filter(({ logs }) => logs.every(({ text }) => text.startsWith('{'))),
  'incidents with JSON logs',
);

describe('real incident logs', () => {
  it.each(sampleEvery(3, recordings).map((recording) => [recording.name, recording] as const))(
    'yield the recorded events: %s',
    (_name, recording) => {
      const incident = baselineIncident(recording);
      expect(leadersOf(incident)).toEqual(
        recording.events.flatMap(({ what, term, member }) =>
          what === 'leader' ? [`${term} ${member}`] : [],
        ),
      );
      expect(inferredEvents(incident).toSorted()).toEqual(recordedEvents(recording).toSorted());
      for (const { t, what, member, term } of recording.events.filter(
        (event) => event.what !== 'disk-ok',
      )) {
        const limit = what === 'heal' ? HEAL_TOLERANCE_MILLIS : TOLERANCE_MILLIS;
        const isReported = incident.events.some(
          (event) =>
            event.what === (what === 'restart' ? 'start' : what) &&
            event.member === member &&
            event.term === term &&
            Math.abs(event.at - Date.parse(t)) < limit,
        );
        expect(isReported, `${t} ${what} ${member}: ${linesOf(incident).join('; ')}`).toBe(true);
      }
    },
  );

  it.each(sampleEvery(8, [...CHANGED, ...LOG_FORMAT_VARIANTS]))(
    'yield the same events %s',
    (_name, form) => {
      for (const recording of recordings)
        expect(linesOf(analyzeAll(form(recording))), recording.name).toEqual(
          linesOf(baselineIncident(recording)),
        );
    },
  );

  it.each([
    'crlf.log',
    'docker-compose-logs.log',
    'journalctl-etcd-1.log journalctl-etcd-2.log journalctl-etcd-3.log',
    'journalctl-short-iso.log',
    'kubectl-logs-prefix-timestamps.log',
    'kubectl-logs.log kubectl-logs-previous.log',
    'mixed-by-time.log',
    'mixed-one-after-another.log',
    // Truncated lines lose a leader or its name, so another member's log supplies it.
    'cut-every-line.log journalctl-etcd-1.log',
    'cut-first-and-last-line.log journalctl-etcd-1.log',
    'journalctl-pager-cut.log journalctl-etcd-1.log',
  ])('yield the leaders and the kill from pasted text: %s', (names) => {
    const incident = analyzeAll(names.split(' ').map(pastedLog));
    expect(leadersOf(incident)).toEqual(['2 etcd-2', '3 etcd-1']);
    expect(inferredEvents(incident).filter((done) => !done.startsWith('start'))).toEqual([
      'kill etcd-2',
    ]);
  });

  it('yield the same events when timestamped lines are merged into one file', () => {
    for (const recording of JSON_RECORDINGS) {
      const mixed = analyzeAll([{ name: 'all.log', bytes: utf8(byTime(recording)) }]);
      const plain = baselineIncident(recording);
      expect(leadersOf(mixed), recording.name).toEqual(leadersOf(plain));
      expect(inferredEvents(mixed).toSorted(), recording.name).toEqual(
        inferredEvents(plain).toSorted(),
      );
    }
  });

  it('identify the earlier leader when the start of the logs is missing', () => {
    expect.hasAssertions();
    for (const recording of recordings.filter(
      ({ events }) => events.filter(({ what }) => what === 'leader').length > 1,
    )) {
      const second = recording.events.filter(({ what }) => what === 'leader')[1];
      const from = Date.parse(second?.t ?? '') - 1500;
      const late = each(recording, (text) => {
        const lines = text.split('\n');
        const first = lines.findIndex(
          (line) => Date.parse(/"ts":"([^"]+)/.exec(line)?.[1] ?? '') > from,
        );
        return first < 0 ? '' : lines.slice(first).join('\n');
      }).filter(({ bytes }) => bytes.length > 0);
      if (
        late.length < 2 ||
        recording.events.filter(({ what }) => what === 'kill').length === recording.members.length
      )
        continue;
      // Without its startup lines, a member may be identified only by its ID.
      const named = leadersOf(analyzeAll(late)).map((leader) =>
        recording.members.reduce((text, { id, name }) => text.replace(id, name), leader),
      );
      expect(named, recording.name).toEqual(leadersOf(baselineIncident(recording)));
    }
  });

  it('are corrected for clock skew', () => {
    for (const recording of JSON_RECORDINGS) {
      const wrong = recording.logs[1]?.member;
      const shifted = each(recording, (text, member) =>
        member !== wrong
          ? text
          : text.replace(
              /"ts":"([^"]+)"/g,
              (_all, time: string) =>
                `"ts":"${new Date(Date.parse(time) + 3_600_000).toISOString()}"`,
            ),
      );
      const incident = analyzeAll(shifted);
      expect(leadersOf(incident), recording.name).toEqual(leadersOf(baselineIncident(recording)));
      expect(inferredEvents(incident).toSorted(), recording.name).toEqual(
        inferredEvents(baselineIncident(recording)).toSorted(),
      );
      const clock = incident.clocks.find(({ member }) => member === wrong);
      expect(Math.abs((clock?.shift ?? 0) + 3_600_000), recording.name).toBeLessThanOrEqual(
        (clock?.doubt ?? 0) + 2,
      );
    }
  });
});
