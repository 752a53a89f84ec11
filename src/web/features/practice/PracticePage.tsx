/** Endless problems at `?page=course/practice`. A problem's name may follow after a slash. */

import { useState, type JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import { englishPractice } from '#i18n/en/practice.ts';
import {
  PRACTICE_LEVELS,
  PRACTICE_TOPICS,
  type PracticeTopic,
  type ProblemId,
} from '#protocol/practice.ts';
import {
  linkTo,
  parseProblemName,
  problemName,
  problemRoute,
  randomSeed,
  TOPIC_CHOICES,
} from '#web/features/practice/addresses.ts';
import { Exercise } from '#web/features/practice/Exercise.tsx';
import { Generated } from '#web/features/practice/Generated.tsx';
import {
  chosenTopic,
  skillIn,
  withAnswer,
  withSkill,
  type Progress,
} from '#web/features/practice/progress.ts';
import { useProgress } from '#web/features/practice/use-progress.ts';
import { useSeededAddress } from '#web/features/practice/use-seeded-address.ts';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { PageLink } from '#web/shared/components/PageLink.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { UnsavedWarning } from '#web/shared/components/UnsavedWarning.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/features/practice/practice.css';

/** Mixed practice takes the topics in turn. */
function nextProblem(progress: Progress, previous?: ProblemId): ProblemId {
  const choice = chosenTopic(progress);
  const turn = previous
    ? (PRACTICE_TOPICS.indexOf(previous.topic) + 1) % PRACTICE_TOPICS.length
    : 0;
  const topic = choice === 'mixed' ? elementAt(PRACTICE_TOPICS, turn) : choice;
  return { topic, level: skillIn(progress, topic).level, seed: randomSeed() };
}

export function PracticePage({ name }: { readonly name: string }): JSX.Element {
  const words = useMessages(englishPractice);
  const { openPage } = useActions();
  const [progress, save, isUnsaved] = useProgress();
  const [first] = useState(() => nextProblem(progress));
  const [levelChange, setLevelChange] = useState(0);
  const linked = parseProblemName(name);
  const id = linked ?? first;
  const badName = useSeededAddress(name, linked !== undefined, problemRoute(id));
  const { level, right, answered } = skillIn(progress, id.topic);
  const open = (next: Progress, problem = nextProblem(next, id)): void => {
    save(next);
    openPage(problemRoute(problem));
  };
  const onAnswer = (isRight: boolean): void => {
    const next = withAnswer(progress, id, isRight);
    save(next);
    setLevelChange(skillIn(next, id.topic).level - level);
  };
  return (
    <Stack gap={12} className="practice">
      <PageHeading title={words.title} summary={words.about} />
      {isUnsaved && <UnsavedWarning text={words.unsaved} />}
      {badName !== undefined && <p role="alert">{words.badLink(badName)}</p>}
      <Row wrap gap={12} lineGap={4} data-keeps-focus>
        <Select
          isCompact
          aria-label={words.topic}
          value={chosenTopic(progress)}
          options={TOPIC_CHOICES.map((each) => [each, words.topics[each]])}
          onChange={(topic) => open({ ...progress, topic })}
        />
        <Select
          isCompact
          aria-label={words.difficulty}
          value={id.level}
          options={PRACTICE_LEVELS.map((each) => [each, words.levels[each]])}
          onChange={(chosen) => {
            const topics: readonly PracticeTopic[] =
              chosenTopic(progress) === 'mixed' ? PRACTICE_TOPICS : [id.topic];
            const change = { level: chosen, streak: 0 };
            const next = topics.reduce((all, topic) => withSkill(all, topic, change), progress);
            open(next, { ...id, level: chosen, seed: randomSeed() });
          }}
        />
        {answered > 0 && (
          <span className="practice-label">
            {words.score(words.topics[id.topic], right, answered)}
          </span>
        )}
      </Row>
      <Generated key={problemName(id)} start={(jobs) => jobs.problem(id)}>
        {(proven) => (
          <Exercise
            {...proven}
            link={linkTo(problemRoute(id))}
            note={levelChange ? words[levelChange > 0 ? 'levelUp' : 'levelDown'](level) : undefined}
            onAnswer={onAnswer}
            onNext={() => open(progress)}
          />
        )}
      </Generated>
      <p>
        <PageLink to={{ page: 'course', path: 'worksheet' }}>{words.worksheet.open}</PageLink>
      </p>
    </Stack>
  );
}
