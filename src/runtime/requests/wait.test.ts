import { expect, it } from 'vitest';
import { restoredWait, savedWait } from '#runtime/requests/wait.ts';

const frozen = { type: 'frozen', member: 'etcd-1' } as const;

it.each([
  ['unreported', { since: 1 }],
  ['blocked', { since: 1, shown: frozen, listed: frozen }],
  ['retrying', { since: 1, shown: null, listed: frozen }],
])('reads and writes a wait that is %s as released checkpoints have it', (type, saved) => {
  const wait = restoredWait(saved);
  expect(wait.state.type).toBe(type);
  expect(savedWait(wait)).toStrictEqual(saved);
});
