import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LogCells } from '#analysis/checker/raft/log-cells.ts';
import { PropertyTracker } from '#analysis/checker/report/property-tracker.ts';
import { utf8 } from '#base/bytes.ts';
import { anyCharacters, startsOf } from '#base/testing/any-text.ts';
import { PutRequest } from '#etcd/api/gen/rpc.ts';
import { describeRequest } from '#etcd/server/member/entry-label.ts';

const labelOf = (key: string, value: string): string =>
  describeRequest({ put: PutRequest.create({ key: utf8(key), value: utf8(value) }) }, () => '')
    .label;

/** The label of a long key and value in older checkpoints. */
const storedLabel = (key: string, value: string): string =>
  `${[...key].slice(0, 9).join('')}…${[...key].slice(-14).join('')}=${value.slice(0, 23)}…`;

function isViolation(stored: string, label: string): boolean {
  const tracker = new PropertyTracker();
  const cells = new LogCells(tracker);
  cells.look(0, 'etcd-1', 'c', [{ index: 5, term: 2, kind: 'normal', label: stored }]);
  cells.look(1, 'etcd-2', 'c', [{ index: 5, term: 2, kind: 'normal', label }]);
  return tracker.take().length > 0;
}

it('accepts a stored label that was cut inside a character', async () => {
  await fc.assert(
    fc.property(anyCharacters, anyCharacters, (keyCharacters, valueCharacters) => {
      const [key, value] = [keyCharacters.join(''), valueCharacters.join('')];
      const label = labelOf(key, value);
      const [head, tail = '', start] = label.split(/[…=]/);
      expect(startsOf(keyCharacters)).toContain(head);
      expect(startsOf(keyCharacters)).toContain(key.slice(0, key.length - tail.length));
      expect(startsOf(valueCharacters)).toContain(start);
      expect(isViolation(storedLabel(key, value), label)).toBe(false);
    }),
  );
});

it.each([
  ['k=ab', 'k=a'],
  ['k=😀😀\ud83d…', 'k=😀😁…'],
  ['ak=😀…', 'k=😀…'],
  ['a…b=c…', 'a…b=d…'],
  ['a…b=cd', 'a…b=c'],
])('reports different entries: %j and %j', (stored, label) => {
  expect(isViolation(stored, label)).toBe(true);
});
