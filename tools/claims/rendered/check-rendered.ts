/** Checks every part of a rendered page that has a reader. */

import { assert } from '#base/assert.ts';
import type { DrawnPage } from '../drawn-page.ts';
import { checkArrows } from './arrows.ts';
import { checkCluster } from './cluster.ts';
import { checkHeadline } from './headline.ts';
import { checkLogs } from './log.ts';
import { has, type Reader } from './reader.ts';
import { checkMeters } from './tallies.ts';
import { checkBandLabels } from './timeline.ts';

/** A page that is blank or untranslated would otherwise pass. */
function assertComplete({ body, language }: Reader, { frame, lesson }: DrawnPage): void {
  const picture = lesson?.guided?.picture;
  const hasMembers = frame.members.length > 0;
  const parts = {
    '.lesson-picture': picture !== undefined,
    '.headline': picture === undefined,
    '.timeline-drawing': picture === undefined,
    '.member-place': hasMembers && (picture?.hasCluster ?? true),
    '.log-drawing [role="row"]': hasMembers && (picture === undefined || picture.panel === 'log'),
  };
  for (const [part, isDue] of Object.entries(parts))
    assert(!isDue || has(body, part), `the page renders ${part} in ${language}`);
  const isChinese = /\p{sc=Han}/u.test(body.querySelector('nav')?.textContent ?? '');
  assert(isChinese === (language === 'zh'), `the page is in ${language}`);
}

export async function checkRendered(page: Reader, drawn: DrawnPage): Promise<void> {
  assertComplete(page, drawn);
  checkHeadline(page);
  await checkCluster(page, drawn.lesson);
  checkLogs(page, drawn.frame.membership?.voters ?? []);
  checkArrows(page);
  checkMeters(page, [...drawn.tallies, ...drawn.keptTallies]);
  if (drawn.timeline !== undefined) checkBandLabels(page, drawn.timeline);
}
