/** A lesson's texts, and the files that pair each of them with its translation. */

/** Translations of a text by language tag (`en`, `zh-CN`). The file's own language comes first. */
export type LessonText = Readonly<Record<string, string>>;

/** The language tag for "undetermined". Text with this tag never has markup. */
export const USER_TEXT_TAG = 'und';

/** Wraps text that the user has typed, such as the name of a run or a bookmark. */
export const userText = (text: string): LessonText => ({ [USER_TEXT_TAG]: text });

interface NamedLine {
  readonly name: string;
  /** Empty if nothing follows the colon. */
  readonly value: string;
  /** Whether it lacks the usual colon and space, so that it may also be a word such as a URL. */
  readonly isLoose: boolean;
}

/** Splits a `name: value` line. The colon may be the Chinese one, and needs no space after it. */
export function splitNamedLine(line: string): NamedLine | undefined {
  const [, name, rest] = /^([A-Za-z][A-Za-z0-9-]*)([:：].*)$/.exec(line.trim()) ?? [];
  if (name === undefined || rest === undefined) return undefined;
  return { name, value: rest.slice(1).trim(), isLoose: !/^:(?:\s|$)/.test(rest) };
}

export const isLanguageTag = (text: string): boolean =>
  /^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$/.test(text);

export const linesOf = (text: string): readonly string[] =>
  text.replace(/^\uFEFF/, '').split(/\r?\n/);

/** Splits a line of a translation file, if it has a language and a text. */
function splitTextLine(line: string): NamedLine | undefined {
  const found = splitNamedLine(line);
  return found?.value && (!found.isLoose || isLanguageTag(found.name)) ? found : undefined;
}

interface TranslatedText {
  /** 1-based line of the original text in the translation file. */
  readonly line: number;
  readonly original: string;
  readonly language: string;
  readonly text: string;
}

/** Parses a translation file. Its first pair establishes the language of the originals. */
export function readTranslation(file: string): readonly TranslatedText[] {
  const pairs: TranslatedText[] = [];
  let source: string | undefined;
  let original: { readonly line: number; readonly original: string } | undefined;
  for (const [i, line] of linesOf(file).entries()) {
    const { name: language, value: text } = splitTextLine(line) ?? {};
    if (language === undefined || text === undefined) continue;
    source ??= language;
    if (language === source) original = { line: i + 1, original: text };
    else if (original !== undefined) pairs.push({ ...original, language, text });
  }
  return pairs;
}

/** Returns the 1-based lines of a translation file that continue a text, and so would be lost. */
export const wrappedLinesIn = (file: string): readonly number[] =>
  linesOf(file).flatMap((line, i, lines) =>
    /^\s*(?:#|$|[\w-]+[:：]\s*$)/.test(line) ||
    splitTextLine(line) !== undefined ||
    splitTextLine(lines[i - 1] ?? '') === undefined
      ? []
      : [i + 1],
  );

/** Returns a function that finds a text's translations by language. The first for each counts. */
export function translationsIn(
  files: readonly string[],
): (original: string) => ReadonlyMap<string, string> {
  const found = new Map<string, Map<string, string>>();
  for (const { original, language, text } of files.flatMap(readTranslation)) {
    const texts = found.get(original) ?? new Map<string, string>();
    if (!texts.has(language)) found.set(original, texts.set(language, text));
  }
  return (original) => found.get(original) ?? new Map();
}

/** Returns a lesson with each translation inserted below its text. */
export function withTranslations(lesson: string, files: readonly string[]): string {
  const translationsOf = translationsIn(files);
  // A lesson may use only the languages of its title, even if a file leaves the title out.
  const languages = files.flatMap(readTranslation).map(({ language }) => language);
  return linesOf(lesson)
    .flatMap((line) => {
      const { name: keyword, value = '' } = splitNamedLine(line) ?? {};
      if (value === '') return [line];
      const defaults = keyword === 'lesson' ? languages.map((tag) => [tag, value] as const) : [];
      const found = [...new Map([...defaults, ...translationsOf(value)])];
      return [line, ...found.map(([language, text]) => `  ${language}: ${text}`)];
    })
    .join('\n');
}
