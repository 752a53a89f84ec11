/**
 * Leaves each Data view open during a seeded walk, and compares it with the simulation worker's own
 * answers after every step. Set `DATA_SEEDS=1-20` for a longer search.
 */
import type { Locator } from '@playwright/test';
import { elementAt } from '#base/assert.ts';
import { EMPTY_BYTES, utf8, type Bytes } from '#base/bytes.ts';
import { seedRange } from '#base/testing/sampling.ts';
import type { StoredChange, StoredKey } from '#protocol/data/data.ts';
import { formatByteSize } from '#web/shared/text/format-byte-size.ts';
import { DataWalk, MEMBERS, type WalkedView } from '../support/data-walk.ts';
import { expect, test } from '../support/playground.ts';

/** The Transaction view's first preset also uses this key. */
const KEY = 'lock';
const ONE_KEY = { key: utf8(KEY), rangeEnd: EMPTY_BYTES };
const ALL_KEYS = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };
const LIMIT = 100;
const CARD = `section[aria-label="${KEY}"]`;

const text = (bytes: Bytes = EMPTY_BYTES): string => new TextDecoder().decode(bytes);
const viewOf = ({ page }: DataWalk): Locator => page.locator('.data-view').last();

/** Returns the visible text of the elements that each selector matches, all from one moment. */
const screenOf = <Part extends string>(walk: DataWalk, selectors: Readonly<Record<Part, string>>) =>
  viewOf(walk).evaluate((view, parts: Readonly<Record<string, string>>) => {
    const visibleText = (node: Node): string =>
      node instanceof Element
        ? node.matches('.visually-hidden, [aria-hidden]')
          ? ''
          : [...node.childNodes].map(visibleText).join('')
        : (node.textContent ?? '');
    return Object.fromEntries(
      Object.entries(parts).map(([name, selector]) => [
        name,
        [...view.querySelectorAll(selector)].map(visibleText),
      ]),
    );
    // The result has the same keys as the selectors.
  }, selectors) as Promise<Record<Part, string[]>>;

const keysOf = (walk: DataWalk, member: string, revision = 0) =>
  walk.ask({ type: 'range', member, ...ALL_KEYS, revision, limit: LIMIT });
const historyOf = (walk: DataWalk, member: string) =>
  walk.ask({ type: 'changes', member, ...ONE_KEY, before: 0, limit: LIMIT });

/** Returns the key's versions on this branch up to the displayed time, from all running members. */
async function committedVersions(walk: DataWalk): Promise<readonly StoredChange[]> {
  const histories = await Promise.all(MEMBERS.map((member) => historyOf(walk, member)));
  return histories.flatMap(({ changes }) => changes);
}

const errorsOf = ({ error }: { readonly error: string | undefined }): string[] =>
  error === undefined ? [] : [error];
/** A diff of two single words shows the old one and then the new one. */
const diffOf = ({ before, value }: StoredChange): string => text(before) + text(value);
const rowsOf = (keys: readonly StoredKey[]): string[] =>
  keys.flatMap(({ key, value }) => [text(key), text(value)]);
const cardOf = ({ value, createRevision, modRevision, version }: StoredKey): string =>
  [text(value), createRevision, modRevision, version].join(' ');

const KEY_WRITES = {
  write: (walk, value) => walk.etcdctl(`put ${KEY} ${value}`),
  remove: (walk) => walk.etcdctl(`del ${KEY}`),
} satisfies Partial<WalkedView>;

const KEYS_SCREEN = {
  list: '.key-row .key-name, .key-row .key-value',
  quorum: '.data-note [role="status"]',
  name: `${CARD} h3`,
  card: `${CARD} pre.value, ${CARD} .facts dd`,
  note: `${CARD}[data-stale] .data-note`,
  enabled: `${CARD} button:enabled`,
};

const expectNoEdit = (enabled: readonly string[]): void =>
  expect(enabled, 'an edit cannot start').not.toContain('Edit');

