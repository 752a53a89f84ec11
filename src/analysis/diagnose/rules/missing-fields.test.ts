import { describe, expect, it } from 'vitest';
import { diagnoseText, resultOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt, mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import type { Files } from '#analysis/diagnose/testing/subsets.ts';
import { nonEmpty } from '#base/testing/non-empty.ts';

const ENTRY = /^\{"level":"\w+","ts":"([^"]+)".*?"msg":"((?:[^"\\]|\\.)*)".*$/gm;

/** The ways in which a log viewer or a paste drops zap's fields. */
const CUTS: Readonly<Record<string, (text: string) => string>> = {
  'the time and the message': (text) => text.replaceAll(ENTRY, '$1 $2'),
  'JSON without fields': (text) => text.replaceAll(/("msg":"(?:[^"\\]|\\.)*").*$/gm, '$1}'),
};

const zap = (second: number, message: string, fields = ''): string =>
  `{"level":"warn","ts":"${new Date(Date.UTC(2026, 8, 14, 7, 0, second)).toISOString()}",` +
  `"caller":"etcdserver/server.go:1","msg":"${message}"${fields}}\n`;

const PROBE = 'prober detected unhealthy status';
const PEER = ',"remote-peer-id":"8605887cbbb4bae5"';
const READY = 'ready to serve client requests';

function findingsOf(input: string | Files): string[] {
  const result = resultOf(input);
  const findings = result.type === 'ok' ? result.diagnosis.findings : [];
  return findings.map(({ rule, isCertain }) => `${rule}${isCertain ? '' : '?'}`);
}

it('reports drops that name no peer as uncertain', () => {
  expect(diagnoseText(filesAt('excerpts/drops-without-a-peer.log')).findings).toMatchObject([
    { rule: 'peer-fields-missing', cause: 'network', isCertain: false, evidence: [{ count: 4 }] },
  ]);
});

it('reports a failed probe that is cut off before its error', () => {
  const line = zap(0, PROBE, `${PEER},"rtt":"0s"`);
  expect(findingsOf(line.replace('"0s"}', '"0').repeat(2))).toEqual(['peer-fields-missing?']);
  expect(findingsOf(line.repeat(2))).toEqual([]);
});

describe.each(Object.entries(CUTS))('a log that is reduced to %s', (_, cut) => {
  it.each([
    'dropped internal Raft message since sending buffer is full (overloaded network)',
    PROBE,
    'failed to reach the peer URL',
    'failed to get version',
    'rejected Raft message from removed member',
    'rejected stream from remote peer because it was removed',
  ])('has an uncertain finding for "%s"', (message) => {
    const log = [0, 5, 10].map((second) => zap(second, message, PEER)).join('');
    expect(findingsOf(cut(log))).toEqual(['peer-fields-missing?']);
  });

  it.each([
    'discovery failed',
    'bootstrap failed',
    'checkInitialHashKV failed',
    'creating peer listener failed',
    'failed to preallocate space when creating a new WAL',
    'failed to save Raft hard state and entries',
  ])('has an uncertain finding for "%s"', (message) => {
    const log = zap(0, READY) + zap(5, message, ',"error":"no space left on device"');
    expect(findingsOf(cut(log))).toEqual(['error-fields-missing?']);
  });

  it.each(['../real-logs/12-nospace', 'repairs/free-space-3.5', 'advice/corrupt-leader/cp2.log'])(
    'does not guess the type of the alarm in %s',
    (path) => {
      expect(findingsOf(mapFiles(filesAt(path), cut))).toEqual(['alarm-fields-missing?']);
    },
  );

  it('does not guess the type of the alarm that fails a health check', () => {
    const log = zap(0, 'serving /health false due to an alarm', ',"alarm":"alarm:NOSPACE"');
    expect(findingsOf(cut(log))).toEqual(['alarm-fields-missing?']);
  });

  it.each([
    ['message exceeded backend quota; raising alarm', 'quota-exceeded'],
    ['failed compaction hash check', 'hash-mismatch'],
  ])('takes the cause of an alarm from "%s"', (message, rule) => {
    expect(findingsOf(cut(zap(0, message) + zap(0, 'alarm raised')))).toEqual([rule]);
  });

  it('has an uncertain finding if an outage lasts longer than a restart', () => {
    const log = zap(0, 'peer became inactive') + zap(200, PROBE);
    expect(findingsOf(cut(log))).toEqual(['peer-fields-missing?']);
  });

  it('keeps the finding beside an unrelated one', () => {
    const log = zap(0, 'invalid auth token').repeat(9) + zap(5, PROBE) + zap(10, PROBE);
    expect(findingsOf(cut(log))).toContain('peer-fields-missing?');
  });

  it.each([
    ['the peer is back', zap(0, PROBE) + zap(3, 'peer became active') + zap(5, PROBE)],
    ['the member has just started', zap(0, 'starting remote peer') + zap(30, PROBE)],
    ['the peer may be restarting', zap(0, 'peer became inactive') + zap(49, PROBE)],
    ['the probes have stopped failing', zap(0, PROBE) + zap(600, READY)],
  ])('has no finding if %s', (_case, log) => {
    expect(findingsOf(cut(log))).toEqual([]);
  });

  it.each(['01-fresh-start', '10-learner-promoted', '11-leader-removed'])(
    'does not report the routine failures in %s',
    (name) => {
      const logs = Object.entries(filesAt(`../real-logs/${name}`)).filter(([path]) =>
        path.endsWith('.log'),
      );
      for (const some of [nonEmpty(logs, 'logs'), ...logs.map((one) => [one])])
        expect(findingsOf(mapFiles(Object.fromEntries(some), cut)).join()).not.toContain('fields');
    },
  );
});
