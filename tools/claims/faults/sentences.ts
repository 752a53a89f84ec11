/** Lists the sentences of a case for proofreading. */

import { english } from '#i18n/en/page.ts';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { captionText } from './fault-page.ts';
import type { PlayedCase } from './play-case.ts';

/** Replaces names and numbers. A member that is named twice gets the same letter both times. */
function normalized(text: string): string {
  const names = [...new Set(text.match(/etcd-\d/g))];
  return text
    .replaceAll(/etcd-\d/g, (name) => `etcd-${'ABCDEFGHI'.charAt(names.indexOf(name))}`)
    .replaceAll(/\b[\da-f]{15,16}\b|\d+(\.\d+)?/g, 'N')
    .replaceAll('snack', 'fruit');
}

/** Returns each caption and row in English and Chinese, separated by a tab. */
export function sentencesOf({ captions, requests }: PlayedCase): readonly string[] {
  const rows = requests.flatMap(({ after }) => after.rows);
  return [...captions.keys(), ...rows.map((item) => ({ type: 'fact' as const, item }))]
    .filter((event) => event !== undefined)
    .map((event) => normalized(`${captionText(event, english)}\t${captionText(event, chinese)}`));
}