/** Returns a check of the key card, which remembers earlier steps to judge a marked value. */
function cardCheck() {
  /** The versions that each member had when it was last readable. */
  const lastHeld = new Map<string, { readonly jumps: number; readonly versions: string[] }>();
  const everHeld = new Set<string>();
  let lastShown = { endpoint: '', jumps: 0, modRevision: 0 };

  /** @param confirmed the key in a quorum read that is ahead of the member */
  return async (
    walk: DataWalk,
    screen: Record<keyof typeof KEYS_SCREEN, string[]>,
    confirmed?: StoredKey,
  ): Promise<void> => {
    const { endpoint, jumps } = walk;
    const histories = await Promise.all(MEMBERS.map((member) => historyOf(walk, member)));
    for (const { member, changes } of histories.filter(({ error }) => error === undefined)) {
      const versions = changes.filter(({ tombstone }) => !tombstone).map(cardOf);
      lastHeld.set(member, { jumps, versions });
      for (const version of versions) everHeld.add(`${member} ${version}`);
    }
    const own = elementAt(
      histories.filter(({ member }) => member === endpoint),
      0,
    );
    const newest = own.changes[0]?.tombstone === false ? own.changes[0] : undefined;
    const shown = screen.card.join(' ');
    const modRevision = Number(screen.card[2] ?? 0);
    const isSameView = lastShown.endpoint === endpoint && lastShown.jumps === jumps;

    expect(screen.name, 'the card stays open').toEqual([KEY]);
    const current = [newest, confirmed].flatMap((kv) => (kv === undefined ? [] : cardOf(kv)));
    if (newest !== undefined || current.includes(shown)) {
      expect(current, 'the card shows the current value').toContain(shown);
      expect(screen.note, 'a current value is not marked').toEqual([]);
    } else {
      if (shown === '') return expectNoEdit(screen.enabled);
      const held = lastHeld.get(endpoint);
      // A stopped member cannot be asked. After a jump, the other members know this branch.
      const possible =
        held?.jumps === jumps
          ? held.versions
          : histories
              .flatMap(({ changes }) => changes.map(cardOf))
              .filter((version) => everHeld.has(`${endpoint} ${version}`));
      expect(possible, 'the member held the value on this branch').toContain(shown);
      if (isSameView)
        expect(modRevision, 'the card does not go back').toBeGreaterThanOrEqual(
          lastShown.modRevision,
        );
      expect(screen.note, 'the value is marked as not current').not.toEqual([]);
      // Editing a deleted key creates it again.
      if (own.error !== undefined) expectNoEdit(screen.enabled);
    }
    lastShown = { endpoint, jumps, modRevision };
  };
}

async function openView(walk: DataWalk, name: string): Promise<void> {
  const { page } = walk;
  await page.getByRole('tab', { name: 'Data' }).click();
  const buttons = page.getByRole('navigation', { name: 'Data views' });
  await buttons.getByRole('button', { name: 'More…' }).click();
  await buttons.getByRole('button', { name, exact: true }).click();
  await walk.chooseEndpoint(walk.endpoint);
}

async function openKey(walk: DataWalk): Promise<void> {
  await walk.etcdctl('put other key');
  await KEY_WRITES.write(walk, walk.nextValue());
  await openView(walk, 'Keys');
  await walk.page.getByRole('treeitem').filter({ hasText: KEY }).click();
}

