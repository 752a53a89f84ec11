import { expose, wrap } from 'comlink';
import { afterEach, describe, expect, it } from 'vitest';
import { rejectOnWorkerExit } from '#runtime/browser/reject-on-worker-exit.ts';

interface Other {
  add(a: number, b: number): Promise<number>;
  fail(): Promise<void>;
  forever(): Promise<void>;
  tell(each: readonly string[], hear: (word: string) => Promise<number>): Promise<number>;
}

const ports: MessagePort[] = [];
afterEach(() => {
  for (const port of ports.splice(0)) port.close();
});

/** Exposes an object over a message channel, as a worker would. */
function far(ended = new AbortController().signal): {
  readonly other: Other;
  readonly die: (reason: string) => void;
} {
  const { port1, port2 } = new MessageChannel();
  ports.push(port1, port2);
  const other: Other = {
    add: async (a, b) => a + b,
    fail: async () => {
      throw new RangeError('too far');
    },
    forever: () => new Promise(() => undefined),
    tell: async (each, hear) => {
      let sum = 0;
      for (const word of each) sum += await hear(word);
      return sum;
    },
  };
  expose(other, port2);
  let die = (_reason: string): void => undefined;
  const death = new Promise<never>((_, reject) => {
    die = (reason) => reject(new Error(reason));
  });
  death.catch(() => undefined);
  return { other: rejectOnWorkerExit<Other>(wrap<Other>(port1), death, ended), die };
}

describe('rejectOnWorkerExit', () => {
  it('forwards results and errors', async () => {
    const { other } = far();
    expect(await other.add(1, 2)).toBe(3);
    await expect(other.fail()).rejects.toThrow('too far');
  });

  it('supports callbacks and awaits their results', async () => {
    const { other } = far();
    const heard: string[] = [];
    const hear = async (word: string): Promise<number> => heard.push(word);
    expect(await other.tell(['a', 'b'], hear)).toBe(3);
    expect(heard).toEqual(['a', 'b']);
  });

  it('rejects pending and later calls when the worker exits', async () => {
    const { other, die } = far();
    const waiting = other.forever();
    die('out of memory');
    await expect(waiting).rejects.toThrow('out of memory');
    await expect(other.forever()).rejects.toThrow('out of memory');
  });

  it('delivers no results or callbacks after the caller aborts', async () => {
    const caller = new AbortController();
    const { other, die } = far(caller.signal);
    const heard: unknown[] = [];
    const hear = async (what: unknown): Promise<number> => heard.push(what);
    other.tell(['a'], hear).then(hear, hear);
    caller.abort();
    await new Promise((resolve) => ports[0]?.addEventListener('message', resolve));
    die('out of memory');
    await new Promise((resolve) => setTimeout(resolve));
    expect(heard).toEqual([]);
  });

  it('returns a proxy that a promise can resolve to', async () => {
    const { other } = far();
    expect(await (await Promise.resolve(other)).add(2, 2)).toBe(4);
  });
});
