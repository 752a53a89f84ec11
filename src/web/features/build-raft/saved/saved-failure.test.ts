import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import { assert, describe, expect, it } from 'vitest';
import { formatFailureFile } from '#protocol/build-raft/failure-file.ts';
import type { CheckOutcome } from '#protocol/build-raft/job.ts';
import type { Failure } from '#protocol/build-raft/verdict.ts';
import { decodeCodeLink, encodeCodeLink } from '#web/features/build-raft/saved/code-link.ts';
import { readFailure } from '#web/features/build-raft/saved/saved-failure.ts';
import { createSession, type Session } from '#web/features/build-raft/saved/session.ts';
import { createWorkStore } from '#web/features/build-raft/saved/work-store.ts';

const KEY = 'etcd-playground.build-raft-failure.1';
const VERSION_1 = readFileSync('testdata/build-raft/saved/failure-1.json', 'utf8');
const read = readFailure(VERSION_1);
assert(read.type === 'ok');
const { failure } = read;
const lastFailure = { test: failure.test, seed: failure.seed };

/** Returns a function that loads the page in a browser whose storage holds `quota` characters. */
function createBrowser(quota: number, items = new Map<string, string>()): () => Session {
  const storage = {
    getItem: (name: string) => items.get(name) ?? null,
    removeItem: (name: string) => void items.delete(name),
    setItem: (name: string, value: string) => {
      if ([...new Map(items).set(name, value).values()].join('').length > quota)
        throw new DOMException('full', 'QuotaExceededError');
      items.set(name, value);
    },
  };
  return () =>
    createSession(
      createWorkStore(() => storage),
      () => 'skeleton',
    );
}

async function check(session: Session, found: Failure | undefined): Promise<void> {
  const answer = Promise.resolve<CheckOutcome>({
    type: 'checked',
    changedVariables: [],
    result: { tests: [], failure: found },
  });
  session.runTests({ startCheck: () => ({ answer, end: () => undefined }) });
  await answer;
}

const sideOf = (session: Session) => session.store.getState().side;
const pack = (text: string): string => deflateSync(text).toString('base64url');

describe('a stored failure', () => {
  it('opens with the code that failed, until the tests pass', async () => {
    const load = createBrowser(Infinity);
    await check(load(), failure);
    load().work.change({ code: 'edited' });
    expect(sideOf(load())).toEqual({ type: 'replay', code: 'skeleton', failure });
    await check(load(), undefined);
    expect(sideOf(load()).type).toBe('brief');
  });

  it('makes room for the code, and never takes it back', async () => {
    const load = createBrowser(VERSION_1.length + 200, new Map([[KEY, VERSION_1]]));
    const session = load();
    expect(sideOf(session).type).toBe('replay');
    const code = 'a'.repeat(VERSION_1.length);
    session.work.change({ code });
    await check(session, failure);
    expect(session.work.store.getState().isUnsaved).toBe(false);
    expect(load().work.store.getState()).toMatchObject({ code, lastFailure });
    expect(sideOf(load()).type).toBe('brief');
  });

  it('is ignored if it is damaged or has an unknown fact', () => {
    const violation = { ...failure.violation, facts: [{ kind: 'unknown', values: {} }] };
    for (const text of [
      VERSION_1.slice(0, -9),
      formatFailureFile({ failure: { ...failure, violation } }),
    ])
      expect(sideOf(createBrowser(Infinity, new Map([[KEY, text]]))()).type).toBe('brief');
  });
});

describe('a link with a failure', () => {
  it('opens in its first format', async () => {
    const link = `#code=${pack('mine')}&step=disk&test=a&seed=7&failure=${pack(VERSION_1)}`;
    expect(await decodeCodeLink(link)).toMatchObject({
      step: 'disk',
      lastFailure: { test: 'a', seed: 7 },
      saved: { failure, source: 'mine' },
    });
  });

  it('carries a short replay, and loses only that if it is cut', async () => {
    const link = (await encodeCodeLink('mine', 7, { failure })) ?? '';
    expect(await decodeCodeLink(link)).toMatchObject({ saved: { failure } });
    expect(await decodeCodeLink(link.slice(0, -9))).toEqual({
      type: 'ok',
      code: 'mine',
      step: 7,
      lastFailure,
    });
  });

  it('only names the run if the replay is long', async () => {
    const noise = createHash('shake256', { outputLength: 8000 }).digest('hex');
    const link = (await encodeCodeLink('mine', 1, { failure, changedVariables: [noise] })) ?? '';
    expect(link.length).toBeLessThan(100);
    expect(await decodeCodeLink(link)).toMatchObject({ lastFailure, saved: undefined });
  });
});
