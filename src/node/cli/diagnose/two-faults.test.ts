/** Combines two faults in one input, and compares the advice with that for each fault alone. */

import { describe, expect, it } from 'vitest';

import { RULES } from '#analysis/diagnose/rules/table.ts';
import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import {
  adviceInput,
  filesAt,
  mapFiles,
  recordedRepair,
} from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { capnslog } from '#analysis/diagnose/testing/timed-lines.ts';
import { STEPS_BY_RULE } from '#analysis/findings/advice/by-rule.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { COMPARISONS } from '#analysis/findings/procedures/comparison-steps.ts';
import { planProcedures } from '#analysis/findings/procedures/plan.ts';
import {
  PROCEDURE_IDS,
  type OfferedId,
  type ProcedureId,
} from '#analysis/findings/procedures/procedure.ts';
import { STEPS } from '#analysis/findings/procedures/steps.ts';
import { ENGLISH_LABELS } from '#analysis/findings/report/labels.ts';
import { assertDefined, elementAt } from '#base/assert.ts';
import { sampleEvery } from '#base/testing/sampling.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import {
  FAULTS,
  findingOf,
  GAPS,
  line,
  repairsOf,
  START,
} from '#node/cli/diagnose/testing/two-faults.ts';
import { textOutput } from '#node/cli/diagnose/text-output.ts';

const IDS = Object.keys(FAULTS);

/** Faults that take several members' logs. Most of their rules override or yield to others. */
const RECORDINGS: Readonly<Record<string, Files>> = {
  'majority-started-empty': adviceInput('empty-majority-same-id'),
  'majority-started-stale': adviceInput('majority-rolled-back'),
  'forced-new-cluster': adviceInput('forced-restarted'),
  'peer-url-not-listed': adviceInput('peer-addresses-changed'),
  'member-unstarted': recordedRepair('remove-unstarted-3.5').before,
  'data-dir-copied': adviceInput('copied-data-dir'),
  'hash-mismatch': adviceInput('corrupt-leader'),
  'clusters-running-apart': filesAt('incidents/bootstrapped-separately'),
  'cluster-id-rejected': filesAt('incidents/different-cluster-token'),
  'quorum-lost': filesAt('incidents/two-of-three-lost'),
};

/** Words that only the replay for an old database has. */
const TRIAL = 'Try the repair.';
const STAMP = /(?<="ts":")[^"]+/g;
const start = (time: number, size: number): string =>
  line(time, 'starting an etcd server', { name: 'm1', 'member-initialized': true }) +
  line(time, `7c1e switched to configuration voters=(${[0x7c1e, 2, 3].slice(0, size).join(' ')})`);

const failedStart = (id: string, time: number, size: number): string =>
  start(time, size) + line(time + 1, FAULTS[id]);

const print = (diagnosis: Diagnosis, requested?: ProcedureId): string =>
  textOutput(diagnosis, englishAdvice, ENGLISH_LABELS, requested);

/** Returns the steps that back up or compare data. */
const safeguardsOf = (id: OfferedId, finding: Finding) =>
  planProcedures([id], finding)
    .flatMap(({ steps }) => steps.map((step) => step.id))
    .filter(
      (step) => STEPS[step].effect === 'saves' || new Set<string>(COMPARISONS.cluster).has(step),
    );

/** Returns whether the least destructive repair for a fault alone is no longer offered. */
function isHidden(alone: Finding, { findings }: Diagnosis): boolean {
  const [needed] = repairsOf(alone);
  const offered = findings.flatMap(repairsOf);
  // A member that has been removed is replaced by adding it again, which must be just as careful.
  const rejoin = findings.find((one) => repairsOf(one).includes('add-member'));
  if (needed === 'replace-member' && !offered.includes(needed) && rejoin !== undefined) {
    const kept = safeguardsOf('add-member', rejoin);
    return safeguardsOf(needed, alone).some((id) => !kept.includes(id));
  }
  return needed !== undefined && !offered.includes(needed);
}

