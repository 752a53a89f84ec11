/** Analyzes logs that begin long after the cluster's start, as with `journalctl --since`. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { markdownReport } from '#analysis/findings/markdown-report.ts';
import type { ElectionCause, Incident, LeaderChange } from '#analysis/incident/incident.ts';
import { analyzeAll } from '#analysis/incident/testing/analyze-all.ts';
import { utf8 } from '#base/bytes.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishIncident } from '#i18n/en/incident.ts';
import { explain } from '#node/cli/incident/explain.ts';
import { reproducibleScenario } from '#node/cli/incident/scenario.ts';
import {
  faultTimes,
  lateStartsOf,
  LOG_SETS,
  namerOf,
  readLogSet,
  sinceOf,
} from '#node/cli/incident/testing/late-starts.ts';

const NO_ENTRIES = '-- No entries --\n';

const analyze = (files: Files) =>
  analyzeAll(Object.entries(files).map(([name, text]) => ({ name, bytes: utf8(text) })));

const cutAt = (files: Files, time: number) => mapFiles(files, (text) => sinceOf(text)(time));

describe('an excerpt from before the fault', () => {
  function excerptOf(name: string): Files {
    const path = `testdata/incidents/late/${name}`;
    const [time = ''] = /\S+(?= the excerpt)/.exec(readFileSync(`${path}.truth`, 'utf8')) ?? [];
    return cutAt(readLogSet(path), Date.parse(time));
  }

  const leader = 'prod-db-2';

  it.each([
    ['leader-killed', 'killed', 2],
    ['quorum-lost', 'no-majority', 2],
    ['leader-partitioned', 'cut', 3],
    ['leader-frozen', 'frozen', 2],
  ])('of %s starts with the leader, and has the cause %s', (name, type, term) => {
    const incident = analyze(excerptOf(name));
    const [first, second] = incident.events;
    expect(first).toMatchObject({ what: 'leader', member: leader, term, from: -Infinity });
    expect(first?.at).toBeLessThan(second?.at ?? -Infinity);
    expect(incident.successions[0]?.cause).toEqual({ type, leader });
    expect(incident.lanes.map(({ spans }) => [spans[0]?.role, spans[0]?.from])).toEqual(
      ['follower', 'leader', 'follower'].map((role) => [role, incident.from]),
    );
    expect(reproducibleScenario(incident, englishIncident.notes).type).toBe('ok');
  });

  it('lists the leader before its freeze in the copied report', () => {
    const diagnosis = diagnoseText(excerptOf('leader-frozen'));
    expect(markdownReport(diagnosis, englishAdvice, { mask: false })).toMatch(
      /leader prod-db-2 term 2\n.* freeze prod-db-2\n.* leader prod-db-3 term 3\n/,
    );
  });

  it('shows a freeze although the leader logged nothing before it', () => {
    const quiet = mapFiles(excerptOf('leader-frozen'), (text) => text.replace(/.*mvcc\/.*\n/g, ''));
    expect(analyze(quiet).successions[0]?.cause).toEqual({ type: 'frozen', leader });
  });

  it('does not call a power cut the start of the cluster', () => {
    const files = readLogSet('testdata/diagnose/hung/all-killed');
    const since = (analyze(files).successions[0]?.at ?? NaN) + 1000;
    const explained = (logs: Files) => explain(analyze(logs), englishIncident).join('\n');
    const restarts = cutAt(files, since);
    expect(explained(restarts)).toContain('The logs do not show which member led before');

    const routine = `{"level":"info","ts":"${new Date(since).toISOString()}","caller":"mvcc/index.go:214","msg":"compact tree index","revision":28}\n`;
    const text = explained(mapFiles(restarts, (log) => routine + log));
    expect(text).toContain('The leader’s process ended without logging a shutdown');
    expect(text).toContain('all members were down');
  });
});

/** For a cause, the others of which it is a less specific description. */
const INCLUDES: Partial<Record<ElectionCause['type'], readonly ElectionCause['type'][]>> = {
  first: ['anew'],
  killed: ['crashed'],
  'handed-over': ['stopped'],
  'went-silent': ['cut', 'frozen', 'slow-disk'],
  'no-majority': ['silent-followers'],
  'silent-followers': ['no-majority'],
};

const leaderOf = (cause: ElectionCause) => ('leader' in cause ? cause.leader : undefined);

const isSame = (a: ElectionCause, b: ElectionCause) =>
  a.type === b.type && leaderOf(a) === leaderOf(b);

function isImplied(cause: ElectionCause, truth: ElectionCause): boolean {
  const leader = leaderOf(cause);
  if (leader !== undefined && leader !== leaderOf(truth)) return false;
  if (cause.type === 'silent' || cause.type === truth.type) return true;
  // The whole logs only confirm that this leader's heartbeats did not arrive.
  if (truth.type === 'silent') return cause.type === 'went-silent';
  return INCLUDES[cause.type]?.includes(truth.type) === true;
}

const counterpartOf = ({ term, leader, at }: LeaderChange, { successions }: Incident) =>
  successions
    .filter((one) => one.term === term && one.leader === leader)
    .toSorted((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at))[0];

function isTrue(change: LeaderChange, excerpt: Incident, whole: Incident): boolean {
  const [{ cause }, truth] = [change, counterpartOf(change, whole)];
  if (truth === undefined) return false;
  const previous = whole.successions[whole.successions.indexOf(truth) - 1];
  if (isImplied(cause, truth.cause)) return true;
  if (previous === undefined) return false;
  // An excerpt that lacks the election in which the terms restarted says so at the next one.
  if (cause.type === 'anew')
    return previous.cause.type === 'anew' && counterpartOf(previous, excerpt) === undefined;
  // Without the flag of a forced start, the previous leader's exit is all that it can show.
  const exit = { killed: 'kill', stopped: 'stop' }[cause.type as string];
  return (
    truth.cause.type === 'forced' &&
    leaderOf(cause) === previous.leader &&
    whole.events.some(
      ({ what, member, at }) =>
        what === exit && member === previous.leader && at > previous.at && at < truth.at,
    )
  );
}

it('no recording gets a false cause from a late start, and most keep theirs', () => {
  const wrong: string[] = [];
  const kept: boolean[] = [];
  for (const path of sampleEvery(12, LOG_SETS)) {
    const files = readLogSet(path);
    const [whole, name] = [analyze(files), namerOf(diagnoseText(files))];
    for (const { label, files: cut, since } of lateStartsOf(files, whole)) {
      if (Object.values(cut).every((text) => text === NO_ENTRIES)) continue;
      const excerpt = JSON.parse(name(JSON.stringify(analyze(cut)))) as Incident;
      for (const change of excerpt.successions) {
        // Of separate clusters with the same term, the whole logs list only one leader.
        const own = () =>
          analyze(mapFiles(files, (t, file) => (file.startsWith(change.leader) ? t : '')));
        if (!isTrue(change, excerpt, counterpartOf(change, whole) ? whole : own()))
          wrong.push(`${path}, ${label}: term ${change.term} ${JSON.stringify(change.cause)}`);
      }
      const next = whole.successions.find(({ at }) => at > since);
      if (next === undefined || faultTimes(whole).some((at) => at <= since)) continue;
      const found = counterpartOf(next, excerpt);
      kept.push(found !== undefined && isSame(found.cause, next.cause));
    }
  }
  expect(wrong).toEqual([]);
  expect(kept.filter(Boolean).length / kept.length).toBeGreaterThanOrEqual(4 / 5);
});
