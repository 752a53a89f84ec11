/** The planner's controls for adding lessons, examples and runs. */

import { useEffect, useState, type JSX } from 'react';
import { englishLecture } from '#i18n/en/lecture.ts';
import { COURSE_LESSONS } from '#protocol/course/outline.ts';
import { isRunLesson, lessonNameOfRun, runNameOf } from '#protocol/course/run-scene.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { TextField } from '#web/shared/components/TextField.tsx';
import { CHAPTERS, lessonsNamed, PATHS } from '#web/shared/course/course-catalog.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import {
  EXAMPLES,
  lectureOf,
  nameInLink,
  totalMinutes,
} from '#web/features/course/lecture/lectures.ts';
import { useLocalizeLessonText } from '#web/features/course/Sentence.tsx';
import { RunFiles } from '#web/features/runs/RunFiles.tsx';
import { useSavedRuns } from '#web/features/runs/use-saved-runs.ts';

interface PlanProps {
  readonly chosen: readonly string[];
  readonly onAdd: (names: readonly string[]) => void;
}

interface Choice {
  readonly title: string;
  readonly lessons: readonly string[];
}

interface PickerProps extends PlanProps {
  readonly label: string;
  readonly addLabel: string;
  readonly all: readonly Choice[];
}

/** Adding takes a button press, because arrow keys change a closed list's value. */
function Picker({ label, addLabel, all, chosen, onAdd }: PickerProps): JSX.Element {
  const { planner } = useMessages(englishLecture);
  const [picked, setPicked] = useState(0);
  const isNew = ({ lessons }: Choice): boolean => lessons.some((name) => !chosen.includes(name));
  // Once a choice has been added, the list moves on to the next one.
  const current = all.slice(picked).find(isNew) ?? all.find(isNew);
  const optionOf = (choice: Choice): readonly [number, string] => [
    all.indexOf(choice),
    planner.choice(choice.title, totalMinutes(lectureOf(choice.lessons).scenes)),
  ];
  return (
    <Row className="lecture-picker">
      <Select
        aria-label={label}
        value={current ? all.indexOf(current) : 0}
        onChange={setPicked}
        options={current ? all.filter(isNew).map(optionOf) : [[0, planner.allAdded]]}
      />
      <Button
        aria-disabled={current === undefined}
        onClick={() => current && onAdd(current.lessons)}
      >
        {addLabel}
      </Button>
    </Row>
  );
}

function LinkField({ onAdd }: Pick<PlanProps, 'onAdd'>): JSX.Element {
  const { planner } = useMessages(englishLecture);
  const [link, setLink] = useState('');
  const [refused, setRefused] = useState<string>();
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        const name = nameInLink(link);
        if (name === undefined) return setRefused(link);
        setRefused(undefined);
        setLink('');
        onAdd([name]);
      }}
    >
      <Row align="end">
        <TextField label={planner.link} value={link} onChange={setLink} />
        <Button type="submit">{planner.addLink}</Button>
      </Row>
      {refused === link && <p role="alert">{planner.badLink}</p>}
    </form>
  );
}

interface MissingNoticeProps {
  readonly name: string;
  readonly refresh: () => Promise<void>;
}

/** Reads the list again first, because a file or another tab's rename reaches the plan earlier. */
function MissingNotice({ name, refresh }: MissingNoticeProps): JSX.Element | undefined {
  const { planner } = useMessages(englishLecture);
  const [isChecked, setChecked] = useState(false);
  useEffect(() => {
    void refresh().then(() => setChecked(true));
  }, [refresh]);
  if (!isChecked) return undefined;
  return (
    <Card padding="compact" tone="danger" role="alert" className="lecture-missing">
      {planner.missingRun(name)}
    </Card>
  );
}

function Runs(plan: PlanProps): JSX.Element | undefined {
  const { planner } = useMessages(englishLecture);
  const { runs, hasFailed, refresh } = useSavedRuns();
  const isAdding = useAppState((state) => state.addingRuns !== undefined);
  if (runs === undefined && !hasFailed) return undefined;
  const names = new Set(runs?.map(({ name }) => name));
  const planned = plan.chosen.filter(isRunLesson).map(runNameOf);
  const missing = planned.filter((name) => !isAdding && !names.has(name));
  const all = (runs ?? [])
    .filter(({ name, standing }) => name !== '' && standing === undefined)
    .map(({ name }) => ({ title: name, lessons: [lessonNameOfRun(name)] }));
  return (
    <>
      {all.length > 0 && (
        <Picker {...plan} label={planner.run} addLabel={planner.addRun} all={all} />
      )}
      {all.length + planned.length === 0 && <p className="quiet">{planner.noRuns}</p>}
      {missing.map((name) => (
        <MissingNotice key={name} name={name} refresh={refresh} />
      ))}
      <p>{planner.takeRuns}</p>
      <RunFiles />
    </>
  );
}

export function ScenePickers(plan: PlanProps): JSX.Element {
  const { planner } = useMessages(englishLecture);
  const localize = useLocalizeLessonText();
  const [lessons = [], examples = []] = [lessonsNamed(COURSE_LESSONS), EXAMPLES].map((list) =>
    list.map(({ name, title }) => ({ title: localize(title)[1], lessons: [name] })),
  );
  const course = [
    ...lessons,
    ...CHAPTERS.map((chapter) => ({
      title: planner.chapter + localize(chapter.title)[1],
      lessons: chapter.lessons,
    })),
    // The short path's title states the time that it takes to read alone.
    ...PATHS.map((path) => ({
      title: planner.path + (path.id === 'short' ? planner.shortPath : localize(path.title)[1]),
      lessons: path.lessons,
    })),
  ];
  return (
    <Stack gap={8} className="lecture-pickers">
      <Picker {...plan} label={planner.lesson} addLabel={planner.add} all={course} />
      <Picker {...plan} label={planner.example} addLabel={planner.addExample} all={examples} />
      <LinkField onAdd={plan.onAdd} />
      <Runs {...plan} />
    </Stack>
  );
}
