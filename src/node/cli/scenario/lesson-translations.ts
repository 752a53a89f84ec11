/** Finds the translation files of a lesson, such as `zh-CN/NAME.txt` beside `NAME.play`. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';

import { readScript } from '#base/files/script.ts';
import { isLanguageTag } from '#protocol/lesson-text.ts';

export function readTranslations(lessonFile: string): readonly string[] {
  const folder = dirname(lessonFile);
  const name = `${basename(lessonFile, extname(lessonFile))}.txt`;
  return readdirSync(folder)
    .filter((language) => isLanguageTag(language) && existsSync(join(folder, language, name)))
    .flatMap((language) => {
      const read = readScript(readFileSync(join(folder, language, name)), { lessons: true });
      if (read.type === 'ok') return [read.text];
      console.error(`${join(folder, language, name)}: ${read.message}`);
      return [];
    });
}
