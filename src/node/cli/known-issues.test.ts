import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { BREAK_RECIPES } from '#analysis/chaos/break-recipes.ts';
import { runCheckedScenario } from '#analysis/chaos/checked-scenario.ts';
import type { BrokenRule } from '#base/broken-rule.ts';
import { PROFILES } from '#base/etcd-version.ts';
import { sampleOutsideCi } from '#base/testing/sampling.ts';
import { createEtcdHost } from '#sim/hosts/etcd-members.ts';

/** Returns the properties violated in a rule's regression scenario. */
const found = (rule: BrokenRule, broken: readonly BrokenRule[]) => violated(read(rule), broken);

const read = (name: string): string =>
  readFileSync(new URL(`../../../testdata/regressions/${name}.play`, import.meta.url), 'utf8');

function violated(text: string, broken: readonly BrokenRule[]) {
  const { violations, failure } = runCheckedScenario(
    { text, broken, disruption: false, atEnd: 'nothing' },
    createEtcdHost(),
  );
  expect(failure).toBeUndefined();
  return violations.map(({ property }) => property);
}

describe('known etcd issues are detected in their regression scenarios only when reintroduced', () => {
  it.each(
    sampleOutsideCi<readonly [BrokenRule, string]>(6, [
      ['watch-back-in-time', 'a watch goes back in time after a partition and a snapshot'],
      ['watch-skip-slow', 'a slow watcher loses events'],
      [
        'compact-tombstone',
        'a compaction at the revision of a deletion takes the deletion from those who watch',
      ],
      ['revision-regression', 'the revision falls after a crash in the midst of a compaction'],
      ['ack-alone', 'a single member acknowledges what is not on its disk'],
      ['stale-read-retry', 'a late response to a retried read confirms a newer read'],
    ]),
  )('%s: %s', (rule) => {
    expect(BREAK_RECIPES[rule]?.seen).toContain(found(rule, [rule])[0]);
    expect(found(rule, [])).toEqual([]);
  });
});

it.each(PROFILES)('a resumed leader of etcd %s does not return an overwritten value', (profile) => {
  const text = read('stale-read').replace('--profile 3.6', `--profile ${profile}`);
  expect(violated(text, [])).toEqual([]);
  expect(violated(text, ['stale-read-retry'])).toContain('linearizability');
});
