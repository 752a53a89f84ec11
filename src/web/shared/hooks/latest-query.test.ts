/**
 * Checks that the latest query is never lost behind one in flight, even if the run pauses right
 * afterward.
 */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { latestQueryRunner } from '#web/shared/hooks/latest-query.ts';

interface TestQuery {
  readonly about: string;
  readonly at: number;
}

const REST = 120;

function line(millis: number, failing: readonly number[] = []) {
  const asked: string[] = [];
  let under = 0;
  let most = 0;
  const setQuestion = latestQueryRunner<TestQuery>({
    ask: async ({ about, at }) => {
      asked.push(`${about} ${at}`);
      most = Math.max(most, ++under);
      await new Promise((resolve) => {
        setTimeout(resolve, millis);
      });
      under -= 1;
      if (failing.includes(at)) throw new Error('the engine is gone');
    },
    isSame: (a, b) => a.about === b.about && a.at === b.at,
    restMillis: REST,
    isUrgent: (a, b) => a.about !== b.about,
  });
  return { asked, setQuestion, most: () => most };
}

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

describe('latest-query runner', () => {
  it('eventually sends the latest query set while another was in flight', async () => {
    const { asked, setQuestion, most } = line(30);
    for (const at of [1, 2, 3]) setQuestion({ about: 'log', at });
    await vi.advanceTimersByTimeAsync(1000);
    expect(asked).toEqual(['log 1', 'log 3']);
    expect(most()).toBe(1);
  });

  it('sends a query set during the delay or in the tick in which it ends', async () => {
    for (let late = 1; late <= 200; late += 1) {
      const { asked, setQuestion } = line(30);
      setQuestion({ about: 'log', at: 1 });
      setTimeout(() => {
        setQuestion({ about: 'log', at: 2 });
        void Promise.resolve().then(() => {
          setQuestion({ about: 'log', at: 3 });
        });
      }, late);
      await vi.advanceTimersByTimeAsync(1000);
      expect(asked.at(-1)).toBe('log 3');
    }
  });

  it('skips the delay for an urgent query', async () => {
    const { asked, setQuestion } = line(30);
    setQuestion({ about: 'etcd-1', at: 1 });
    setQuestion({ about: 'etcd-2', at: 1 });
    await vi.advanceTimersByTimeAsync(31);
    expect(asked).toEqual(['etcd-1 1', 'etcd-2 1']);
  });

  it('continues after a failed query', async () => {
    const { asked, setQuestion } = line(30, [1]);
    setQuestion({ about: 'log', at: 1 });
    setQuestion({ about: 'log', at: 2 });
    await vi.advanceTimersByTimeAsync(1000);
    expect(asked).toEqual(['log 1', 'log 2']);
  });

  it('stops when the query is cleared', async () => {
    const { asked, setQuestion } = line(30);
    setQuestion({ about: 'log', at: 1 });
    setQuestion({ about: 'log', at: 2 });
    setQuestion(undefined);
    await vi.advanceTimersByTimeAsync(1000);
    expect(asked).toEqual(['log 1']);
  });

  it('does not repeat an identical query', async () => {
    const { asked, setQuestion } = line(30);
    setQuestion({ about: 'log', at: 1 });
    setQuestion({ about: 'log', at: 1 });
    await vi.advanceTimersByTimeAsync(1000);
    expect(asked).toEqual(['log 1']);
  });
});
