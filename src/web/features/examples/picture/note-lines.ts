/** Breaks a label into lines that fit below a member's name in the narrowest layout. */

import { textWidth } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { NOTE_WIDTH } from '#web/features/cluster/drawing/member-label.ts';

export function noteLinesOf(text: string): readonly string[] {
  const lines: string[] = [];
  // Chinese has no spaces between words, so it also breaks after punctuation.
  for (const part of text.split(/(?<=[ ，：])/)) {
    const joined = `${lines.at(-1) ?? ''}${part}`;
    if (textWidth(joined.trim(), 1) > NOTE_WIDTH) lines.push(part);
    else lines.splice(-1, 1, joined);
  }
  return lines.map((line) => line.trim());
}
