import { describe, expect, it } from 'vitest';

import { RULES } from '#analysis/diagnose/rules/table.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import type { ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import { ENGLISH_LABELS } from '#analysis/findings/report/labels.ts';
import { MANAGED, SELF_MANAGED } from '#analysis/findings/setup.ts';
import {
  BARE_SETUP,
  bareDiagnosis,
  bareFinding,
} from '#analysis/findings/testing/bare-diagnosis.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { textOutput } from '#node/cli/diagnose/text-output.ts';

const FILES: Diagnosis['files'] = ['m1.log', 'm2.log', 'm3.log'].map((name) => ({
  name,
  kinds: ['log'],
  formats: [],
  version: undefined,
  lines: 100,
  notUnderstood: 0,
  otherPrograms: 0,
}));
const QUOTE = { file: 0, line: 1, time: undefined, text: 'panic', count: 1 };

const print = (findings: readonly Finding[], requested?: ProcedureId) =>
  textOutput(
    { ...bareDiagnosis(3), files: FILES, findings },
    englishAdvice,
    ENGLISH_LABELS,
    requested,
  );
const headings = (text: string) => text.match(/(?<=^ {2}Procedure: ).*/gm) ?? [];
const options = (text: string) => text.match(/(?<=--procedure )[\w-]+/g) ?? [];

const damaged = (member: string) => bareFinding('db-damaged', { rule: 'db-pages', member });
const OUTAGE = bareFinding('no-quorum', { rule: 'quorum-lost' });

describe.each([...SELF_MANAGED, ...MANAGED])('on %s', (platform) => {
  it('takes at most 50 lines for one damaged member of three', () => {
    const rules = RULES.filter(({ cause }) => /-damaged$|^data-lost$|^disk-failing$/.test(cause));
    for (const { id, cause } of nonEmpty(rules, 'rules')) {
      const setup = { ...BARE_SETUP, platform };
      const text = print([
        bareFinding(cause, { rule: id, member: 'm1', setup, evidence: [QUOTE, QUOTE] }),
      ]);
      expect.soft(text.split('\n').length, id).toBeLessThanOrEqual(50);
    }
  });
});

it('lists the alternatives, and ends on the least destructive procedure', () => {
  const text = print([damaged('m1')]);
  expect(options(text)).toEqual(['replay-wal', 'rebuild-from-member', 'restore-backup']);
  expect(headings(text)).toEqual(['Replace the member']);
  expect(text.slice(text.indexOf('Procedure: '))).not.toMatch(/restore/i);
});

it('mentions each procedure once, however many findings offer it', () => {
  const text = print([damaged('m1'), damaged('m2'), { ...OUTAGE, role: 'consequence' }]);
  expect([headings(text).length, options(text).length]).toEqual([1, 3]);
});

it('prints no restore for members that may only be stopped, unless it is requested', () => {
  expect(headings(print([OUTAGE]))).toEqual([]);
  expect(options(print([OUTAGE]))).toEqual(['rebuild-from-member', 'restore-backup']);
  expect(headings(print([OUTAGE], 'restore-backup'))).toEqual([
    'Restore the cluster from a backup',
  ]);
});

it('says that a problem is over instead of repairing it', () => {
  const text = print([{ ...damaged('m1'), isOver: true }]);
  expect(text).toMatch(/^finding db-damaged m1 Resolved: [^]*This problem is over/);
  expect(text).not.toMatch(/Check|Fix|rocedure/);
});