it('has a fault for each rule with a repair that yields to another, and for that cause', () => {
  const covered = RULES.filter(({ id }) => id in FAULTS).flatMap(({ id, cause }) => [id, cause]);
  const needed = RULES.flatMap(({ id, cause, messages, rivals }) => {
    // `cluster-faults.test.ts` combines these.
    if (cause === 'network' || messages.length === 0) return [];
    const causes = rivals?.causes ?? [];
    return causes.length > 0 && STEPS_BY_RULE.get(id)?.procedures !== undefined
      ? [id, ...causes]
      : [];
  });
  expect(needed.filter((one) => !covered.includes(one))).toEqual([]);
});

const ruleOf = (id: string) =>
  assertDefined(
    RULES.find((rule) => rule.id === id),
    id,
  );

/** Returns the faults whose findings can replace a rule's, or be merged with it. */
function rivalsOf(id: string): string[] {
  const { cause, rivals } = ruleOf(id);
  const causes: readonly string[] = [cause, ...(rivals?.causes ?? [])];
  // These are a fallback for any damage, and the rule with its own variant of a repair.
  const hasAll = ['snapshot-not-applied', 'db-behind-snapshot'].includes(id);
  return IDS.filter((other) => other !== id && (hasAll || causes.includes(ruleOf(other).cause)));
}

describe.each([1, 3])('with %i members', (size) => {
  const ids = IDS.filter((id) => size > 1 || id.startsWith('db-'));

  it.each(sampleEvery(4, ids))('keeps the repair for %s beside another fault', (id) => {
    const own = failedStart(id, START, size);
    const alone = findingOf(id, own);
    expect(alone.setup.isOnlyMember).toBe(size === 1);
    const hiding = rivalsOf(id).flatMap((other) =>
      GAPS.flatMap((gap) => {
        const before = failedStart(other, START - gap, size);
        const recovery =
          start(START - 200, size) + line(START - 100, 'ready to serve client requests');
        return Object.entries({
          before: before + own,
          resolved: before + recovery + own,
          after: own + failedStart(other, START + gap, size),
        }).flatMap(([order, log]) => {
          const both = diagnoseText(log);
          // The replay for an old database is of no use once that file has become unreadable.
          const isSuperseded = order === 'after' && ['db-header', 'db-pages'].includes(other);
          const lacksReplay =
            id === 'db-behind-snapshot' &&
            size === 1 &&
            !isSuperseded &&
            !print(both).includes(TRIAL);
          return isHidden(alone, both) || lacksReplay ? `${other} ${order} ${gap}` : [];
        });
      }),
    );
    expect(hiding).toEqual([]);
  });
});

it.each(sampleEvery(10, Object.entries(RECORDINGS)))(
  'keeps both repairs when a fault follows %s',
  (id, files) => {
    const recorded = findingOf(id, files);
    const stamps = Object.values(files).join('').match(STAMP) ?? [];
    const end = Math.max(...stamps.map((stamp) => Date.parse(stamp)));
    const [name, text] = elementAt(Object.entries(files), 0);
    const lastStart =
      text
        .match(/^.*starting local member.*\n/gm)
        ?.at(-1)
        ?.replace('"starting', '"restarting') ?? '';
    const faults = IDS.map((other) => findingOf(other, failedStart(other, START, 3)));
    // Across members, rules yield to causes, so one fault with a repair stands for each cause.
    const byCause = new Map(
      faults
        .toSorted((a, b) => repairsOf(a).length - repairsOf(b).length)
        .map((one) => [one.cause, one]),
    );
    const hidden = [...byCause.values()].flatMap((added) =>
      GAPS.flatMap((gap) => {
        // A removal is only a fault if the member is started again.
        const restart =
          added.cause === 'member-removed'
            ? lastStart.replace(STAMP, new Date(end + gap - 200).toISOString())
            : '';
        const both = diagnoseText({
          ...files,
          [name]: text + restart + line(end + gap, FAULTS[added.rule]),
        });
        // The member that differs from such a majority has the good data, and must not be replaced.
        const isUnsafe = id.startsWith('majority-') && added.cause === 'data-inconsistent';
        return [recorded, added]
          .filter((one) => isHidden(one, both) !== (isUnsafe && one === added))
          .map(({ rule }) => `${rule} with ${added.rule} ${gap}`);
      }),
    );
    expect(hidden).toEqual([]);
  },
);

