/** Tests how updates change the state and which commands clicks send. */
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { quoteWord } from '#base/text/shell-quote.ts';
import { partitionLine, requestLine } from '#web/store/command-lines.ts';
import { readPreferences } from '#web/store/saved/preferences.ts';
import { FEED_MAX } from '#protocol/trim-feed.ts';
import { keepUnchanged } from '#web/store/structural-share.ts';
import { linesOf } from '#web/store/terminal/terminal-history.ts';
import { screenOf } from '#web/store/terminal/terminal-tabs.ts';
import { createVirtualClock } from '#web/store/virtual-clock.ts';
import {
  fact,
  frame,
  member,
  testPlayground,
  update,
  PATIENCE,
} from '#web/store/testing/test-playground.ts';
import { languageFor } from '#i18n/registry/language.ts';

describe('a shared run', () => {
  it('keeps its address until the worker sends another', () => {
    const { actions, store } = testPlayground();
    const address = { id: '1', isShared: true, source: 'run=a' };
    actions.receive({ ...update(), address });
    actions.receive(update());
    expect(store.getState().address).toEqual(address);
    actions.receive({ ...update(), address: { id: '2' } });
    expect(store.getState().address).toEqual({ id: '2' });
  });

  it('starts playing only after the seek to its time completes', async () => {
    const { actions, controller, sent } = testPlayground();
    let arrive = (): void => undefined;
    controller.seek = (at) => {
      sent.push(`seek ${at}`);
      return new Promise((resolve) => (arrive = resolve));
    };
    actions.receive({ ...update(), opened: { at: '1150000', time: 'runs' } });
    expect(sent).toEqual(['seek 1150000']);
    arrive();
    await vi.waitFor(() => expect(sent).toEqual(['seek 1150000', 'play']), PATIENCE);
  });
});

describe('decision point search', () => {
  it('runs in the background and is canceled when the query or cluster goes away', async () => {
    const ends: string[] = [];
    const { actions, store, controller } = testPlayground({
      findDecision: (run, onProgress) => {
        onProgress(0.5);
        return { answer: new Promise(() => undefined), end: () => ends.push(run.outcome.type) };
      },
    });
    actions.receive(update());
    const asked = { type: 'leader', member: 'etcd-1', term: 2 } as const;
    controller.replayed = async () => ({
      outcome: asked,
      spec: new Uint8Array(),
      base: undefined,
      until: 0,
    });
    actions.queryDecisionPoint(asked, 0);
    await vi.waitFor(
      () => expect(store.getState().decided).toEqual({ asked, part: 0.5, answer: undefined }),
      PATIENCE,
    );
    actions.leaveDecided();
    expect([store.getState().decided, ends]).toEqual([undefined, ['leader']]);
    actions.queryDecisionPoint(asked, 0);
    await vi.waitFor(() => expect(store.getState().decided?.part).toBe(0.5), PATIENCE);
    const next = update();
    actions.receive({
      ...next,
      frame: {
        ...next.frame,
        run: { ...next.frame.run, generation: next.frame.run.generation + 1 },
      },
    });
    expect([store.getState().decided, ends]).toEqual([undefined, ['leader', 'leader']]);
    controller.replayed = async () => undefined;
    actions.queryDecisionPoint(asked, 0);
    await vi.waitFor(
      () => expect(store.getState().decided?.answer).toEqual({ type: 'absent' }),
      PATIENCE,
    );
  });
});

