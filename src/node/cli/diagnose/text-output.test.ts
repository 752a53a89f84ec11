import { describe, expect, it } from 'vitest';

import { RULES } from '#analysis/diagnose/rules/table.ts';
import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { adviceInput } from '#analysis/diagnose/testing/recordings.ts';
import type { Diagnosis, Finding } from '#analysis/findings/diagnosis.ts';
import { PROCEDURE_IDS, type ProcedureId } from '#analysis/findings/procedures/procedure.ts';
import { ENGLISH_LABELS } from '#analysis/findings/report/labels.ts';
import { isManaged, MANAGED, SELF_MANAGED } from '#analysis/findings/setup.ts';
import {
  BARE_SETUP,
  bareDiagnosis,
  bareFinding,
} from '#analysis/findings/testing/bare-diagnosis.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import { messages as chineseAdvice } from '#i18n/zh-CN/advice.ts';
import { messages as chineseLabels } from '#i18n/zh-CN/diagnosis-report.ts';
import { jsonOutput } from '#node/cli/diagnose/json-output.ts';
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
const options = (text: string) => text.match(/(?<=Alternative \(--procedure )[\w-]+/g) ?? [];

const damaged = (member: string) => bareFinding('db-damaged', { rule: 'db-pages', member });
const OUTAGE = bareFinding('no-quorum', { rule: 'quorum-lost' });

describe.each([...SELF_MANAGED, ...MANAGED])('on %s', (platform) => {
  const setup = { ...BARE_SETUP, platform };

  it.each([
    ['English', englishAdvice, ENGLISH_LABELS],
    ['Chinese', chineseAdvice, chineseLabels],
  ])('wraps %s prose, but no command or finding line', (_, advice, labels) => {
    const rules = RULES.filter(({ cause }) => /-damaged$|^data-|^quota-full$/.test(cause));
    for (const { id, cause } of nonEmpty(rules, 'rules')) {
      const finding = bareFinding(cause, { rule: id, member: 'm1', setup, evidence: [QUOTE] });
      const diagnosis = { ...bareDiagnosis(3), files: FILES, findings: [finding] };
      const [whole = '', wrapped = ''] = [Infinity, 80].map((columns) =>
        textOutput(diagnosis, advice, labels, undefined, columns),
      );
      const { check, fix, procedures } = describeFinding(finding, advice);
      const verbatim = new Set(
        [...check, ...fix, ...procedures.flatMap(({ steps }) => steps)].flatMap(
          ({ command = '', link = '' }) => `${command}\n${link}`.split('\n'),
        ),
      );
      const isVerbatim = (line: string) => line.startsWith('finding ') || verbatim.has(line.trim());
      const lines = wrapped.split('\n');
      expect(lines.filter(isVerbatim)).toEqual(whole.split('\n').filter(isVerbatim));
      expect(
        lines.filter(
          (line) => !isVerbatim(line) && line.replaceAll(/\p{sc=Han}/gu, '__').length > 80,
        ),
      ).toEqual([]);
      expect(wrapped.replaceAll(/\s/g, '')).toBe(whole.replaceAll(/\s/g, ''));
    }
  });

  it('prints any procedure on request, with or without a finding', () => {
    for (const id of PROCEDURE_IDS)
      for (const findings of [[], [{ ...OUTAGE, setup }]]) {
        const text = textOutput(
          { ...bareDiagnosis(3), setup, findings },
          englishAdvice,
          ENGLISH_LABELS,
          id,
        );
        const { [id]: own, 'use-controller': general } = englishAdvice.procedures.headings;
        expect(headings(text)).toBeOneOf([
          [own.title],
          ...(isManaged(platform) ? [[general.title]] : []),
        ]);
      }
  });
});

it('prints the least destructive procedure, then the alternatives, and the cause last', () => {
  const text = print([damaged('m1')]);
  expect(options(text)).toEqual(['replay-wal', 'rebuild-from-member', 'restore-backup']);
  expect(headings(text)).toEqual(['Replace the member']);
  expect(text.indexOf('Procedure: ')).toBeLessThan(text.indexOf('Alternative ('));
  expect(text).toMatch(/^ +Warning: .*\n +etcdctl .*member remove/m);
  const lines = text.split('\n');
  expect(lines.at(-1)).toBe(lines[0]?.replace('finding db-damaged m1', 'Cause:'));
});

it('mentions each procedure once, however many findings offer it', () => {
  const text = print([damaged('m1'), damaged('m2'), { ...OUTAGE, role: 'consequence' }]);
  expect([headings(text).length, options(text).length]).toEqual([1, 3]);
});

it('prints the steps for each of two broken members', () => {
  const text = print(diagnoseText(adviceInput('two-broken')).findings);
  expect(text.match(/(?<=member add )\S+/g)?.toSorted()).toEqual(['cp4', 'cp5']);
});

it('prints an optional comparison only on request, with a line for each outcome', () => {
  const { findings } = diagnoseText(adviceInput('routine'));
  const text = print(findings);
  expect(text.match(/^ +\d+\. /gm)).toHaveLength(14);
  expect(text).toMatch(/Comparison .*\n.* again with --procedure replace-member\./);
  expect(print(findings, 'replace-member')).toMatch(
    /- identical .*\n +- missing keys: .*\n +- diverged: /,
  );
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
  expect(text).toMatch(
    /^finding db-damaged m1 Resolved: [^]*does not show whether any writes were lost/,
  );
  expect(text).not.toMatch(/Check|Fix|rocedure/);
});

it('keeps the advice that prevents a resolved problem, also in JSON', () => {
  const findings = [bareFinding('quota-full', { rule: 'quota-exceeded', isOver: true })];
  expect(print(findings)).toMatch(/Prevention\n.*--quota-backend-bytes.*\n.*--auto-compaction/);
  expect(JSON.parse(jsonOutput({ ...bareDiagnosis(3), findings }, englishAdvice))).toMatchObject({
    findings: [
      {
        resolved: true,
        fix: [{}, { text: expect.stringContaining('--auto-compaction') }],
        procedures: [],
      },
    ],
  });
});
