/** Makes the moves of a walk between runs through the page's controls. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { Locator } from '@playwright/test';
import {
  REAL_KEY,
  type Download,
  type Keys,
  type WalkedTab,
} from '#runtime/testing/run-walk/walked-tab.ts';
import { expect } from './playground.ts';
import { duplicateTab, RunsTab } from './runs-tab.ts';

const SNAPSHOT = gunzipSync(readFileSync('src/runtime/share/testdata/etcd-3.5.db.gz'));

/** Chromium caches the free space, so lowering the quota would have no effect for a while. */
const FILL_DISK = `IDBObjectStore.prototype.putWithRoom = IDBObjectStore.prototype.put;
IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); }; 0`;
const MAKE_ROOM = 'IDBObjectStore.prototype.put = IDBObjectStore.prototype.putWithRoom; 0';

/** Runs in the page, and counts the databases that hold any of the texts. */
async function countDatabasesWith(texts: readonly string[]): Promise<number> {
  const decoder = new TextDecoder('latin1');
  const hasText = (bytes: BufferSource): boolean =>
    texts.some((text) => decoder.decode(bytes).includes(text));
  const holdsText = (name: string): Promise<boolean> =>
    new Promise((resolve) => {
      const opening = indexedDB.open(name);
      // The database has just been deleted.
      opening.onupgradeneeded = () => opening.transaction?.abort();
      opening.onerror = () => resolve(false);
      opening.onsuccess = () => {
        const reading = opening.result.transaction('records').objectStore('records').getAll();
        reading.onsuccess = () => resolve(reading.result.some(hasText));
        opening.result.close();
      };
    });
  const databases = await indexedDB.databases();
  return (await Promise.all(databases.map(({ name = '' }) => holdsText(name)))).filter(Boolean)
    .length;
}

const button = (within: Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });

export class WalkedPage extends RunsTab implements WalkedTab {
  get #dialog(): Locator {
    return this.page.getByRole('dialog');
  }

  async #closeDialog(): Promise<void> {
    await button(this.#dialog, 'Close').click();
    await expect(this.#dialog).toBeHidden();
  }

  async #showRow(listed: string | undefined): Promise<Locator> {
    await this.showRuns();
    if (listed === undefined) return this.ownRow;
    // The name of an earlier version starts the same way.
    return this.rows.filter({ hasText: listed, hasNotText: `${listed} (` });
  }

  /** Waits for the Runs dialog to announce a result, and closes it. */
  async #finish(result: RegExp): Promise<void> {
    await expect(this.#dialog.getByRole('status').filter({ hasText: result })).toBeAttached();
    await this.#closeDialog();
  }

  async #download(name: RegExp): Promise<Download> {
    const started = this.page.waitForEvent('download');
    await button(this.#dialog, name).click();
    // A file with real keys needs a confirmation.
    const confirm = button(this.#dialog, 'Save anyway');
    await Promise.race([started, confirm.waitFor()]);
    if (await confirm.isVisible()) await confirm.click();
    const download = await started;
    await this.#closeDialog();
    return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
  }

  async #chooseFile({ name, bytes }: Download): Promise<void> {
    await this.page.getByRole('button', { name: 'Share' }).click();
    const file = { name, mimeType: 'application/octet-stream', buffer: Buffer.from(bytes) };
    await this.#dialog.locator('input[type=file]').setInputFiles(file);
  }

  async copyRealKeys(): Promise<void> {
    await this.#chooseFile({ name: 'backup.db', bytes: SNAPSHOT });
    await this.#dialog.getByRole('textbox', { name: /^Key prefix/ }).fill(REAL_KEY.text);
    await button(this.#dialog, 'Filter').click();
    await expect(this.#dialog.getByRole('status')).toContainText('1 key with prefix');
    await this.playground.begin(() => button(this.#dialog, 'Start with these keys').click());
  }

  async putOnFullDisk(key: string): Promise<void> {
    const workers = this.page.workers().filter((worker) => worker.url().includes('simulation'));
    // A worker that an earlier link has left behind may be exiting.
    const inWorkers = (code: string) => Promise.allSettled(workers.map((w) => w.evaluate(code)));
    await inWorkers(FILL_DISK);
    await this.put(key);
    await expect(this.page.getByText('Browser storage is full')).toBeVisible();
    await inWorkers(MAKE_ROOM);
  }

  async nameLeftBranch(): Promise<void> {
    await this.branchesButton.click();
    const row = await this.branchRow(-2);
    // The name keeps the branch's number, by which its row is found.
    const name = `Kept ${await row.locator('strong').innerText()}`;
    await row.getByRole('textbox').fill(name);
    await row.getByRole('textbox').press('Enter');
    await expect(row.locator('strong')).toContainText(name);
    await this.#closeDialog();
  }

  async duplicate(): Promise<WalkedTab> {
    return new WalkedPage(await duplicateTab(this.page));
  }

  async rename(listed: string | undefined, name: string): Promise<void> {
    const row = await this.#showRow(listed);
    const isDeleted = listed !== undefined && (await row.innerText()).includes('real cluster');
    await row.getByRole('textbox').fill(name);
    await row.getByRole('textbox').press('Enter');
    if (isDeleted) await button(row, 'Delete run').click();
    await this.#finish(/^(?:Renamed to|Removed the name|Deleted)/);
  }

  async openListed(listed: string): Promise<void> {
    await button(await this.#showRow(listed), 'Open').click();
    await expect(this.page).toHaveTitle(new RegExp(listed));
  }

  async delete(listed: string | undefined): Promise<void> {
    const row = await this.#showRow(listed);
    await button(row, 'Delete').click();
    await button(row, 'Delete run').click();
    await this.#finish(/^Deleted/);
  }

  async deleteUnnamed(): Promise<void> {
    await this.showRuns();
    const start = this.#dialog.getByRole('button', {
      name: 'Delete unnamed runs',
      disabled: false,
    });
    if (!(await start.isVisible())) return this.#closeDialog();
    await start.click();
    await button(this.#dialog, /^Delete \d+ unnamed/).click();
    await this.#finish(/^Deleted/);
  }

  async saveRun(): Promise<Download> {
    await this.page.getByRole('button', { name: 'Share' }).click();
    return this.#download(/^Save run/);
  }

  async saveNamedRuns(): Promise<Download> {
    await this.showRuns();
    return this.#download(/^Save named runs/);
  }

  async openDownload(download: Download, keys: Keys | undefined): Promise<void> {
    await this.#chooseFile(download);
    if (keys === undefined) {
      await expect(this.rows.first()).toBeVisible();
      return this.#closeDialog();
    }
    await expect(this.#dialog).toBeHidden();
    await expect.poll(async () => (await this.look()).keys).toEqual(keys);
  }

  async listNames(): Promise<readonly string[]> {
    await this.showRuns();
    const fields = await this.rows.getByRole('textbox').all();
    const names = await Promise.all(fields.map((field) => field.inputValue()));
    await this.#closeDialog();
    return names.filter((name) => name !== '');
  }

  async countRealRuns(expected: number): Promise<number> {
    const count = () => this.page.evaluate(countDatabasesWith, Object.values(REAL_KEY));
    // Runs expire in the background.
    await expect
      .poll(count, { message: 'stored runs with real keys' })
      .toBeLessThanOrEqual(expected);
    return count();
  }
}
