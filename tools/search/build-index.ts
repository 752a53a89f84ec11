/** Collects the texts that the site's search covers, in every language, and indexes them. */

import { existsSync } from 'node:fs';
import { mean } from 'd3';
import MiniSearch, { type AsPlainObject } from 'minisearch';

import { englishEtcdTerms } from '#i18n/en/etcd-terms.ts';
import { englishExamples } from '#i18n/en/examples.ts';
import { englishRaftTerms } from '#i18n/en/raft-terms.ts';
import { LOCALES } from '#i18n/locales.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import { isQuiz, type LessonStep } from '#runtime/lessons/lesson.ts';
import { courseTerms, type TaughtTerm } from '#web/features/course/glossary/course-terms.ts';
import type { DocumentNode } from '#web/features/docs/document-tree.ts';
import { meaningFinder } from '#web/features/search/meanings.ts';
import { indexOptions, type SearchIndex, type Topic } from '#web/features/search/search-index.ts';
import { indexedWords, nameWord } from '#web/features/search/words.ts';
import { puzzleRoute } from '#web/shared/course/puzzle-catalog.ts';

import { EXAMPLE_IDS, exampleText, parseExample } from '../docs/catalogs.ts';
import { readContentFile } from '../docs/content-file.ts';
import { OUTLINE, readCourseLesson, translationFiles } from '../docs/course-catalog.ts';
import { puzzleIds, readPuzzleView } from '../docs/puzzle-catalog.ts';
import { renderDocs, type RenderedDocument } from '../vite/docs-render.ts';
import { addressOf, phrasesOf, readHints, readSynonyms } from './hints.ts';

interface Entry {
  readonly topic: Topic;
  /** Counts for less than the title, and more than the text. */
  readonly keywords: string;
  /** The forms of the glossary terms that a lesson teaches. */
  readonly terms?: readonly string[];
  readonly text?: string;
  readonly steps?: readonly string[];
}

/** What the catalogs of one language contribute. */
interface Catalogs {
  readonly tag: string;
  readonly terms: readonly TaughtTerm[];
  readonly summaries: Readonly<Record<string, string>>;
}

const ROOT = new URL('../../', import.meta.url);
const SHORT_FIELDS: ReadonlySet<string> = new Set(['title', 'keywords', 'hints']);

async function readCatalogs({ tag }: { readonly tag: string }): Promise<Catalogs> {
  const translated = async <T>(name: string, english: T): Promise<T> => {
    const file = new URL(`src/i18n/${tag}/${name}.ts`, ROOT);
    if (tag === 'en' || !existsSync(file)) return english;
    // The compiler checks each translation against the English messages.
    const { messages } = (await import(file.href)) as { readonly messages: Partial<T> };
    return { ...english, ...messages };
  };
  const terms = courseTerms({
    ...(await translated('raft-terms', englishRaftTerms)),
    ...(await translated('etcd-terms', englishEtcdTerms)),
  });
  return { tag, terms, summaries: (await translated('examples', englishExamples)).summaries };
}

const allOf = (texts: readonly (LessonText | undefined)[]): string =>
  [...new Set(texts.flatMap((text) => Object.values(text ?? {})))].join('\n');

const stepText = ({ text, because }: LessonStep): string => allOf([text, because]);

const formsOf = (terms: readonly TaughtTerm[]): readonly string[] => [
  ...new Set(
    terms.flatMap(({ name, aliases, common = [] }) => [
      name,
      ...aliases,
      ...(common === true ? [] : common),
    ]),
  ),
];

const lessonEntries = (terms: readonly TaughtTerm[]): readonly Entry[] =>
  OUTLINE.chapters
    .flatMap(({ lessons }) => lessons)
    .flatMap((name) => {
      const lesson = readCourseLesson(name);
      if (lesson === undefined) return [];
      const kind = isQuiz(lesson) ? 'quiz' : 'lesson';
      return {
        topic: { kind, title: lesson.title, place: { type: 'lesson', name } },
        keywords: name,
        terms: formsOf(terms.filter((term) => term.lesson === name)),
        text: allOf(lesson.steps.map(({ because }) => because)),
        steps: lesson.steps.map(({ text }) => allOf([text])),
      };
    });

const exampleEntries = (catalogs: readonly Catalogs[]): readonly Entry[] =>
  EXAMPLE_IDS.map((name) => {
    const { title, steps } = parseExample(exampleText(name), translationFiles(name));
    return {
      topic: { kind: 'example', title, place: { type: 'lesson', name } },
      keywords: [name, ...catalogs.map(({ summaries }) => summaries[name])].join('\n'),
      text: steps.map(stepText).join('\n'),
    };
  });

const puzzleEntries = (): readonly Entry[] =>
  puzzleIds().map((id) => {
    const { title, intro, goals, explanation } = readPuzzleView(id);
    return {
      topic: { kind: 'puzzle', title, place: { type: 'page', route: puzzleRoute(id) } },
      keywords: id,
      text: allOf([intro, ...goals, ...explanation]),
    };
  });

