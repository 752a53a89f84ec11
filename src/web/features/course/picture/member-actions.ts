import type { TaskActionView } from '#protocol/lesson-picture.ts';

/** Returns the unused actions whose lines name a member. */
export const actionsFor = (
  name: string,
  actions: readonly TaskActionView[],
): readonly TaskActionView[] =>
  actions.filter(
    ({ isUsed, lines }) => !isUsed && lines.some((line) => line.split(/[^\w-]+/).includes(name)),
  );
