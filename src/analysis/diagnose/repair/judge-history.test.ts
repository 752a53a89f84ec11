import { describe, expect, it } from 'vitest';

import { diagnoseText, resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { adviceInput, mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import {
  describeFinding,
  requestedProcedure,
  type DescribedProcedure,
} from '#analysis/findings/describe.ts';
import { assertDefined, elementAt } from '#base/assert.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { englishAdvice } from '#i18n/en/advice.ts';

/** cp3's WAL is damaged at 12:05:03, and the others never stop. */
const ROUTINE = adviceInput('routine');

const damageIn = (files: Files) =>
  assertDefined(
    diagnoseText(files).findings.find(({ cause }) => cause === 'wal-damaged'),
    'a damaged WAL',
  );

const replacementIn = (files: Files) =>
  elementAt(describeFinding(damageIn(files), englishAdvice).procedures, 0);

const idsIn = (files: Files) => replacementIn(files).steps.map(({ id }) => id);

const keepLines = (text: string, keep: (line: string) => boolean): string =>
  text.split('\n').filter(keep).join('\n');

const edit = (member: string, change: (text: string) => string): Files =>
  mapFiles(ROUTINE, (text, name) => (name.endsWith(`/${member}.log`) ? change(text) : text));

const startOfCp2 = (msg: string): Files =>
  edit('cp2', (text) => {
    const first = keepLines(text, (line) => line.includes('"starting local member"'));
    const again = first.replace('12:04:', '12:07:').replace('starting local member', msg);
    return `${text}${again}\n`;
  });

describe('a member whose peers never stopped', () => {
  it('is replaced with a backup and one question', () => {
    expect(replacementIn(ROUTINE).mainSteps).toMatchObject(
      [
        'confirmFailed',
        'findInLog',
        'stopByHand',
        'confirmStopped',
        'saveSnapshot',
        'copyData',
        'askHistory',
        'removeMember',
        'addLearner',
        'configure',
        'moveDataAside',
        'startByHand',
        'promote',
        'checkTolerance',
      ].map((id) => ({ id })),
    );
  });

  it('gets only the hints that apply to it', () => {
    const hintsIn = ({ steps }: DescribedProcedure) =>
      toPlainText(steps.flatMap((step) => step.expect ?? [])).match(/<healthy-endpoint>/g);
    expect(hintsIn(replacementIn(ROUTINE))).toBeNull();
    expect(hintsIn(requestedProcedure('replace-member', damageIn(ROUTINE), englishAdvice))).toEqual(
      ['<healthy-endpoint>'],
    );
  });

  it('is compared without a question if the members’ hashes differ', () => {
    const ids = idsIn({ ...ROUTINE, ...adviceInput('hashkv.txt') });
    expect(ids).toContain('compareKeys');
    expect(ids).not.toContain('askHistory');
  });

  it.for<[string, Files]>([
    ['forced a new cluster', startOfCp2('forcing restart member')],
    ['started empty again', startOfCp2('starting local member')],
  ])('is compared without a question if a peer %s', ([, files]) => {
    expect(idsIn(files)).toContain('compareKeys');
    expect(idsIn(files)).not.toContain('askHistory');
  });
});

describe.for([
  'majority-restored',
  'majority-rolled-back',
  'forced-restarted',
  'empty-majority-same-id',
])('the logs of %s', (name) => {
  const logs = adviceInput(name);
  const historiesIn = (files: Files) => {
    const result = resultOf(files);
    return result.type === 'ok' ? result.diagnosis.findings.map(({ setup }) => setup.history) : [];
  };

  it('lead straight to the comparison', () => {
    expect(new Set(historiesIn(logs))).toEqual(new Set(['changed']));
  });
});

it('asks the question if the logs start with a boot without volumes', () => {
  const finding = elementAt(diagnoseText(adviceInput('empty-boot')).findings, 0);
  const { mainSteps } = elementAt(describeFinding(finding, englishAdvice).procedures, 0);
  expect(toPlainText(mainSteps.flatMap(({ text }) => text))).toContain('started without its data');
});

it('keeps the running majority, after a comparison, if the logs show that boot', () => {
  const finding = elementAt(diagnoseText(adviceInput('empty-boot-whole-logs')).findings, 0);
  const { id, steps, aside } = elementAt(describeFinding(finding, englishAdvice).procedures, 0);
  expect([finding.member, id, aside]).toEqual(['cp1', 'replace-member', undefined]);
  expect(steps.map((step) => step.id)).toContain('compareKeys');
});