describe('clicks', () => {
  it('send and display the equivalent command', () => {
    const { store, actions, sent } = testPlayground();
    actions.receive(update());
    actions.clickMemberAction('kill', 'etcd-1');
    actions.heal();
    actions.newRun({ nodes: 5, seed: 7 });
    expect(sent).toEqual([
      'execute page play kill etcd-1',
      'execute page play heal',
      'execute page play new --nodes 5 --seed 7',
    ]);
    expect(store.getState().lastCommand?.line).toBe('play new --nodes 5 --seed 7');
    expect(
      linesOf(screenOf(store.getState().terminals, 'main')).map((line) => [line.kind, line.text]),
    ).toContainEqual(['click', 'play heal']);
  });

  it('start a Raft paper cluster of any size with --paper', () => {
    const { actions, sent } = testPlayground();
    actions.receive(update());
    actions.newRun({ nodes: 3, seed: 7, preset: 'paper' });
    expect(sent).toEqual(['execute page play new --paper --nodes 3 --seed 7']);
  });

  it('partition the chosen members from the rest', () => {
    const { store, actions, sent } = testPlayground();
    actions.receive(update());
    actions.chooseSides();
    actions.cut();
    expect(sent).toEqual([]);
    actions.pick('etcd-2');
    actions.pick('etcd-1');
    actions.pick('etcd-2');
    actions.cut();
    expect(sent).toEqual(['execute page play partition etcd-1 / etcd-2,etcd-3']);
    expect(store.getState().choosing).toBeUndefined();
  });

  it('show the error of a failed command', () => {
    const { store, actions } = testPlayground();
    actions.receive(update());
    actions.clickMemberAction('restart', 'etcd-1');
    actions.receive(
      update({
        terminal: [{ type: 'output', terminal: 'page', stderr: true, text: 'etcd-1 is up\n' }],
      }),
    );
    expect(store.getState().lastCommand?.error).toBe('etcd-1 is up\n');
  });

  it('are cleared from the last command on undo', () => {
    const { store, actions } = testPlayground();
    actions.receive(update());
    actions.clickMemberAction('kill', 'etcd-1');
    actions.receive(update());
    expect(store.getState().lastCommand?.line).toBe('play kill etcd-1');
    actions.receive(update({ notices: [{ type: 'undone', left: 1, line: 'play kill etcd-1' }] }));
    expect(store.getState().lastCommand).toBeUndefined();
  });

  it.each([
    ['play heal --all', undefined],
    ['play new --nodes 5', 'play new --nodes 5'],
  ])('stay as the last command of a new cluster only if they created it (%s)', (line, kept) => {
    const { store, actions } = testPlayground();
    const first = update();
    actions.receive(first);
    actions.say(line);
    const run = { ...first.frame.run, generation: first.frame.run.generation + 1 };
    actions.receive({ ...first, frame: { ...first.frame, run } });
    expect(store.getState().lastCommand?.line).toBe(kept);
  });

  it('in the request form go to the chosen member, each in its own terminal', () => {
    const { store, actions, sent } = testPlayground();
    actions.receive(update());
    actions.request({ method: 'put', key: 'a', value: 'b c' }, 'etcd-2');
    actions.request({ method: 'watch', key: 'a', prefix: true }, 'etcd-1');
    expect(sent).toEqual([
      "execute request-1 etcdctl --endpoints=127.0.0.1:2479 put a 'b c'",
      'execute request-2 etcdctl watch a --prefix -w json',
    ]);
    actions.stopRequest(store.getState().unsentRequests[1]?.id ?? 0);
    expect(sent.at(-1)).toBe('interrupt request-2');
  });

  it('never use more terminals than the simulation worker allows', () => {
    const { actions, sent } = testPlayground();
    actions.receive(update());
    for (let i = 0; i < 100; i++)
      actions.request({ method: 'get', key: String(i), prefix: false }, 'etcd-1');
    expect(new Set(sent.map((line) => line.split(' ')[1])).size).toBeLessThanOrEqual(20);
  });
});

