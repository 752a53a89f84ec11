/**
 * Emulates a tab of the last release without owner tokens. It guards a run with two Web
 * Locks and a broadcast channel, and orders its writes with a ring of `turn-N` records. The names
 * are spelled out here, because they must not follow the current code.
 */
import type { BrowserContext, Page } from '@playwright/test';

const TURNS = 8;

export class ReleasedTab {
  readonly page: Page;
  /** The name of the run's database, lock and channel. */
  readonly #name: string;
  #writes = 0;

  private constructor(page: Page, name: string) {
    this.page = page;
    this.#name = name;
  }

  static async open(context: BrowserContext, id: string): Promise<ReleasedTab> {
    const page = await context.newPage();
    await page.goto('./no-page');
    return new ReleasedTab(page, `etcd-playground/main${id === 'first' ? '' : `/run-${id}`}`);
  }

  /**
   * Waits for the run's lock until its owner replies, and returns whether this tab got it.
   * @param replies false for a tab that is too busy to answer other tabs
   */
  take(replies = true): Promise<boolean> {
    return this.page.evaluate(
      ([name, isReplying]) =>
        new Promise<boolean>((resolve) => {
          const others = new BroadcastChannel(name);
          const giveUp = new AbortController();
          const forever = new Promise(() => undefined);
          others.onmessage = ({ data }) => data === 'mine' && giveUp.abort();
          const hold = async (): Promise<unknown> => {
            others.onmessage = ({ data }) =>
              data === 'whose?' && isReplying && others.postMessage('mine');
            return navigator.locks.request(`${name}/page`, { mode: 'shared' }, () => {
              resolve(true);
              return forever;
            });
          };
          navigator.locks
            .request(name, { signal: giveUp.signal }, hold)
            .catch(() => resolve(false));
          others.postMessage('whose?');
        }),
      [this.#name, replies] as const,
    );
  }

  /** Returns whether the release would consider the run open, and so would not delete it. */
  seesOwner(): Promise<boolean> {
    return this.page.evaluate(async (name) => {
      const held = (await navigator.locks.query()).held?.map((lock) => lock.name) ?? [];
      return held.includes(name) && held.includes(`${name}/page`);
    }, this.#name);
  }

  /** Takes the next turn in the ring, and returns whether the browser accepted the write. */
  write(): Promise<boolean> {
    return this.page.evaluate(
      async ([name, number, turns]) => {
        const opening = indexedDB.open(name, 1);
        await new Promise((resolve) => opening.addEventListener('success', resolve));
        const transaction = opening.result.transaction('records', 'readwrite');
        const store = transaction.objectStore('records');
        if (number > 0) store.add(new Uint8Array(), `turn-${number % turns}`);
        else for (let i = 0; i < turns; i++) store.put(new Uint8Array(), `turn-${i}`);
        store.delete(`turn-${(number + 1) % turns}`);
        opening.result.close();
        return new Promise<boolean>((resolve) => {
          transaction.oncomplete = () => resolve(true);
          transaction.onabort = () => resolve(false);
        });
      },
      [this.#name, this.#writes++, TURNS] as const,
    );
  }

  /** Returns a hash of each of the run's records. */
  read(): Promise<readonly string[]> {
    return this.page.evaluate(async (name) => {
      const opening = indexedDB.open(name, 1);
      await new Promise((resolve) => opening.addEventListener('success', resolve));
      const store = opening.result.transaction('records').objectStore('records');
      const [keys, values] = [store.getAllKeys(), store.getAll()];
      await new Promise((resolve) => values.addEventListener('success', resolve));
      opening.result.close();
      return Promise.all(
        values.result.map(async (bytes: BufferSource, i) => {
          const hash = new Uint32Array(await crypto.subtle.digest('SHA-256', bytes));
          return `${JSON.stringify(keys.result[i])} ${hash.join()}`;
        }),
      );
    }, this.#name);
  }
}
