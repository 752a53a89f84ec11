/** Parses `label:` directives, each with the `on:` and `when:` below it. */

import type { LabelPlace } from '#protocol/example-labels.ts';
import { LessonSyntaxError, readCondition } from '#runtime/lessons/directives.ts';
import type { LessonLabel } from '#runtime/lessons/lesson.ts';
import type { LessonDirective } from '#runtime/lessons/lesson-lines.ts';

export const LABEL_KEYWORDS = ['label', 'on', 'when'] as const;

function readPlace({ value, line }: LessonDirective): LabelPlace {
  const [, index, read, member] = /^(?:entry (\d{1,9}) on |(read) on )?(\S+)$/.exec(value) ?? [];
  if (member === undefined)
    throw new LessonSyntaxError(line, 'on: must be MEMBER, entry N on MEMBER or read on MEMBER');
  if (index !== undefined) return { type: 'entry', member, index: Number(index) };
  return { type: read === undefined ? 'member' : 'read', member };
}

/** Returns a condition that holds only if the label has something to point at. */
function presenceOf(place: LabelPlace): string {
  switch (place.type) {
    case 'history':
      return '';
    case 'member':
      return ` and (alive ${place.member} or dead ${place.member})`;
    case 'read':
      return ` and event read-confirmed on ${place.member}`;
    case 'entry':
      return ` and entry ${place.index} > 0 on ${place.member}`;
  }
}

export function readLabels(directives: readonly LessonDirective[]): readonly LessonLabel[] {
  const own = directives.filter(({ word }) => LABEL_KEYWORDS.some((each) => each === word));
  const labels: LessonLabel[] = [];
  for (let label = own.shift(); label !== undefined; label = own.shift()) {
    if (label.word !== 'label')
      throw new LessonSyntaxError(label.line, `${label.word}: must follow a label:`);
    const on = own[0]?.word === 'on' ? own.shift() : undefined;
    const when = own.shift();
    if (when?.word !== 'when') throw new LessonSyntaxError(label.line, 'label: needs a when:');
    const place: LabelPlace = on === undefined ? { type: 'history' } : readPlace(on);
    const value = `(${readCondition(when).text})${presenceOf(place)}`;
    labels.push({ text: label.text, place, when: readCondition({ ...when, value }) });
  }
  return labels;
}