const REPORTED = adviceInput('disk-full-then-old-database.log');

it('frees the space and then repairs the database', () => {
  const stepsIn = (text: string) =>
    text.slice(text.indexOf('Procedure: '), text.lastIndexOf('Alternative (--procedure restore'));
  const text = print(diagnoseText(REPORTED));
  const alone = print(
    diagnoseText(mapFiles(REPORTED, (log) => log.replace(/.*no space left.*/, ''))),
  );
  expect(text).toMatch(/Enlarge the volume[^]*^finding db-damaged[^]*Procedure: /m);
  expect(stepsIn(text)).toContain(TRIAL);
  expect(stepsIn(text)).toBe(stepsIn(alone));
});

it('sends another finding’s rebuild to the replay first', () => {
  const log =
    failedStart('disk-io-error', START, 1) + failedStart('db-behind-snapshot', START + 500, 1);
  expect(print(diagnoseText(log), 'rebuild-from-member')).toContain(
    'stop here and try --procedure replay-wal',
  );
});

it('reports no damage if a full disk is the reason for the error', () => {
  const message = 'failed to recover v3 backend from snapshot';
  const log = `${line(START, message, { error: 'failed to rename database snapshot file (no space left on device)' })}panic: ${message}\n`;
  expect(diagnoseText(log).findings.map(({ rule }) => rule)).toEqual(['disk-full']);
});

const TORN = Object.values(adviceInput('disk-full-torn-wal.log')).join('');

it.each([
  ['disk-full', TORN],
  [
    'data-dir-denied',
    TORN.replace('failed to copy', 'failed to create backup file').replace(
      /write (\S+) no space left on device/,
      'open $1 permission denied',
    ),
  ],
  [
    'disk-full',
    [
      capnslog(0, 'etcdserver: raft save state and entries error: no space left on device'),
      capnslog(60, 'wal: could not repair /srv/kv/member/wal/0-0.wal, failed to copy file'),
      capnslog(60, 'etcdserver: WAL error (unexpected EOF) cannot be repaired'),
    ].join('\n'),
  ],
])('reports only %s if etcd cannot back up a torn WAL (%#)', (id, log) => {
  expect(diagnoseText(log).findings.map(({ rule }) => rule)).toEqual([id]);
});

it.each(['db-pages', 'db-crash', 'db-contents'])('does not replay a damaged WAL for %s', (id) => {
  const damaged = failedStart('wal-checksum', START, 1);
  const titleOf = (log: string) =>
    assertDefined(/Procedure: .*/.exec(print(diagnoseText(log)))?.[0], 'a procedure');
  expect(titleOf(damaged + failedStart(id, START + 500, 1))).toBe(titleOf(damaged));
});

it.each(['db-behind-snapshot', 'wal-checksum', 'start-member-count'])(
  'warns only about procedures that the advice for %s does not lead to',
  (id) => {
    const diagnosis = diagnoseText(line(START, FAULTS[id]));
    const mentions = (text: string) =>
      PROCEDURE_IDS.filter((one) => text.includes(`--procedure ${one}`));
    const reached = new Set(mentions(print(diagnosis)));
    for (const one of reached)
      for (const next of mentions(print(diagnosis, one))) reached.add(next);
    expect(
      PROCEDURE_IDS.filter(
        (one) => reached.has(one) && print(diagnosis, one).includes(ENGLISH_LABELS.notOffered),
      ),
    ).toEqual([]);
    expect(print(diagnosis, 'update-peer-url')).toContain(ENGLISH_LABELS.notOffered);
  },
);
