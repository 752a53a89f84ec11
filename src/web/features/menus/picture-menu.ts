/** The menu in which a presenter chooses a run's picture. */

import type { PictureMenuMessages } from '#i18n/en/picture-menu.ts';
import {
  isPictureKey,
  pictureText,
  type LessonPicture,
  type RunPicture,
} from '#protocol/lesson-picture.ts';
import type { MenuContent } from '#web/features/menus/menu-content.ts';
import type { MenuEntry } from '#web/shared/menu/menu-entry.ts';

const OBJECTS = ['leases', 'watches', 'locks', 'quota', 'backups'] as const;
const PANELS = ['log', 'keys', 'history', 'disks', 'safety'] as const;
const DETAILS = ['votes', 'timers', 'messages'] as const;

const entry = (id: string, text: string, isChecked: boolean, picture: string): MenuEntry => ({
  id,
  text,
  isChecked,
  run: ({ actions }) => actions.setPicture(picture),
});

/** @param isLecture whether the run is a lecture's copy, which is not saved */
export function pictureMenu(
  { picture, isAutomatic, bookmark, keys }: RunPicture,
  isLecture: boolean,
  words: PictureMenuMessages,
): MenuContent {
  const { objects = [], details, valueKey } = picture;
  const panel = picture.panel ?? (objects.length === 0 ? 'log' : undefined);
  const changed = (changes: Partial<LessonPicture>): string =>
    pictureText({ ...picture, ...changes });
  // There is room for one subject below the cluster.
  const nothing = { panel: undefined, prefix: '', objects: [] };
  const subjects = [
    ...PANELS.map((id) =>
      entry(id, words.parts[id], panel === id, changed({ ...nothing, panel: id })),
    ),
    ...OBJECTS.map((id) =>
      entry(
        id,
        words.parts[id],
        objects.some(({ type }) => type === id),
        changed({ ...nothing, objects: [{ type: id, argument: '' }] }),
      ),
    ),
  ];
  const values = [...new Set([valueKey ?? '', ...keys])].filter(isPictureKey).map((key) => {
    const isOn = key === valueKey;
    return entry(
      `value ${key}`,
      words.value(key),
      isOn,
      changed({ valueKey: isOn ? undefined : key }),
    );
  });
  const additions = DETAILS.map((id) => {
    const isOn = details.includes(id);
    const others = details.filter((each) => each !== id);
    return entry(id, words.parts[id], isOn, changed({ details: isOn ? others : [...others, id] }));
  });
  const saved = bookmark === undefined ? words.forRun : words.forBookmark(bookmark);
  return {
    title: isLecture ? words.forLecture : saved,
    groups: [
      [entry('automatic', words.automatic, isAutomatic, '')],
      subjects,
      [...values, ...additions],
    ],
    parent: undefined,
  };
}