describe('updates', () => {
  it('keep a kill in a feed that traffic has filled', () => {
    const { store, actions } = testPlayground();
    const kill = fact(0, { type: 'killed', powerLoss: false });
    const traffic = Array.from({ length: FEED_MAX }, (_, i) =>
      fact(i + 1, { type: 'request', client: 'load', label: 'put a 1' }),
    );
    actions.receive(update({ feed: [kill] }));
    actions.receive(update({ feed: traffic }));
    expect(store.getState().feed).toEqual([kill, ...traffic.slice(1)]);
  });

  it('keep the feed bounded and reset it for a new run', () => {
    const { store, actions } = testPlayground();
    const many = Array.from({ length: FEED_MAX + 5 }, (_, seq) => fact(seq, { type: 'healed' }));
    actions.receive(update());
    actions.receive(update({ feed: many }));
    expect(store.getState().feed).toHaveLength(FEED_MAX);
    actions.receive(
      update({
        frame: frame({ run: { ...frame().run, generation: 2 } }),
        feed: [fact(1, { type: 'frozen' })],
      }),
    );
    expect(store.getState().feed.map((each) => each.fact.type)).toEqual(['frozen']);
  });

  it('drop the restore notice when a different run replaces the stored one', () => {
    const { store, actions } = testPlayground();
    actions.receive(update({ notices: [{ type: 'restored', now: 1000 }] }));
    expect(store.getState().notices).toHaveLength(1);
    actions.receive(update({ frame: frame({ run: { ...frame().run, generation: 2 } }) }));
    expect(store.getState().notices).toEqual([]);
  });

  it('reuse unchanged objects to avoid rerendering', () => {
    const { store, actions } = testPlayground();
    actions.receive(update());
    const before = store.getState().frame;
    actions.receive(
      update({
        frame: frame({ now: 2000, members: [{ ...member(1), term: 3 }, member(2), member(3)] }),
      }),
    );
    const after = store.getState().frame;
    expect(after?.members).not.toBe(before?.members);
    expect(after?.members[1]).toBe(before?.members[1]);
    expect(after?.members[0]?.term).toBe(3);
  });

  it('record that the user has completed a put', () => {
    const { store, actions, stored } = testPlayground();
    const put = { client: 'you', label: 'put a b' } as const;
    actions.receive(update({ feed: [fact(1, { type: 'request', ...put })] }));
    // The milestone requires the put's response.
    expect(store.getState().preferences.seen).toEqual([]);
    const answered = fact(2, { type: 'answered', ...put, ok: true, error: '', revision: 2 });
    actions.receive(update({ feed: [answered, fact(3, { type: 'killed', powerLoss: false })] }));
    expect(store.getState().preferences.seen).toEqual(['put']);
    expect(
      readPreferences({
        getItem: (name) => stored.get(name) ?? null,
        setItem: () => undefined,
        removeItem: () => undefined,
      }).seen,
    ).toEqual(['put']);
  });

  it('show the error when a controller call fails', async () => {
    const { store, actions, controller } = testPlayground();
    controller.play = () => Promise.reject(new Error('the engine is gone'));
    actions.play();
    await vi.waitFor(() => {
      expect(store.getState()).toMatchObject({ phase: 'failed', failure: 'the engine is gone' });
    }, PATIENCE);
  });
});

describe('structural sharing', () => {
  it('equals the new value and reuses the old one when they are equal', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), fc.jsonValue(), (before, after) => {
        expect(keepUnchanged(before, after)).toEqual(after);
        expect(keepUnchanged(before, structuredClone(before))).toBe(before);
      }),
    );
    // Rare cases found by the property above: signed zeros, a `__proto__` key and a key with an
    // undefined value.
    expect(keepUnchanged<readonly number[]>([0], [-0])).toEqual([-0]);
    const proto = JSON.parse('{"__proto__":{"a":1}}') as unknown; // plain JSON data
    expect(keepUnchanged<unknown>({}, proto)).toEqual(proto);
    expect(keepUnchanged<object>({ a: undefined }, { b: undefined })).toStrictEqual({
      b: undefined,
    });
  });
});

describe('virtual clock', () => {
  it("advances at the frame's rate up to the frame's limit", () => {
    const clock = createVirtualClock();
    clock.anchor({ ...frame(), now: 1000, rate: 0.5, until: 3000 }, 10);
    expect(clock.at(10)).toBe(1000);
    expect(clock.at(12)).toBe(2000);
    expect(clock.at(100)).toBe(3000);
  });

  it('never goes backward within a run and resets for a new run', () => {
    const clock = createVirtualClock();
    clock.anchor({ ...frame(), now: 1000, rate: 1, until: 9000 }, 0);
    expect(clock.at(2)).toBe(3000);
    clock.anchor({ ...frame(), now: 2500, rate: 1, until: 9000 }, 2);
    expect(clock.at(2)).toBe(3000);
    clock.anchor(
      { ...frame(), run: { ...frame().run, generation: 2 }, now: 0, rate: 1, until: 100 },
      3,
    );
    expect(clock.at(3)).toBe(0);
  });

  it('does not advance while paused', () => {
    const clock = createVirtualClock();
    clock.anchor({ ...frame(), now: 1000, playing: false }, 0);
    expect(clock.at(1000)).toBe(1000);
    expect(clock.moves()).toBe(false);
  });
});

describe('preferences', () => {
  const read = (text: string | null) =>
    readPreferences({ getItem: () => text, setItem: () => undefined, removeItem: () => undefined });

  it('use defaults for missing or invalid values', () => {
    expect(read(null)).toEqual(read('{'));
    expect(read('{"theme":"neon","log":1,"rail":"yes","seen":["put",7],"step":"leap"}')).toEqual({
      ...read(null),
      seen: ['put'],
    });
    expect(read('{"theme":"dark","language":"zh","rail":true,"railTab":"keys"}')).toMatchObject({
      theme: 'dark',
      language: 'zh',
      rail: true,
      railTab: 'data',
    });
    expect(read('{"railTab":"events"}').railTab).toBe('why');
  });

  it('use the first supported language', () => {
    expect(languageFor(['qzz', 'zh-TW', 'en'])).toBe('zh');
    expect(languageFor(['qzz'])).toBe('en');
    expect(languageFor(['en-GB', 'zh'])).toBe('en');
  });
});

