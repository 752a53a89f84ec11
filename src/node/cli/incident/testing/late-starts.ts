/** Cuts the beginning off recorded logs, and compares the results with those of the whole logs. */

import { globSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { gunzipSync } from 'node:zlib';

import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import type { Diagnosis } from '#analysis/findings/diagnosis.ts';
import type { Incident, IncidentEvent } from '#analysis/incident/incident.ts';
import { RecordReader } from '#analysis/logs/reader/read-records.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { listFolder } from '#node/files/list-folder.ts';
import type { Recording } from '#node/cli/incident/testing/recorded.ts';

const SECOND = 1000;

/** Each folder with the logs of several members, and each packed recording. */
export const LOG_SETS: readonly string[] = nonEmpty(
  [
    ...new Set(globSync('testdata/{real-logs,{diagnose,incidents}/*}/*/*.log{,.gz}').map(dirname)),
    ...globSync('testdata/incidents/*/*.json.gz'),
  ]
    .filter((path) => !path.includes('pasted'))
    .sort(),
  'recordings',
);

const readText = (path: string): string =>
  (path.endsWith('.gz') ? gunzipSync(readFileSync(path)) : readFileSync(path)).toString();

export function readLogSet(path: string): Files {
  if (path.endsWith('.json.gz')) {
    // The recorder writes this format.
    const { logs } = JSON.parse(readText(path)) as Recording;
    return Object.fromEntries(logs.map(({ member, text }) => [`${member}.log`, text]));
  }
  const names = listFolder(path).filter((name) => name.includes('.log'));
  return Object.fromEntries(
    names.map((name) => [basename(name, '.gz'), readText(`${path}/${name}`)]),
  );
}

/** Returns a function that drops a log's lines before a time, like `journalctl --since`. */
export function sinceOf(text: string): (time: number) => string {
  const lines = text.split(/(?<=\n)/);
  const dated: { readonly line: number; readonly time: number }[] = [];
  const reader = new RecordReader(0, 2025, ({ line, time }) => {
    if (time !== undefined) dated.push({ line, time });
  });
  reader.add(text);
  reader.end();
  return (since) => {
    const first = dated.find(({ time }) => time >= since);
    return first === undefined ? '-- No entries --\n' : lines.slice(first.line - 1).join('');
  };
}

export interface LateStart {
  readonly label: string;
  readonly files: Files;
  /** The time from which all logs are complete. */
  readonly since: number;
}

const QUIET: ReadonlySet<IncidentEvent['what']> = new Set(['leader', 'heal', 'thaw']);

/** Returns the times at which something went wrong after the first election. */
export function faultTimes({ events }: Incident): readonly number[] {
  const elected = events.find(({ what }) => what === 'leader')?.at ?? Infinity;
  return events
    .filter(({ what, at }) => !QUIET.has(what) && at > elected + (what === 'start' ? Infinity : 0))
    .map(({ from, at }) => (Number.isFinite(from) ? from : at))
    .toSorted((a, b) => a - b);
}

/** Cuts after the first election, around the first and last faults, and midway. */
export function lateStartsOf(files: Files, whole: Incident): readonly LateStart[] {
  const elected = whole.events.find(({ what }) => what === 'leader')?.at ?? whole.from;
  const faults = faultTimes(whole);
  const around = [...faults.slice(0, 1), ...faults.slice(1).slice(-1)].flatMap((at) =>
    [-1, 2, 6].map((seconds) => at + seconds * SECOND),
  );
  const early = elected + SECOND;
  const times = [early, ...around, (elected + whole.to) / 2].filter(
    (at) => at >= early && at < whole.to,
  );
  const logs = Object.entries(files).map(([name, text]) => ({ name, since: sinceOf(text) }));
  return times.flatMap((since, turn) => {
    const cut = (label: string, timeOf: (index: number) => number): LateStart => ({
      label: `${((since - elected) / SECOND).toFixed(1)} s, ${label}`,
      since,
      files: Object.fromEntries(logs.map((log, index) => [log.name, log.since(timeOf(index))])),
    });
    const odd = turn % logs.length;
    const name = logs[odd]?.name;
    return [
      cut('all', () => since),
      cut(`only ${name}`, (index) => (index === odd ? since : -Infinity)),
      cut(`${name} earlier`, (index) => (index === odd ? (since + elected) / 2 : since)),
    ];
  });
}

/** Returns a function that replaces the IDs by which an excerpt may know the members. */
export function namerOf({ members }: Diagnosis): (text: string) => string {
  const names = members.flatMap(({ name, id, aliases = [] }) =>
    [id, ...aliases].flatMap((alias) => (alias === undefined ? [] : [[alias, name] as const])),
  );
  const byId = new Map(names);
  return (text) => text.replaceAll(/\b[\da-f]{12,16}\b/g, (id) => byId.get(id) ?? id);
}
