/** Chinese messages for the lesson player. */

import type { englishPlayer } from '#web/i18n/en/learning/player.ts';

export const chinesePlayer: typeof englishPlayer = {
  position: (step, steps) => `第 ${step} 步，共 ${steps} 步`,
  shortPosition: (step, steps) => `${step} / ${steps}`,
  allLessons: '全部课程',
  allExamples: '全部示例',
};
