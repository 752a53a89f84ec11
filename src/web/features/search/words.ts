/** Splits texts and queries into the words of the search index. */

const RUN = /\p{Script=Han}+|[\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Greek}\d-]+|\p{L}+/gu;
const HAN = /\p{Script=Han}/u;
const PARTS = /-+|(?<=\p{Ll})(?=\p{Lu})|(?<=\p{L}{3})(?=\d)/u;
const STOP_WORDS: ReadonlySet<string> = new Set(
  `a an and are be by can do does for how i in is it my of on or s the to vs what when why with
  的 了 是 吗 和 与 在 什么 为什么 如何 怎么 怎样`.split(/\s+/),
);

const segmenter = new Intl.Segmenter('zh', { granularity: 'word' });

export const isChinese = (word: string): boolean => HAN.test(word);

const runsOf = (text: string): readonly string[] => text.normalize('NFKC').match(RUN) ?? [];

const pairsOf = (run: string): string[] =>
  Array.from(run.matchAll(/(?=(..))/gu), ([, pair = '']) => pair);

/** Removes English endings, so that "retries" and "retry" are the same word. */
const stem = (word: string): string =>
  word
    .toLowerCase()
    .replace(/(?<=..[^su])s$/, '')
    .replace(/(?<=...)(?:ing|ed)$/, '')
    .replace(/(?<=..)e$/, '')
    .replace(/(?<=..)y$/, 'i')
    .replace(/(?<=..)([pt])\1$/, '$1');

/**
 * Returns the form in which the index stores a word. Chinese is spelled in digits, because
 * MiniSearch's tree scans a node's children one by one, and would have thousands at its root.
 */
export const storedForm = (word: string): string =>
  isChinese(word)
    ? word.replace(/./gu, (each) => `#${each.codePointAt(0)?.toString(32)}`)
    : stem(word);

/**
 * Returns the words to index. A compound such as "PreVote" counts both whole and in parts. Chinese
 * counts as characters and pairs, because the build and the browser may segment it differently.
 */
export const indexedWords = (text: string): string[] =>
  runsOf(text).flatMap((run) => {
    if (isChinese(run)) return [...Array.from(run), ...pairsOf(run)];
    const parts = run.split(PARTS).filter((part) => part !== '');
    return parts.length > 1 ? [...parts, parts.join('')] : parts;
  });

/** Returns the words of a query in lowercase, without fillers unless it has nothing else. */
export function queryWords(query: string): readonly string[] {
  const words = runsOf(query.toLowerCase())
    .flatMap((run) =>
      isChinese(run)
        ? Array.from(segmenter.segment(run), ({ segment }) => segment)
        : run.split(PARTS),
    )
    .filter((word) => word !== '');
  const meaningful = words.filter((word) => !STOP_WORDS.has(word));
  return (meaningful.length > 0 ? meaningful : words).flatMap((word) =>
    isChinese(word) && word.length > 2 ? pairsOf(word) : word,
  );
}