/** Returns each term in all of its languages. */
function termVersions(catalogs: readonly Catalogs[]) {
  const all = catalogs.flatMap(({ tag, terms }) => terms.map((term) => ({ ...term, tag })));
  const ids = new Set(all.map(({ id }) => id));
  return [...ids].map((id) => ({ id, versions: all.filter((term) => term.id === id) }));
}

const termEntries = (catalogs: readonly Catalogs[]): readonly Entry[] =>
  termVersions(catalogs).map(({ id, versions }) => ({
    topic: {
      kind: 'term',
      title: Object.fromEntries(versions.map(({ tag, label }) => [tag, label])),
      place: { type: 'page', route: { page: 'course', path: 'glossary', section: id } },
    },
    keywords: formsOf(versions).join('\n'),
    text: versions.map(({ means }) => means).join('\n'),
  }));

/** Joins each glossary term's forms with the everyday words that have its ID. */
async function synonymGroups(terms: readonly TaughtTerm[]): Promise<SearchIndex['synonyms']> {
  const groups = [
    ...terms.map((term) => [term.id, formsOf([term])] as const),
    ...(await readSynonyms()),
  ];
  return [...Map.groupBy(groups, ([id]) => id).values()]
    .map((group) => [...new Set(group.flatMap(([, phrases]) => phrases))])
    .filter((phrases) => phrases.length > 1);
}

const textOf = (node: DocumentNode, separator = ' '): string =>
  typeof node === 'string'
    ? node
    : (node.children ?? []).map((child) => textOf(child, separator)).join(separator);

/** Splits a document at its headings. The text above the first one stands for the document. */
function sectionEntries({ path, title, description, content }: RenderedDocument): readonly Entry[] {
  const route = { page: 'docs', path } as const;
  const entries: Entry[] = [];
  let topic: Topic = { kind: 'manual', title: { en: title }, place: { type: 'page', route } };
  let keywords = textOf({ tag: 'p', children: description });
  let text = '';
  for (const node of content) {
    const isHeading = typeof node !== 'string' && 'tag' in node && /^h[2-6]$/.test(node.tag);
    if (!isHeading) {
      text += `${textOf(node)}\n`;
      continue;
    }
    entries.push({ topic, keywords, text });
    const section = String(node.props?.['data-section']);
    const place = { type: 'page', route: { ...route, section } } as const;
    topic = { kind: 'manual', title: { en: textOf(node, '') }, parent: title, place };
    [keywords, text] = [title, ''];
  }
  return [...entries, { topic, keywords, text }];
}

const manualEntries = (): readonly Entry[] =>
  renderDocs({
    read: (file) => readContentFile(new URL(file, ROOT)),
    exists: (file) => existsSync(new URL(file, ROOT)),
  }).flatMap(({ documents }) => documents.flatMap(sectionEntries));

/**
 * Averages each field's length over the topics that have it. MiniSearch counts the others too, so
 * a lesson's step would seem very long, and its words would hardly score.
 */
function withOwnAverages(index: AsPlainObject): AsPlainObject {
  const topics = Object.values(index.fieldLength);
  const averageOf = (field: number): number =>
    mean(topics.map((lengths) => lengths[field] ?? 0).filter((length) => length > 0)) ?? 0;
  return { ...index, averageFieldLength: index.averageFieldLength.map((_, at) => averageOf(at)) };
}

export async function buildIndex(): Promise<SearchIndex> {
  const catalogs = await Promise.all(LOCALES.map(readCatalogs));
  const terms = catalogs.flatMap((catalog) => catalog.terms);
  const entries = [
    ...lessonEntries(terms),
    ...exampleEntries(catalogs),
    ...puzzleEntries(),
    ...termEntries(catalogs),
    ...manualEntries(),
  ];
  const stepCount = Math.max(...entries.map(({ steps = [] }) => steps.length));
  const synonyms = await synonymGroups(terms);
  const meaningsOf = meaningFinder(synonyms);
  const engine = new MiniSearch({
    ...indexOptions(stepCount),
    tokenize: (text, field = '') =>
      field === 'names'
        ? text.split('\n').map(nameWord)
        : [
            ...indexedWords(text, SHORT_FIELDS.has(field)),
            ...meaningsOf(text).map(({ word }) => word),
          ],
  });
  const allHints = await readHints();
  for (const [id, { topic, terms: taught = [], keywords, text, steps = [] }] of entries.entries()) {
    const title = allOf([topic.title]);
    const hints = allHints.flatMap((catalog) => catalog[addressOf(topic)] ?? []);
    const names =
      topic.kind === 'lesson'
        ? [addressOf(topic), ...hints.flatMap((each) => phrasesOf(each.keywords))]
        : [];
    engine.add({
      id,
      names: [title, ...taught, ...names].join('\n'),
      title,
      keywords: [keywords, ...taught].join('\n'),
      hints: hints.flatMap((each) => Object.values(each)).join('\n'),
      text,
      ...Object.fromEntries(steps.entries()),
    });
  }
  return {
    topics: entries.map(({ topic }) => topic),
    synonyms,
    stepCount,
    words: JSON.stringify(withOwnAverages(engine.toJSON())),
  };
}
