/**
 * Measures the post-GC heap of a page and all its workers, including nested ones, using the Chrome
 * DevTools Protocol.
 */

import type { Browser, CDPSession } from '@playwright/test';
import * as v from 'valibot';

/** Memory used by one thread, in bytes: JavaScript objects, embedder objects and buffers. */
export interface HeapPart {
  /** File name of the worker's script, or `page`. */
  readonly name: string;
  readonly objects: number;
  readonly embedder: number;
  readonly buffers: number;
}

const Usage = v.looseObject({
  usedSize: v.number(),
  embedderHeapUsedSize: v.number(),
  backingStorageSize: v.number(),
});
const Reply = v.looseObject({
  id: v.optional(v.number()),
  result: v.optional(v.unknown()),
  error: v.optional(v.looseObject({ message: v.string() })),
});

/**
 * Number of consecutive GCs. A single one leaves objects held by finalizers and weak references.
 */
const COLLECTIONS = 2;

/**
 * Reads the heap of every page and worker under a URL. Attaches to each target once and reuses the
 * session.
 */
export class HeapUsage {
  readonly #session: CDPSession;
  readonly #address: string;
  readonly #sessions = new Map<string, string>();
  readonly #waiting = new Map<number, (message: v.InferOutput<typeof Reply>) => void>();
  #lastId = 0;

  private constructor(session: CDPSession, address: string) {
    this.#session = session;
    this.#address = address;
    session.on('Target.receivedMessageFromTarget', ({ message }) => {
      const reply = v.parse(Reply, JSON.parse(message));
      const waiting = reply.id === undefined ? undefined : this.#waiting.get(reply.id);
      if (reply.id === undefined || waiting === undefined) return;
      this.#waiting.delete(reply.id);
      waiting(reply);
    });
  }

  static async of(browser: Browser, address: string): Promise<HeapUsage> {
    return new HeapUsage(await browser.newBrowserCDPSession(), address);
  }

  /** Forces GC and returns each target's heap usage. */
  async read(): Promise<readonly HeapPart[]> {
    const { targetInfos } = await this.#session.send('Target.getTargets', { filter: [{}] });
    const ours = targetInfos.filter(
      ({ type, url }) => url.startsWith(this.#address) && (type === 'page' || type === 'worker'),
    );
    const parts: HeapPart[] = [];
    for (const { type, url, targetId } of ours) {
      for (let i = 0; i < COLLECTIONS; i++)
        await this.#sendCommand(targetId, 'HeapProfiler.collectGarbage');
      const usage = v.parse(Usage, await this.#sendCommand(targetId, 'Runtime.getHeapUsage'));
      const name =
        type === 'page' ? 'page' : (url.split('/').at(-1) ?? url).replace(/-[^-]*\.js$/, '');
      parts.push({
        name,
        objects: usage.usedSize,
        embedder: usage.embedderHeapUsedSize,
        buffers: usage.backingStorageSize,
      });
    }
    return parts;
  }

  async #sendCommand(targetId: string, method: string): Promise<unknown> {
    const known =
      this.#sessions.get(targetId) ??
      (await this.#session.send('Target.attachToTarget', { targetId, flatten: false })).sessionId;
    this.#sessions.set(targetId, known);
    const id = ++this.#lastId;
    const reply = new Promise<v.InferOutput<typeof Reply>>((resolve) =>
      this.#waiting.set(id, resolve),
    );
    await this.#session.send('Target.sendMessageToTarget', {
      sessionId: known,
      message: JSON.stringify({ id, method }),
    });
    const { error, result } = await reply;
    if (error !== undefined) throw new Error(`${method}: ${error.message}`);
    return result;
  }
}

/** Returns the total bytes across all threads. */
export function heapBytes(parts: readonly HeapPart[]): number {
  return parts.reduce(
    (sum, { objects, embedder, buffers }) => sum + objects + embedder + buffers,
    0,
  );
}
