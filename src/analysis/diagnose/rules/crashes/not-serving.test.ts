/** Checks members that fail without a fatal error, on variants of recordings. */

import { describe, expect, it } from 'vitest';

import { diagnoseText, rulesOf } from '#analysis/diagnose/testing/diagnose-text.ts';
import { adviceInput, mapFiles } from '#analysis/diagnose/testing/recordings.ts';
import { subsetsOf, type Files } from '#analysis/diagnose/testing/subsets.ts';
import { zap } from '#analysis/diagnose/testing/timed-lines.ts';

const without = (logs: Files, pattern: RegExp): Files =>
  mapFiles(logs, (text) =>
    text
      .split('\n')
      .filter((line) => !pattern.test(line))
      .join('\n'),
  );
const statesOf = (logs: Files): string[] =>
  diagnoseText(logs).findings.map(
    ({ rule, member, isOver }) => `${rule} ${isOver === true ? 'over' : member}`,
  );

const restarted = adviceInput('forced-restarted');
const firstExit = without(restarted, /T21:37:[45]/);

it.each([
  ['a forced start', firstExit, 'cp2'],
  ['a rollback', adviceInput('majority-rolled-back'), 'cp1'],
  ['a restore', adviceInput('majority-restored'), 'cp1'],
  ['a change of addresses', adviceInput('peer-addresses-changed'), 'cp3'],
])(
  'reports a current problem after %s, even without the lines that explain it',
  (_, logs, failed) => {
    for (const some of subsetsOf(logs).filter((one) => Object.keys(one).join().includes(failed)))
      for (const variant of [some, without(some, /newRaft|forc|ed member|Vote|election|prober/)])
        expect(
          statesOf(variant).filter((one) => !one.endsWith('over')),
          Object.keys(some).join(),
        ).not.toEqual([]);
  },
);

it('reports a start that ends without an error, but not one that is still in progress', () => {
  const start = zap(1, 'restarting local member', { 'local-member-id': 'a1' });
  expect(rulesOf(start, zap(2, 'closing etcd server'))).toEqual(['member-not-serving']);
  expect(rulesOf(start)).toEqual([]);
});

it('reports no partition when no member leads', () => {
  const logs = without(adviceInput('peer-addresses-changed'), /added member/);
  for (const some of subsetsOf(logs))
    expect(statesOf(some).join(), Object.keys(some).join()).not.toContain('partition');
});

const startAt = (minute: number, message: string, fields: object): string =>
  ['starting an etcd server', message, 'ready to serve client requests']
    .map((text, at) => `${zap(0, text, { ts: `2026-12-29T21:${minute}:0${at}.5Z`, ...fields })}\n`)
    .join('');

describe('a leftover --force-new-cluster', () => {
  it('is blamed on the member that has it', () => {
    for (const logs of [firstExit, restarted])
      expect(statesOf(logs)).toEqual(['forced-new-cluster cp1']);
  });

  it('is over only when the others are back and that member has started without it', () => {
    const rejoined = mapFiles(restarted, (text, path) => {
      const name = path.slice(-7, -4);
      const fields = {
        name,
        'initial-cluster-state': 'existing',
        'local-member-id': name.slice(2).repeat(16),
      };
      return name === 'cp1' ? text : text + startAt(40, 'starting local member', fields);
    });
    const unflagged = (logs: Files): Files =>
      mapFiles(logs, (text, path) =>
        path.endsWith('cp1.log')
          ? text + startAt(41, 'restarting local member', { name: 'cp1' })
          : text,
      );
    expect(statesOf(rejoined)).toEqual(['force-flag-left cp1']);
    expect(statesOf(unflagged(restarted))).toEqual(['forced-new-cluster cp1']);
    expect(statesOf(unflagged(rejoined))).toEqual(['forced-new-cluster over']);
  });
});

it('ends a stale majority with a rebuild, but not with a restart', () => {
  const after = (fields: object): Files =>
    mapFiles(
      adviceInput('majority-rolled-back'),
      (text, path) =>
        text + startAt(40, 'restarting local member', { name: path.slice(-7, -4), ...fields }),
    );
  expect(statesOf(after({}))).toEqual(['majority-started-stale undefined']);
  expect(statesOf(after({ 'cluster-id': 'c2' }))).toEqual(['majority-started-stale over']);
});

it('reports the member that makes Talos refuse an upgrade', () => {
  expect(
    rulesOf(
      'etcd member 7be04a1c22d9f310 is not healthy; all members must be healthy to perform an upgrade',
    ),
  ).toEqual(['upgrade-member-unhealthy']);
});

it('reports repeated compactions of future revisions, even with renamed fields', () => {
  const lines = [100, 400, 700].map((at) =>
    zap(at, 'failed to apply request', {
      request: `compaction:<revision:${at} > `,
      error: 'mvcc: required revision is a future revision',
    }),
  );
  const renamed = lines.map((line) => line.replace('"msg"', '"message"').replace('"ts"', '"time"'));
  for (const all of [lines, renamed]) expect(rulesOf(...all)).toEqual(['compaction-ahead']);
  expect(rulesOf(...lines.slice(0, 1))).toEqual([]);
});

it('blames the keys for a JWT verification error', () => {
  const error = 'crypto/rsa: verification error';
  expect(rulesOf(zap(1, 'failed to parse a JWT token', { error }))).toEqual(['auth-jwt-key']);
});
