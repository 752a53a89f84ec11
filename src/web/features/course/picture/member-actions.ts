import type { TaskActionView } from '#protocol/lesson-picture.ts';

const wordsOf = (texts: readonly string[]): string[] => texts.join(' ').split(/[^\w-]+/);

/**
 * Returns the unused actions whose lines name a member. A partition's line names every member, so
 * a label that names some members limits the action to those.
 */
export const actionsFor = (
  name: string,
  actions: readonly TaskActionView[],
): readonly TaskActionView[] =>
  actions.filter(({ isUsed, lines, label }) => {
    const labeled = wordsOf(Object.values(label)).filter((word) => /^etcd-\d+$/.test(word));
    return (
      !isUsed && wordsOf(lines).includes(name) && (labeled.length === 0 || labeled.includes(name))
    );
  });