describe('command builders', () => {
  it('quote and escape arguments for the shell', () => {
    expect(['a', "it's", 'a b', ''].map(quoteWord)).toEqual(['a', `'it'\\''s'`, `'a b'`, `''`]);
    expect(requestLine({ method: 'put', key: '-k', value: 'v' }, 'http://127.0.0.1:2379')).toBe(
      'etcdctl put -- -k v',
    );
    expect(requestLine({ method: 'del', key: 'a', prefix: false }, 'http://127.0.0.1:2579')).toBe(
      'etcdctl --endpoints=127.0.0.1:2579 del a',
    );
    expect(requestLine({ method: 'watch', key: '-k', prefix: true }, 'http://127.0.0.1:2379')).toBe(
      'ETCDCTL_WATCH_KEY=-k etcdctl watch --prefix -w json',
    );
    expect(partitionLine(['c', 'a'], ['a', 'b', 'c'])).toBe('play partition a,c / b');
  });
});

describe('causes and effects', () => {
  it('refresh when playback pauses during a query', async () => {
    const { store, actions, controller } = testPlayground();
    let asked = 0;
    const answers: (() => void)[] = [];
    controller.related = async () => {
      const effects = [++asked];
      await new Promise<void>((resolve) => answers.push(resolve));
      return { causes: [], effects, entries: [], instants: [] };
    };
    actions.receive(update({ frame: frame({ now: 1, playing: true }) }));
    actions.select({ type: 'event', id: 5, at: 1 });
    actions.receive(update({ frame: frame({ now: 2, playing: false }) }));
    expect(asked).toBe(1);
    answers.shift()?.();
    await vi.waitFor(() => {
      expect(asked).toBe(2);
    }, PATIENCE);
    answers.shift()?.();
    await vi.waitFor(() => {
      expect([...store.getState().related.effects]).toEqual([2]);
    }, PATIENCE);
    // A step right afterward must also refresh, because no further frame follows.
    actions.receive(update({ frame: frame({ now: 3, playing: false }) }));
    expect(asked).toBe(3);
  });
});

it('shows a failed assertion until its member restarts', () => {
  const { store, actions } = testPlayground();
  const started = fact(1, { type: 'started', incarnation: 2 });
  actions.receive(
    update({ notices: [{ type: 'engine-failed', member: 'etcd-1', detail: '', report: '' }] }),
  );
  actions.receive(update({ feed: [{ ...started, member: 'etcd-2' }] }));
  expect(store.getState().notices).toHaveLength(1);
  actions.receive(update({ feed: [started] }));
  expect(store.getState().notices).toEqual([]);
});

it.each([
  { type: 'replay-differs', report: '' },
  { type: 'engine-failed', member: undefined, detail: '', report: '' },
  { type: 'engine-failed', member: 'etcd-1', detail: '', report: '' },
] as const)('drops a notice of $type when the run changes', (notice) => {
  const { store, actions } = testPlayground();
  actions.receive(update({ notices: [notice] }));
  expect(store.getState().notices).toHaveLength(1);
  const { run } = frame();
  const next = frame({ run: { ...run, generation: run.generation + 1 } });
  // The second mismatch was still waiting for an update when the run changed.
  actions.receive(update({ frame: next, notices: [{ type: 'replay-differs', report: '' }] }));
  expect(store.getState().notices).toEqual([]);
});

it('keeps the same list of notices when an update changes none, so that it does not rerender', () => {
  const { actions, store } = testPlayground();
  actions.receive(update({ notices: [{ type: 'restored', now: 1000 }] }));
  const { notices } = store.getState();
  actions.receive(update());
  expect(store.getState().notices).toBe(notices);
});

it('reports an update that it cannot apply, instead of keeping the last frame silently', async () => {
  const { actions, controller, store } = testPlayground();
  const broken = Object.defineProperty(update(), 'feed', {
    get: () => {
      throw new Error('no feed');
    },
  });
  // The worker ignores the callback's result.
  controller.boot = async (_, onUpdate) =>
    void Promise.try(onUpdate, broken).catch(() => undefined);
  actions.open({ fragment: '', scope: '' });
  await vi.waitFor(() =>
    expect(store.getState()).toMatchObject({ phase: 'failed', failure: 'no feed' }),
  );
});
