import { describe, expect, it } from 'vitest';

import { diagnoseText, resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import {
  adviceInput,
  mapFiles,
  subsetsOf,
  type Files,
} from '#analysis/diagnose/testing/recordings.ts';
import {
  describeFinding,
  requestedProcedure,
  type DescribedProcedure,
} from '#analysis/findings/describe.ts';
import { assertDefined, elementAt } from '#base/assert.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';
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

const timeOf = (line: string): string => /"ts":"([^"]+)"/.exec(line)?.[1] ?? '';

const keepLines = (text: string, keep: (line: string) => boolean): string =>
  text.split('\n').filter(keep).join('\n');

const edit = (member: string, change: (text: string) => string): Files =>
  mapFiles(ROUTINE, (text, name) => (name.endsWith(`/${member}.log`) ? change(text) : text));

const cut = (member: string, keep: (clock: string) => boolean): Files =>
  edit(member, (text) => keepLines(text, (line) => keep(timeOf(line).slice(11))));

const startOfCp2 = (msg: string): Files =>
  edit('cp2', (text) => {
    const first = keepLines(text, (line) => line.includes('"starting local member"'));
    const again = first.replace('12:04:', '12:07:').replace('starting local member', msg);
    return `${text}${again}\n`;
  });

describe('a member whose peers never stopped', () => {
  it('is replaced with a backup, and without a question or a comparison', () => {
    expect(idsIn(ROUTINE)).toEqual([
      'confirmFailed',
      'findInLog',
      'stopByHand',
      'confirmStopped',
      'saveSnapshot',
      'copyData',
      'removeMember',
      'addLearner',
      'configure',
      'moveDataAside',
      'startByHand',
      'promote',
      'checkTolerance',
    ]);
  });

  it('gets only the hints that apply to it', () => {
    const hintsIn = ({ steps }: DescribedProcedure) =>
      toPlainText(steps.flatMap((step) => step.expect ?? [])).match(/<healthy-endpoint>|twice/g);
    expect(hintsIn(replacementIn(ROUTINE))).toBeNull();
    expect(hintsIn(requestedProcedure('replace-member', damageIn(ROUTINE), englishAdvice))).toEqual(
      ['<healthy-endpoint>', 'twice'],
    );
  });

  it('proves nothing for a requested procedure, which may be for another member', () => {
    const { steps } = requestedProcedure('add-member', damageIn(ROUTINE), englishAdvice);
    expect(steps[0]?.id).toBe('askHistory');
  });

  it.for<[string, Files]>([
    ['a peer’s log is missing', edit('cp2', () => '')],
    ['a peer’s log starts late', cut('cp2', (clock) => clock > '12:04:30')],
    ['a peer’s log ends before the failure', cut('cp2', (clock) => clock < '12:05:00')],
    ['its own log starts late', cut('cp3', (clock) => clock > '12:04:30')],
    [
      'its first start had data',
      edit('cp3', (text) => text.replace('"starting local', '"restarting local')),
    ],
    [
      'it never reached a peer',
      edit('cp3', (text) => keepLines(text, (line) => !line.includes('peer became active'))),
    ],
    ['a peer restarted', startOfCp2('restarting local member')],
  ])('gets the question first if %s', ([, files]) => {
    const { steps, mainSteps, aside } = replacementIn(files);
    expect(steps[0]?.id).toBe('askHistory');
    expect(aside?.steps.at(-1)).toMatchObject({ id: 'acceptCluster' });
    expect(mainSteps.map(({ command = '' }) => command).join()).not.toContain('etcd-compare');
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

  it('never lead to the routine if some are missing or start after the event', () => {
    const starts = Object.values(logs)
      .flatMap((text) => text.split('\n'))
      .filter((line) => /(?:start|restart)(?:ing local)? member/.test(line))
      .map(timeOf);
    const late = nonEmpty(starts, 'starts').map((start) =>
      mapFiles(logs, (text) => keepLines(text, (line) => timeOf(line) > start)),
    );
    expect([...late, ...subsetsOf(logs)].flatMap(historiesIn)).not.toContain('kept');
  });
});
