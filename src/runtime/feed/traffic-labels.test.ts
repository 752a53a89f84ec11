import { expect, it } from 'vitest';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';

const SECOND = 1_000_000;

it('labels each generated request with its own put instead of the rate', async () => {
  const page = await new Page(new FakeStorage()).boot();
  await page.run('play new --nodes 3 --seed 7');
  await page.controller.setSpeed({ type: 'fixed', rate: 1 });
  await page.run('play until leader; sleep 1', 60 * SECOND);
  await page.run(
    'play traffic start --clients 2 --rate 10 --mix put:100 --prefix k/; sleep 1; play traffic stop; sleep 1',
    60 * SECOND,
  );
  const labels = (type: 'request' | 'answered'): readonly string[] =>
    page.feed
      .flatMap(({ fact }) => (fact.type === type && fact.client === 'load' ? [fact.label] : []))
      .toSorted();
  const requests = labels('request');
  expect(new Set(requests).size).toBeGreaterThan(5);
  for (const label of requests) expect(label).toMatch(/^put k\/\S+ \d+\.\d+$/);
  expect(labels('answered')).toEqual(requests);
});
