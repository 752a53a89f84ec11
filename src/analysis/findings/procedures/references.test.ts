/** Follows every reference from one procedure to another, as an operator in trouble would. */

import { describe, expect, it } from 'vitest';

import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { requestedProcedure, type DescribedStep } from '#analysis/findings/describe.ts';
import { PROCEDURE_IDS, type ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import { STEPS, type StepId } from '#analysis/findings/procedures/steps.ts';
import { MANAGED, SELF_MANAGED } from '#analysis/findings/setup.ts';
import { BARE_SETUP } from '#analysis/findings/testing/bare-diagnosis.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { messages as chineseAdvice } from '#i18n/zh-CN/advice.ts';

/** Facts about an incident, and the operator's choices, which stay the same along a path. */
type Situation = Readonly<
  Partial<
    Record<
      | 'hasQuorum'
      | 'hashesDiffer'
      | 'hasDatabase'
      | 'isBackupBest'
      | 'keepsRunningData'
      | 'isLearner',
      boolean
    >
  >
>;

interface Exit {
  readonly to: ProcedureId | 'no safe repair';
  /** The words of the step that state the condition. */
  readonly says: string;
  readonly when: Situation;
}

const exit = (to: Exit['to'], says: string, when: Situation = {}): Exit => ({ to, says, when });

/** An exit with these words is taken at most once. */
const ONCE = 'unless you already have';

const REBUILD = 'rebuild-from-member';
const NO_QUORUM = { hasQuorum: false };
const NO_DATABASE = { hasDatabase: false };
const NO_BACKUP = [
  exit(REBUILD, 'If a member has an undamaged database', {
    hasDatabase: true,
    isBackupBest: false,
  }),
  exit('no safe repair', 'Otherwise, there is no safe repair', NO_DATABASE),
];

const EXITS: Partial<Record<StepId, readonly Exit[]>> = {
  confirmFailed: [exit(REBUILD, 'If no such majority can be started', NO_QUORUM)],
  confirmOnTalos: [exit(REBUILD, 'If no such majority can be started', NO_QUORUM)],
  confirmOnOpenShift: [exit(REBUILD, 'Without a quorum', NO_QUORUM)],
  chooseCluster: [exit(REBUILD, 'If yours has no quorum', NO_QUORUM)],
  confirmWorkloads: [
    exit(REBUILD, 'unless you have chosen to keep their data', { keepsRunningData: false }),
  ],
  confirmKeys: [exit('no safe repair', 'no safe repair')],
  findOddHash: [exit(REBUILD, 'even with the same compact_revision', { hashesDiffer: true })],
  checkSameData: [
    exit(REBUILD, 'the same compact_revision have different hashes', { hashesDiffer: true }),
  ],
  repeatCompaction: [exit(REBUILD, 'it lacks writes', { hashesDiffer: true })],
  confirmNotListed: [
    exit('readd-learner', 'It is a learner', { isLearner: true }),
    exit('remove-unstarted-member', 'voter with a mistyped URL', { isLearner: false }),
    exit('replace-member', 'It is a started voter', { isLearner: false }),
  ],
  confirmVoter: [exit('readd-learner', 'If IS LEARNER is true', { isLearner: true })],
  proveVoter: [exit('replace-member', 'stop the member')],
  confirmWholeWal: [
    exit('replace-member', 'if other members have a quorum', { hasQuorum: true }),
    exit(REBUILD, 'or else', NO_QUORUM),
  ],
  confirmOnlyMember: [
    exit('replace-member', 'if other members have a quorum', { hasQuorum: true }),
    exit(REBUILD, 'or else', NO_QUORUM),
  ],
  preferReplay: [exit('replay-wal', ONCE)],
  tryOlderSnapshots: [exit(REBUILD, 'the WAL cannot supply the writes', NO_QUORUM)],
  confirmRecovered: [exit(REBUILD, 'The old key is not listed', NO_QUORUM)],
  confirmDatabase: [
    exit('replay-wal', ONCE),
    exit('restore-backup', 'None of your keys lists snap/db', NO_DATABASE),
  ],
  chooseDatabase: [
    exit('restore-backup', 'If that is the backup', { isBackupBest: true }),
    exit('restore-backup', 'no file prints a table even for an earlier key', NO_DATABASE),
  ],
  chooseNode: [exit('restore-backup', 'If no node has an undamaged database', NO_DATABASE)],
  chooseSnapshot: NO_BACKUP,
  chooseBackup: NO_BACKUP,
  findLastInSaved: [exit('replay-wal', ONCE)],
  findLastInSnapshot: [exit('replay-wal', ONCE)],
  acceptCluster: [exit(REBUILD, 'you accept the cost', { keepsRunningData: false })],
  acceptChosen: [
    exit('replace-member', 'This does not apply if different hashes sent you here', {
      hasQuorum: true,
      keepsRunningData: true,
      hashesDiffer: false,
    }),
    exit(REBUILD, 'another database has them', { hasDatabase: true, isBackupBest: false }),
  ],
};

const wordsOf = ({ text, outcomes, expect: expected = [] }: DescribedStep): string =>
  [text, ...outcomes, expected].map(toPlainText).join(' ');

const contradicts = (a: Situation, b: Situation): boolean => {
  const facts = new Map(Object.entries(a));
  return Object.entries(b).some(([name, value]) => facts.get(name) === !value);
};

const CASES = [...SELF_MANAGED, ...MANAGED].flatMap((platform) =>
  ['db-header', 'db-behind-snapshot'].map((rule) => ({ platform, rule })),
);

describe.for(CASES)('the procedures for $rule on $platform', ({ platform, rule }) => {
  const context = { rule, setup: { ...BARE_SETUP, platform }, targets: {}, values: {} };
  const stepsOf = (id: ProcedureId, catalog: AdviceCatalog = englishAdvice) =>
    requestedProcedure(id, context, catalog).steps;
  const procedures = new Map(PROCEDURE_IDS.map((id) => [id, stepsOf(id)]));

  it('have exactly the known references, in both languages', () => {
    for (const catalog of [englishAdvice, chineseAdvice])
      for (const step of PROCEDURE_IDS.flatMap((id) => stepsOf(id, catalog))) {
        const named = wordsOf(step).match(/(?<=--procedure )[a-z-]+/g) ?? [];
        const known = (EXITS[step.id] ?? []).flatMap(({ to }) =>
          to === 'no safe repair' ? [] : to,
        );
        expect(new Set(named), step.id).toEqual(new Set(known));
      }
  });

  it('state the condition of each reference, and the files to keep without a safe repair', () => {
    for (const step of [...procedures.values()].flat())
      for (const { to, says } of EXITS[step.id] ?? []) {
        expect(wordsOf(step), step.id).toContain(says);
        if (to === 'no safe repair')
          expect(wordsOf(step), step.id).toContain('Keep every member’s data directory and WAL');
      }
  });

  it('end in a repair or without a safe one, and never go in a circle', () => {
    const circles: string[] = [];
    function walk(
      id: ProcedureId,
      situation: Situation,
      path: readonly string[],
      hasTried: boolean,
    ) {
      const place = hasTried ? `${id} (after replay-wal)` : id;
      if (path.includes(place)) return void circles.push([...path, place].join(' → '));
      const steps = procedures.get(id) ?? [];
      // An operator who takes no exit repairs the cluster.
      const effects = steps.map((step) => STEPS[step.id].effect);
      expect(effects.join(' '), id).toMatch(/(?:changes|destroys) .*proves$/);
      for (const step of steps)
        for (const { to, says, when } of EXITS[step.id] ?? []) {
          // A reference to the same procedure only selects a different file.
          if (to === 'no safe repair' || to === id || contradicts(situation, when)) continue;
          if (says === ONCE && hasTried) continue;
          const next = [...path, place, step.id];
          walk(to, { ...situation, ...when }, next, hasTried || to === 'replay-wal');
        }
      return undefined;
    }
    for (const id of PROCEDURE_IDS) walk(id, {}, [], id === 'replay-wal');
    expect(circles).toEqual([]);
  });
});
