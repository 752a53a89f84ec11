/** Parses the value of `picture:`. */

import { OBJECT_ARGUMENTS, type ObjectChoice } from '#protocol/data/objects.ts';
import {
  CLUSTER_PICTURE,
  PICTURE_DETAILS,
  PICTURE_PANELS,
  type LessonPicture,
} from '#protocol/lesson-picture.ts';
import { LessonSyntaxError, listOf } from '#runtime/lessons/directives.ts';
import type { LessonDirective } from '#runtime/lessons/lesson-lines.ts';

const OBJECT_SYNTAX = Object.entries(OBJECT_ARGUMENTS).map((words) => words.join(' ').trim());
const isObjectType = (name: string): name is ObjectChoice['type'] =>
  Object.hasOwn(OBJECT_ARGUMENTS, name);

function readObjectChoice(part: string): ObjectChoice | undefined {
  // Released lessons call the quota `sizes`.
  const [type = '', argument = '', ...extra] = (part === 'sizes' ? 'quota' : part).split(/\s+/);
  if (!isObjectType(type) || extra.length > 0) return undefined;
  const syntax = OBJECT_ARGUMENTS[type];
  return syntax.startsWith('[') || (syntax === '') === (argument === '')
    ? { type, argument }
    : undefined;
}

export function readPicture({
  value,
  line,
}: Pick<LessonDirective, 'value' | 'line'>): LessonPicture {
  let picture = CLUSTER_PICTURE;
  for (const part of listOf(value, ',')) {
    const [name, argument, ...extra] = part.split(/\s+/);
    const detail = PICTURE_DETAILS.find((each) => each === part);
    const panel = PICTURE_PANELS.find((each) => each === name);
    const object = readObjectChoice(part);
    const takesPrefix = panel === 'keys' || panel === 'history';
    if (part === 'cluster' || part === 'no-cluster')
      picture = { ...picture, hasCluster: part === 'cluster' };
    else if (detail !== undefined) picture = { ...picture, details: [...picture.details, detail] };
    else if (object !== undefined)
      picture = { ...picture, objects: [...(picture.objects ?? []), object] };
    else if (name === 'value' && argument !== undefined && extra.length === 0)
      picture = { ...picture, valueKey: argument };
    else if (name === 'seen-by' && argument !== undefined && extra.length === 0)
      picture = { ...picture, seenBy: argument };
    else if (panel === undefined || extra.length > 0 || (argument !== undefined && !takesPrefix)) {
      const known = [
        'cluster',
        'no-cluster',
        ...PICTURE_DETAILS,
        'value KEY',
        'seen-by MEMBER',
        ...PICTURE_PANELS,
        ...OBJECT_SYNTAX,
      ];
      throw new LessonSyntaxError(line, `picture: cannot show "${part}": use ${known.join(', ')}`);
    } else if (picture.panel !== undefined)
      throw new LessonSyntaxError(line, `picture: has two panels, ${picture.panel} and ${panel}`);
    else picture = { ...picture, panel, prefix: argument ?? '' };
  }
  return picture;
}
