/** Uses recordings of etcd 3.5.16 in which a second fault came while a link was cut. */

import { expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { filesAt } from '#analysis/diagnose/testing/recordings.ts';

function reportOf(name: string) {
  const { findings, timeline } = diagnoseText(filesAt(`during-cuts/${name}`));
  const events = (timeline?.incident.events ?? [])
    .filter(({ what }) => what !== 'start' && what !== 'leader')
    .map(({ what, member }) => `${what} ${member}`);
  return { findings, events };
}

it('finds a kill that comes 300 ms after a different link was reset', () => {
  const { findings, events } = reportOf('leader-killed');
  expect(events).toEqual(['kill m1']);
  expect(findings.map(({ cause }) => cause)).toEqual(['network', 'no-quorum', 'member-down']);
});

it('reports no kill of the members that remove an isolated one', () => {
  expect(reportOf('member-removed').events).toEqual(['cut m1', 'member-remove m1']);
});

it('states no length for a partition that ended while its member was down', () => {
  const { findings } = reportOf('member-stopped');
  expect(findings).toMatchObject([{ rule: 'partition', isOver: true, values: { count: 5 } }]);
  expect(findings[0]?.values).not.toHaveProperty('duration');
});

it('does not date a cut within a pause', () => {
  expect(reportOf('leader-paused').events).toEqual(['freeze m3', 'thaw m3', 'cut m3']);
});

it('reports a partition that outlasts a pause of the same member', () => {
  expect(reportOf('leader-paused').findings.slice(0, 2)).toMatchObject([
    { rule: 'partition', member: 'm3', role: 'cause' },
    { cause: 'member-stalled', member: 'm3', isOver: true },
  ]);
});