/** Opens each view on a cluster that has something for it to show. */
const VIEWS: Readonly<Record<string, (walk: DataWalk) => Promise<WalkedView>>> = {
  'Keys with an open key': async (start) => {
    await openKey(start);
    const checkCard = cardCheck();
    return {
      ...KEY_WRITES,
      check: async (walk) => {
        const { keys } = await keysOf(walk, walk.endpoint);
        const screen = await screenOf(walk, KEYS_SCREEN);
        expect(screen.list, 'the key list').toEqual(rowsOf(keys));
        await checkCard(walk, screen);
      },
    };
  },

  'Keys with History': async (start) => {
    await openKey(start);
    await start.page.locator(CARD).getByRole('button', { name: 'History' }).click();
    return {
      ...KEY_WRITES,
      check: async (walk) => {
        const { changes } = await historyOf(walk, walk.endpoint);
        const screen = await screenOf(walk, { history: '.history-head strong, ol .diff' });
        expect(screen.history).toEqual(
          changes.flatMap((change) => [String(change.modRevision), diffOf(change)]),
        );
      },
    };
  },

  'Keys with quorum reads': async (start) => {
    await openKey(start);
    await viewOf(start).getByRole('combobox', { name: 'Read' }).selectOption('linearizable');
    await start.settle();
    const checkCard = cardCheck();
    return {
      ...KEY_WRITES,
      read: async (walk) => {
        await viewOf(walk).getByRole('button', { name: 'Read again' }).click();
        await walk.settle();
        await expect(viewOf(walk)).toContainText('A quorum confirmed');
      },
      check: async (walk) => {
        const screen = await screenOf(walk, KEYS_SCREEN);
        const revision = Number(/confirmed revision (\d+)/.exec(screen.quorum.join(''))?.[1] ?? 0);
        if (revision === 0) {
          expect(screen.list, 'a list needs its revision').toEqual([]);
          return checkCard(walk, screen);
        }
        const answers = await Promise.all(MEMBERS.map((member) => keysOf(walk, member, revision)));
        const keys = answers.find(({ error }) => error === undefined)?.keys;
        expect(screen.list, `the keys at revision ${revision}`).toEqual(keys && rowsOf(keys));
        const own = await keysOf(walk, walk.endpoint);
        const isLagging = own.error === undefined && own.revision < revision;
        return checkCard(
          walk,
          screen,
          keys?.find(({ key }) => isLagging && text(key) === KEY),
        );
      },
    };
  },

  Revisions: async (start) => {
    await openView(start, 'Revisions');
    return {
      ...KEY_WRITES,
      check: async (walk) => {
        const store = await keysOf(walk, walk.endpoint);
        const { changes } = await historyOf(walk, walk.endpoint);
        const { revision, keys } = store;
        expect(
          await screenOf(walk, {
            errors: '.data-error',
            headings: 'h3',
            changes: '.changes .diff',
            table: 'tbody th, tbody td',
          }),
        ).toEqual({
          errors: errorsOf(store),
          headings:
            store.error === undefined
              ? Array.from({ length: 2 }, () => expect.stringMatching(`\\b${revision}\\b`))
              : [],
          changes: changes.filter(({ modRevision }) => modRevision === revision).map(diffOf),
          table: keys.flatMap((kv) => [...rowsOf([kv]), String(kv.modRevision)]),
        });
      },
    };
  },

  Watchers: async (start) => {
    await start.playground.request('watch', KEY);
    await start.settle();
    await start.playground.openPanel('Terminal');
    await openView(start, 'Watchers');
    await expect(start.page.locator('.watcher')).toBeVisible();
    return {
      ...KEY_WRITES,
      check: async (walk) => {
        const { watchers } = await walk.ask({ type: 'watchers' });
        const events: string[] = [];
        for (const { member, since, nextRevision, received } of watchers) {
          const { changes } = await historyOf(walk, member);
          const sent = changes.filter(
            ({ modRevision }) => modRevision >= since && modRevision < nextRevision,
          );
          // A step back can stop while the newest event is in flight.
          const isInFlight = sent[0]?.modRevision !== received?.[0]?.revision;
          events.push(...sent.slice(isInFlight ? 1 : 0).map(diffOf));
        }
        expect(
          await screenOf(walk, { members: '.watcher > p.quiet', events: '.watcher .diff' }),
        ).toEqual({
          members: watchers.map(({ member }) => expect.stringContaining(member)),
          events,
        });
      },
    };
  },

  Leases: async (start) => {
    await start.etcdctl('lease grant 9000');
    const { id } = elementAt(
      (await start.ask({ type: 'leases', member: start.endpoint })).leases,
      0,
    );
    await openView(start, 'Leases');
    return {
      write: (walk, value) => walk.etcdctl(`put ${value} leased --lease=${id}`),
      remove: (walk) => walk.etcdctl('del v --prefix'),
      check: async (walk) => {
        const answer = await walk.ask({ type: 'leases', member: walk.endpoint });
        expect(
          await screenOf(walk, {
            errors: '.data-error',
            ids: '.lease strong',
            keys: '.lease-keys',
          }),
        ).toEqual({
          errors: errorsOf(answer),
          ids: answer.leases.map((lease) => lease.id),
          keys: answer.leases
            .map(({ keys }) => keys.map((key) => text(key)).join('  '))
            .filter(Boolean),
        });
      },
    };
  },

  Transaction: async (start) => {
    await openView(start, 'Transaction');
    const form = start.page.getByRole('form', { name: 'Transaction' });
    const field = form.getByLabel('Value', { exact: true }).last();
    // The comparison is then always true, so each transaction puts the key.
    await form.getByLabel('Key', { exact: true }).first().fill('missing');
    return {
      write: async (walk, value) => {
        const isUp = (await walk.running()).some(({ name }) => name === walk.endpoint);
        if (!isUp) return KEY_WRITES.write(walk, value);
        await field.fill(value);
        await form.locator('[type="submit"]').click();
        await walk.settle();
        return expect(form.locator('.txn-taken')).toBeVisible();
      },
      remove: KEY_WRITES.remove,
      check: async (walk) => {
        const { answer } = await screenOf(walk, { answer: '.txn-taken' });
        if (answer.length === 0) return;
        // The result describes a past request, so it must be part of this branch's history.
        const value = await field.inputValue();
        expect((await committedVersions(walk)).map((kv) => text(kv.value))).toContain(value);
      },
    };
  },

  Users: async (start) => {
    await openView(start, 'Users');
    const authOf = (walk: DataWalk, member: string) => walk.ask({ type: 'auth', member });
    return {
      write: (walk, value) => walk.etcdctl(`user add ${value} --no-password`),
      remove: async (walk) => {
        const { users } = await authOf(walk, elementAt(await walk.running(), 0).name);
        await walk.etcdctl(`user delete ${users[0]?.name ?? 'missing'}`);
      },
      check: async (walk) => {
        const auth = await authOf(walk, walk.endpoint);
        expect(
          await screenOf(walk, { errors: '.data-error', users: '.member-row strong' }),
        ).toEqual({
          errors: errorsOf(auth),
          users: auth.users.map(({ name }) => name),
        });
      },
    };
  },

  'v2 keys': async (start) => {
    await openView(start, 'v2 keys');
    return {
      write: (walk, value) => walk.run(`curl -XPUT $URL/v2/keys/${KEY} -d value=${value}`),
      remove: (walk) => walk.run(`curl -XDELETE $URL/v2/keys/${KEY}`),
      check: async (walk) => {
        const answer = await walk.ask({ type: 'v2', member: walk.endpoint });
        expect(await screenOf(walk, { errors: '.data-error', nodes: '.v2-row > .mono' })).toEqual({
          errors: errorsOf(answer),
          nodes: answer.nodes.flatMap(({ key, value, modifiedIndex }) => [
            key.slice(1),
            value,
            String(modifiedIndex),
          ]),
        });
      },
    };
  },

  Storage: async (start) => {
    await openView(start, 'Storage');
    return {
      ...KEY_WRITES,
      // Each value has a different size, so that the branches differ.
      write: (walk, value) =>
        KEY_WRITES.write(walk, value.repeat(1500 * (1 + (Number(value.slice(1)) % 2)))),
      check: async (walk) => {
        const cluster = await walk.ask({ type: 'cluster', member: walk.endpoint });
        const rows = cluster.rows.filter(({ isMember }) => isMember);
        expect(
          await screenOf(walk, {
            errors: '.data-error',
            names: '.member-row strong',
            sizes: '.member-row p.mono',
          }),
        ).toEqual({
          errors: errorsOf(cluster),
          names: rows.map(({ name }) => name),
          sizes: rows
            .flatMap(({ status }) => status ?? [])
            .map(({ dbSizeInUse, dbSize }) =>
              expect.stringMatching(
                `^${formatByteSize(dbSizeInUse)} in use, file ${formatByteSize(dbSize)},`,
              ),
            ),
        });
      },
    };
  },

  Members: async (start) => {
    await start.playground.member('etcd-1').press('Shift+F10');
    await start.page.getByRole('menuitem', { name: 'Add or remove members' }).click();
    await start.chooseEndpoint(start.endpoint);
    return {
      ...KEY_WRITES,
      isDialog: true,
      check: async (walk) => {
        const cluster = await walk.ask({ type: 'cluster', member: walk.endpoint });
        const rows = cluster.error === undefined ? cluster.rows : [];
        expect(
          await screenOf(walk, {
            errors: '.data-error',
            leader: '.member-row:has(.badge-leader) strong',
            figures: '.member-figures:has(+ .member-figures)',
          }),
        ).toEqual({
          errors: errorsOf(cluster),
          leader: rows.map(({ name }) => name).filter((name) => name === cluster.leader),
          figures: rows
            .flatMap(({ status }) => status ?? [])
            .map(({ term, lastIndex }) =>
              expect.stringContaining(`Term ${term} · Index ${lastIndex} ·`),
            ),
        });
      },
    };
  },
};

for (const seed of seedRange('DATA_SEEDS', '1'))
  for (const [name, open] of Object.entries(VIEWS))
    test(`${name} agrees with the store throughout walk ${seed}`, async ({ playground }) => {
      const walk = await DataWalk.open(playground, seed);
      await walk.walk(await open(walk));
    });
