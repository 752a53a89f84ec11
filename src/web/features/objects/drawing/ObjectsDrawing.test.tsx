import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { englishObjects } from '#i18n/en/objects.ts';
import { messages as chineseObjects } from '#i18n/zh-CN/objects.ts';
import type { KeySet, ObjectView } from '#protocol/data/objects.ts';
import { countdownText } from '#web/features/objects/drawing/lease-cards.tsx';
import { ObjectsDrawing } from '#web/features/objects/drawing/ObjectsDrawing.tsx';

const textsOf = (object: ObjectView, words = englishObjects): readonly string[] =>
  renderToStaticMarkup(<ObjectsDrawing objects={[object]} now={0} width={380} words={words} />)
    .split(/<[^>]+>/)
    .filter(Boolean);

const keySet = (keys: readonly string[], hasMore = false): KeySet => ({
  revision: 3,
  items: keys.map((key) => ({ key, value: 'fig', revision: 2 })),
  hasMore,
});

it.each([[['NOSPACE']], [[]]])("puts the alarms %j below the members' sizes", (alarms) => {
  const size = { file: 20_000, inUse: 10_000, quota: -1 };
  const databases = [{ member: 'etcd-1', alarms, size, isDefragmenting: false }];
  const texts = textsOf({ type: 'quota', databases });
  expect(texts.slice(texts.indexOf('etcd-1') + 1)).toEqual([
    'file 20 kB, 10 kB in use',
    ...alarms.map(() => englishObjects.quota.blocked),
  ]);
});

it('marks the stale and the missing keys of a cache', () => {
  const [cache, store] = [keySet(['x', 'y']), keySet(['y', 'z'])];
  expect(textsOf({ type: 'cache', client: 'anna', cache, store })).toEqual(
    expect.arrayContaining(['differs from etcd', 'x=fig · stale', 'y=fig', 'z · missing']),
  );
});

it.each([undefined, keySet(['a'], true)])('does not judge a cache by the store %j', (store) => {
  const texts = textsOf({ type: 'cache', client: 'anna', cache: keySet(['x']), store });
  expect(texts.join(' ')).not.toMatch(/stale|missing|differs|matches/);
});

it('marks a cached value as stale if only its unseen end has changed', () => {
  const store = { ...keySet([]), items: [{ key: 'x', value: 'fig', revision: 3 }] };
  const texts = textsOf({ type: 'cache', client: 'anna', cache: keySet(['x']), store });
  expect(texts).toContain('x=fig · stale');
});

it('marks every database when one member has raised NOSPACE', () => {
  const size = { file: 900, inUse: 900, quota: 1000 };
  const databases = [['NOSPACE'], []].map((alarms, i) => ({
    member: `etcd-${i + 1}`,
    alarms,
    size,
    isDefragmenting: false,
  }));
  const markup = renderToStaticMarkup(
    <ObjectsDrawing
      objects={[{ type: 'quota', databases }]}
      now={0}
      width={400}
      words={englishObjects}
    />,
  );
  expect(markup.match(/<g data-tone="failure">/g)).toHaveLength(2);
  expect(markup).toContain(englishObjects.quota.blocked);
});

it('shows a new leader’s extension apart from the TTL', () => {
  const lease = { ttl: 5, expiresAt: 0, extension: 1 };
  expect([5.9, 5].map((left) => countdownText(lease, left))).toEqual(['5+1', '5']);
});

const WATCH = {
  client: 'you',
  isFrozen: false,
  key: 'x',
  member: 'etcd-1',
  state: 'open',
  nextRevision: 4,
  events: [{ key: 'x', value: 'fig', revision: 3, state: 'received' }],
} as const;

it('does not call a watch’s next revision its start', () => {
  expect(textsOf({ type: 'watches', watches: [WATCH], compactRevision: 0 })).toContain(
    'open on etcd-1, waiting for revision 4',
  );
});

it.each<ObjectView>([
  { type: 'watches', watches: [WATCH], compactRevision: 0 },
  { type: 'watches', watches: [{ ...WATCH, isFrozen: true }], compactRevision: 0 },
  { type: 'cache', client: 'you', cache: undefined, store: undefined },
])('names the user in the page’s language in a card of type $type', (object) => {
  const text = textsOf(object, chineseObjects).join(' ');
  expect(text).toContain('你');
  expect(text).not.toContain('you');
});
