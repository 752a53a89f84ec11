/** Collects the texts that the site's search covers, in every language, and indexes them. */

import { existsSync } from 'node:fs';
import { mean } from 'd3';
import MiniSearch, { type AsPlainObject } from 'minisearch';

import { elementAt } from '#base/assert.ts';
import { englishEtcdTerms } from '#i18n/en/etcd-terms.ts';
import { englishExamples } from '#i18n/en/examples.ts';
import { englishRaftTerms } from '#i18n/en/raft-terms.ts';
import { LOCALES } from '#i18n/locales.ts';
import type { LessonText } from '#protocol/lesson-text.ts';
import { isQuiz, type LessonStep } from '#runtime/lessons/lesson.ts';
import { courseTerms, type TaughtTerm } from '#web/features/course/glossary/course-terms.ts';
import type { DocumentNode } from '#web/features/docs/document-tree.ts';
import { indexOptions, type SearchIndex, type Topic } from '#web/features/search/search-index.ts';
import { puzzleRoute } from '#web/shared/course/puzzle-catalog.ts';

import { EXAMPLE_IDS, exampleText, parseExample } from '../docs/catalogs.ts';
import { readContentFile } from '../docs/content-file.ts';
import { OUTLINE, readCourseLesson, translationFiles } from '../docs/course-catalog.ts';
import { puzzleIds, readPuzzleView } from '../docs/puzzle-catalog.ts';
import { renderDocs, type RenderedDocument } from '../vite/docs-render.ts';

interface Entry {
  readonly topic: Topic;
  /** Counts for less than the title, and more than the text. */
  readonly keywords: string;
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
        keywords: [name, ...formsOf(terms.filter((term) => term.lesson === name))].join('\n'),
        steps: lesson.steps.map(stepText),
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
  const entries = [
    ...lessonEntries(catalogs.flatMap(({ terms }) => terms)),
    ...exampleEntries(catalogs),
    ...puzzleEntries(),
    ...termEntries(catalogs),
    ...manualEntries(),
  ];
  const stepCount = Math.max(...entries.map(({ steps = [] }) => steps.length));
  const engine = new MiniSearch(indexOptions(stepCount));
  for (const [id, { topic, keywords, text, steps = [] }] of entries.entries()) {
    const title = allOf([topic.title]);
    engine.add({ id, title, keywords, text, ...Object.fromEntries(steps.entries()) });
  }
  return {
    topics: entries.map(({ topic }) => topic),
    terms: termVersions(catalogs).map(({ versions }) => ({
      forms: formsOf(versions),
      lesson: elementAt(versions, 0).lesson,
    })),
    stepCount,
    words: JSON.stringify(withOwnAverages(engine.toJSON())),
  };
}
