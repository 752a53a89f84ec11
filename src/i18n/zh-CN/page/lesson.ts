/** Chinese messages about lessons that are needed outside of the player. */

import type { englishLesson } from '#i18n/en/page/lesson.ts';

export const chineseLesson: typeof englishLesson = {
  opening: '正在打开这一课…',
  link: '这一课，从这一步开始',
  linkExplained: '打开链接的人从你现在的位置开始。',
  linkQr: '这一课的链接二维码',
  paper: '打印教案',
};
