/** Suggests what to do at the end of the chosen path. */

import type { JSX } from 'react';
import { englishCourse } from '#i18n/en/course.ts';
import type { LessonGroup } from '#protocol/course/catalog.ts';
import type { PathId } from '#protocol/course/outline.ts';
import { OpenLessonLink } from '#web/features/course/OpenLessonLink.tsx';
import { lessonsNamed, minutesOf, pathOf, PATHS } from '#web/shared/course/course-catalog.ts';
import { savedStepOf } from '#web/features/course/page/next-lesson.ts';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/features/course/page/path-end.css';

interface SuggestionProps {
  readonly group: LessonGroup;
  /** The path to switch to, if the group is one. */
  readonly path?: PathId;
}

/** Links to the first unfinished lesson of a group, if it has one. */
function Suggestion({ group, path }: SuggestionProps): JSX.Element | undefined {
  const messages = useMessages(englishCourse);
  const progress = useAppState((state) => state.course);
  const left = group.lessons.filter((name) => progress.lessons[name]?.done !== true);
  const [first] = lessonsNamed(left);
  if (first === undefined) return undefined;
  const duration = messages.duration(minutesOf(left));
  return (
    <OpenLessonLink name={first.name} stepIndex={savedStepOf(first, progress)} path={path}>
      <strong>
        <Sentence text={group.title} />
      </strong>{' '}
      <small>{left.length < group.lessons.length ? messages.timeLeft(duration) : duration}</small>{' '}
      <Sentence text={group.summary} />
    </OpenLessonLink>
  );
}

/** Renders nothing unless the lesson `name` ends the chosen path or its extra lessons. */
export function PathEnd({ name }: { readonly name: string }): JSX.Element | undefined {
  const messages = useMessages(englishCourse);
  const localize = useLocalizeLessonText();
  const { id: chosen, title, lessons, end } = pathOf(useAppState(({ course }) => course.path));
  const { summary, extra, page } = end;
  if (name !== lessons.at(-1) && name !== extra?.lessons.at(-1)) return undefined;
  const next = PATHS.find(({ id }) => id === end.path);
  return (
    <section className="path-end" aria-label={messages.whatNext}>
      {name === lessons.at(-1) && (
        <p>
          <strong>{messages.endOfPath(localize(title)[1])}</strong> <Sentence text={summary} />
        </p>
      )}
      {chosen === 'short' && name === lessons.at(-1) && (
        <PageLink to={{ page: 'course', path: 'rules' }}>
          <strong>{messages.recap.title}</strong> <span>{messages.recap.about}</span>
        </PageLink>
      )}
      {extra !== undefined && name === lessons.at(-1) && <Suggestion group={extra} />}
      {next !== undefined && <Suggestion group={next} path={next.id} />}
      {page === 'examples' && (
        <PageLink to={{ page }}>
          <strong>{messages.examples.title}</strong> <span>{messages.examples.about}</span>
        </PageLink>
      )}
    </section>
  );
}
