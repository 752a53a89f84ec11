/** Splits texts and queries into the words of the search index. */

const RUN = /\p{Script=Han}+|[\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Greek}\d-]+|\p{L}+/gu;
const HAN = /\p{Script=Han}/u;
const PARTS = /-+|(?<=\p{Ll})(?=\p{Lu})|(?<=\p{L}{3})(?=\d)/u;
const STOP_WORDS: ReadonlySet<string> = new Set(
  `a about an and are at be by can did do does for get got happen happens has have how i in is it
  me mean means my of on or s should t that the there this to vs was we what when why will with you
  all am any as but each he her him his its itself just our she so still than their them
  themselves then these they those us very were which would your re m ve
  都 也 还 就 又 各 各自 自己 们 他 他们 它们 我们 你 这 那 这个 那个 吧 是不是 会不会 能不能
  的 了 是 吗 呢 啊 和 与 在 我 它 给 会 能 有 要 可以 啥 什么 为什么 为啥 如何 怎么 怎样 怎么样 怎么办
  意思`.split(/\s+/),
);

const segmenter = new Intl.Segmenter('zh', { granularity: 'word' });

export const isChinese = (word: string): boolean => HAN.test(word);

const runsOf = (text: string): readonly string[] => text.normalize('NFKC').match(RUN) ?? [];

const partsOf = (run: string): string[] => run.split(PARTS).filter((part) => part !== '');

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

/** Returns a text's stems and Chinese characters in order, to compare it with a phrase. */
export const unitsOf = (text: string): readonly string[] =>
  runsOf(text.toLowerCase()).flatMap((run) =>
    isChinese(run) ? Array.from(run) : partsOf(run).map(stem),
  );

/** Returns one word for a whole title or query, which no ordinary word is a prefix of. */
export const nameWord = (text: string): string => `"${unitsOf(text).join('')}"`;

/**
 * Returns the words to index. A compound such as "PreVote" counts both whole and in parts. Chinese
 * counts as pairs of characters, because the browser's dictionary lacks words such as 脑裂.
 * @param withCharacters whether single Chinese characters count too. Long texts have most of them.
 */
export const indexedWords = (text: string, withCharacters: boolean): string[] =>
  runsOf(text).flatMap((run) => {
    if (isChinese(run)) return [...(withCharacters ? Array.from(run) : []), ...pairsOf(run)];
    const parts = partsOf(run);
    return parts.length > 1 ? [...parts, parts.join('')] : parts;
  });

/** Returns the pieces of a run that remain without its fillers. */
function withoutFillers(run: string): readonly string[] {
  if (!isChinese(run)) return partsOf(run).filter((word) => !STOP_WORDS.has(word));
  const kept = Array.from(segmenter.segment(run), ({ segment }) =>
    STOP_WORDS.has(segment) ? ' ' : segment,
  );
  return runsOf(kept.join(''));
}

/** Returns the words of a query in lowercase, without fillers unless it has nothing else. */
export function queryWords(query: string): readonly string[] {
  const runs = runsOf(query.toLowerCase());
  const meaningful = runs.flatMap(withoutFillers);
  return (meaningful.length > 0 ? meaningful : runs.flatMap(partsOf)).flatMap((word) =>
    isChinese(word) && word.length > 2 ? pairsOf(word) : word,
  );
}
