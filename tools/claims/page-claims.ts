/** Checks every part of a drawn page against the run, and the parts against each other. */

import type { Frame } from '#protocol/frame.ts';
import { viewerOf } from '#protocol/lesson.ts';
import { fieldChecker, isTrueCase, type Verdicts } from './checks.ts';
import { checkRequestRow } from './client-claims.ts';
import { checkScene, isTrueMessage } from './cluster-claims.ts';
import type { DrawnPage } from './drawn-page.ts';
import type { Evidence } from './evidence.ts';
import { checkFrameLogs } from './log-claims.ts';
import { checkBadge } from './rule-claims.ts';
import { CAPTIONS, checkStatus } from './status-claims.ts';
import { checkKeptTally, checkTally } from './tally-claims.ts';
import { bandAt, checkTimeline, isTrueMark, leadersAt } from './timeline-claims.ts';
import { checkKeyTable, readCopies, type ValueScope } from './value-claims.ts';

const checkFrame = fieldChecker<Frame>('links and messages', {
  now: ({ now }, { run }) => now === run.at,
  messages: ({ messages }, { run, verdicts }) => {
    for (const each of messages)
      verdicts.add('links and messages', 'message', isTrueMessage(each, run), each, run.at);
  },
  crowd: 'layout',
  members: ({ members }, scope) => checkFrameLogs(members, scope),
  membership: 'input',
  tallies: 'input',
  clients: 'input',
  requests: 'input',
  links: 'input',
  partition: 'input',
  headline: 'input',
  safe: 'input',
  safety: 'input',
  run: 'playback',
  rate: 'playback',
  until: 'playback',
  playing: 'playback',
  pace: 'playback',
  hasObjects: 'playback',
  hasHeavyTraffic: 'playback',
  head: 'playback',
  isRewound: 'playback',
  since: 'playback',
});

const checkParts = fieldChecker<DrawnPage, ValueScope>('commit marks', {
  frame: ({ frame }, scope) => checkFrame(frame, scope),
  lesson: 'input',
  cluster: ({ cluster, lesson }, scope) => {
    const hidesNetwork = lesson !== undefined && viewerOf(lesson) !== undefined;
    const showsQuorum =
      !hidesNetwork && (lesson?.guided?.picture.details.includes('quorum') ?? true);
    return cluster && checkScene(cluster, { ...scope, hidesNetwork, showsQuorum });
  },
  tallies: ({ tallies, lesson }, scope) => {
    const hidesUncounted = lesson !== undefined && viewerOf(lesson) !== undefined;
    for (const tally of tallies) checkTally(tally, { ...scope, hidesUncounted });
  },
  keptTallies: ({ keptTallies }, scope) =>
    keptTallies.forEach((each) => checkKeptTally(each, scope)),
  timeline: ({ timeline }, scope) => timeline && checkTimeline(timeline, scope),
  status: ({ status }, scope) => status && checkStatus(status, scope),
  caption: ({ caption }, { run, verdicts }) =>
    caption &&
    verdicts.add('narration', caption.type, isTrueCase(CAPTIONS, caption, run), caption, run.at),
  badges: ({ badges }, scope) => badges.forEach((each) => checkBadge(each, scope)),
  requests: ({ requests }, scope) => requests.forEach((each) => checkRequestRow(each, scope)),
  faults: ({ faults }, { run, verdicts }) => {
    for (const row of faults)
      verdicts.add('event times', 'fault', isTrueMark(row, run), row, run.at);
  },
  keyTable: ({ keyTable }, scope) => keyTable && checkKeyTable(keyTable, scope),
});

/** Checks that the parts of a page say the same about the leader and about each entry. */
function checkAgreement(page: DrawnPage, { run, verdicts }: ValueScope): void {
  const { cluster, status, timeline, tallies, frame } = page;
  const crowns = cluster?.members.filter(({ text }) => text.role === 'leader') ?? [];
  if (status?.headline.type === 'leader') {
    const { headline } = status;
    const hasCrown = crowns.some(
      ({ member, text }) => member.name === headline.leader && !text.lacksQuorum,
    );
    verdicts.add('status line', 'agrees with the crown', hasCrown, headline, run.at);
    const band = timeline && bandAt(timeline, run.at);
    // A timeline of the whole branch already has the later steps of this microsecond.
    if (run.isSound && run.run.sim.nextStepAt() !== run.at) {
      const isNamed = leadersAt(band, run.at).includes(headline.leader);
      verdicts.add('timeline bands', 'agrees with the status', isNamed, [band, headline], run.at);
    }
  }
  for (const tally of tallies) {
    const log = frame.members.find(({ name }) => name === tally.member)?.log;
    const cell = log?.cells.find(({ index }) => index === tally.entry?.index);
    if (cell === undefined) continue;
    const isCommitted = tally.outcome === 'reached' || tally.outcome === 'failed';
    verdicts.add('tallies', 'agrees with the log', isCommitted === cell.committed, tally, run.at);
  }
}

export async function checkPage(page: DrawnPage, run: Evidence, verdicts: Verdicts): Promise<void> {
  const keys = page.keyTable?.rows.map(({ key }) => key) ?? [];
  const copies = new Map<string, Awaited<ReturnType<typeof readCopies>>>();
  // A key that is shortened or escaped for display cannot be read back.
  for (const key of keys) if (!/[…\\]/.test(key)) copies.set(key, await readCopies(key, run));
  const scope = { run, verdicts, copies };
  checkParts(page, scope);
  checkAgreement(page, scope);
  verdicts.frames++;
  if (page.frame.isRewound) verdicts.rewound++;
}
