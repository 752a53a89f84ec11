/** Checks the reports about partial and repeated partitions of real etcd clusters. */

import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';

import { diagnoseText } from '#analysis/diagnose/testing/diagnose-text.ts';
import { describeFinding } from '#analysis/findings/describe.ts';
import { toPlainText } from '#base/text/text-span.ts';
import { englishAdvice } from '#i18n/en/advice.ts';
import { englishIncident } from '#i18n/en/incident.ts';
import { skipIfMissing } from '#base/testing/skip.ts';
import { mistakesIn } from '#node/cli/diagnose/testing/link-cut-checks.ts';
import { readRecording, recordingsIn } from '#node/cli/diagnose/testing/link-cuts.ts';

const TRIMMED = new URL('../../../../testdata/incidents/partial-partitions/', import.meta.url);
const WHOLE = new URL('../../../../../shared/partial-partitions/', import.meta.url);

it.each(recordingsIn(TRIMMED))('reports the truth about %s', (name) => {
  expect(mistakesIn(readRecording(TRIMMED, name))).toEqual([]);
});

it('reports the truth about the untrimmed recordings', (context) => {
  skipIfMissing(context, {
    isMissing: !existsSync(WHOLE),
    skipReason: 'the recorded partitions are not in ../shared/partial-partitions',
  });
  const mistakes = recordingsIn(WHOLE).flatMap((name) =>
    mistakesIn(readRecording(WHOLE, name)).map((mistake) => `${name}: ${mistake}`),
  );
  expect(mistakes).toEqual([]);
});

function diagnoseWithout(name: string, member?: string) {
  const logs = Object.entries(readRecording(TRIMMED, name).logs);
  const { findings, timeline } = diagnoseText(
    Object.fromEntries(logs.filter(([file]) => file !== `${member}.log`)),
  );
  const titles = findings.map((one) => toPlainText(describeFinding(one, englishAdvice).title));
  return { titles, events: timeline?.incident.events ?? [] };
}

it('names the peer that received the vote requests', () => {
  const { titles, events } = diagnoseWithout('leader-and-follower-ongoing');
  expect(titles).toEqual([
    'm1 lost contact with the leader, although m3 received its vote requests.',
  ]);
  expect(events.map(englishIncident.event).at(-1)).toBe(
    'm1 loses contact with the leader, but its vote requests still reach m3.',
  );
});

it('does not claim that a member is cut off from a peer whose log is missing', () => {
  expect(diagnoseWithout('leader-and-follower-ongoing', 'm3').titles).toEqual([
    'm1 was cut off from some or all of the other members.',
  ]);
});

it.each([
  ['follower-isolated-flap-reset-ongoing', 'm1'],
  ['follower-isolated-flap-reset-ongoing', 'm3'],
  ['leader-and-follower-reset-no-prevote-healed', 'm2'],
])('suggests no kill in %s without the log of %s', (name, member) => {
  const { events } = diagnoseWithout(name, member);
  expect(events.filter(({ what }) => what === 'kill')).toEqual([]);
});

it("still suggests a real kill without the killed member's log", () => {
  const { events } = diagnoseWithout('leader-and-follower-kill-ongoing', 'm3');
  expect(events.filter(({ what }) => what === 'kill')).toMatchObject([{ member: 'm3' }]);
});
