/** Tests for the result that the page receives for imported logs. */
import { describe, expect, it } from 'vitest';

import {
  analyzeImportedLogs,
  type IncidentReportResult,
} from '#analysis/incident/imported-logs.ts';
import { lineKey } from '#analysis/incident/log/quote-lines.ts';
import type { LogFile } from '#analysis/incident/log/read-logs.ts';
import { utf8 } from '#base/bytes.ts';

const NOTES = { name: 'notes.txt', bytes: utf8('Dear reader,\n') };
const LEADER = '2024-05-06T07:08:09.000Z\tinfo\tetcdserver/raft.go:1\ta1 became leader at term 5';
const LOG = {
  name: 'a.log',
  bytes: utf8(
    `something else\r\n${LEADER}\r\n2024-05-06T07:08:19.000Z\tinfo\tmvcc/index.go:1\tcompact tree index\r\n`,
  ),
};

function answer(given: readonly LogFile[]): IncidentReportResult {
  const steps = analyzeImportedLogs(given, 2024);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
}

describe('imported logs', () => {
  it('yield events with their supporting lines', () => {
    const told = answer([LOG]);
    const ref = told.type === 'told' ? told.incident.events[0]?.lines[0] : undefined;
    expect(ref).toEqual({ file: 0, line: 2 });
    expect(told).toMatchObject({
      type: 'told',
      passedOver: [],
      quotes: { [ref === undefined ? '' : lineKey(ref)]: LEADER },
    });
  });

  it('are analyzed while skipping files that are not logs', () => {
    expect(answer([NOTES, LOG])).toMatchObject({
      type: 'told',
      passedOver: ['notes.txt'],
      quotes: { '0:2': LEADER },
    });
    expect(answer([NOTES])).toMatchObject({
      type: 'error',
      file: 'notes.txt',
      problem: { type: 'no-log' },
    });
    expect(answer([NOTES, { ...NOTES, name: 'b.txt' }])).toMatchObject({
      type: 'error',
      file: 'b.txt',
    });
  });
});
