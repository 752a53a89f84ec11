/** The ready-made lectures, and the planner, in which teachers put together their own. */

import { useRef, type JSX, type RefObject } from 'react';
import { elementAt } from '#base/assert.ts';
import { englishLecture } from '#i18n/en/lecture.ts';
import type { Lecture, Scene } from '#protocol/course/lecture.ts';
import type { Plan } from '#protocol/course/plan.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useAppState, useMessages, usePage } from '#web/shared/hooks/playground-context.ts';
import { useLinkError } from '#web/shared/hooks/use-link-error.ts';
import { usePlans } from '#web/shared/hooks/use-plans.ts';
import { formatRoute } from '#web/store/navigation/route.ts';
import { CopyButton } from '#web/shared/components/CopyButton.tsx';
import {
  presentLecture,
  READY_LECTURES,
  sceneName,
  totalMinutes,
} from '#web/features/course/lecture/lectures.ts';
import { PlanChooser } from '#web/features/course/lecture/PlanChooser.tsx';
import { ScenePickers } from '#web/features/course/lecture/ScenePickers.tsx';
import { Schedule } from '#web/features/course/lecture/Schedule.tsx';
import { useOpenPlan } from '#web/features/course/lecture/use-open-plan.ts';
import { plannerRoute } from '#web/features/course/lesson-list.ts';
import { Sentence, useLocalizeLessonText } from '#web/features/course/Sentence.tsx';

const QUOTED_MAX = 120;

function LectureButtons({ lecture }: { readonly lecture: Lecture }): JSX.Element {
  const messages = useMessages(englishLecture);
  const { opening } = useMessages().lesson;
  const { playground } = usePage();
  const isOpening = useAppState(
    (state) => state.lecture?.id === lecture.id && state.lessonOpening !== undefined,
  );
  const isReadyMade = READY_LECTURES.includes(lecture);
  const start = isReadyMade ? messages.start : messages.planner.start;
  const query = formatRoute(
    '',
    isReadyMade ? { page: 'playground', lecture: lecture.id } : plannerRoute(lecture.id),
  );
  return (
    <Row wrap>
      <Button variant="primary" onClick={() => presentLecture(playground, lecture)}>
        {isOpening ? opening : start}
      </Button>
      <Button onClick={() => playground.actions.showSheets(lecture)}>{messages.printPlan}</Button>
      <CopyButton label={messages.copyLink} text={new URL(query, location.href).href} />
    </Row>
  );
}

export function ReadyLecture({ lecture }: { readonly lecture: Lecture }): JSX.Element {
  const messages = useMessages(englishLecture);
  const { playground } = usePage();
  const localize = useLocalizeLessonText();
  const startButton = ({ title, lesson, steps }: Scene): JSX.Element => (
    <Button
      variant="text"
      aria-label={`${messages.startHere}: ${localize(title)[1]}`}
      onClick={() =>
        presentLecture(playground, lecture, { name: lesson, stepIndex: elementAt(steps, 0) - 1 })
      }
    >
      {messages.startHere}
    </Button>
  );
  return (
    <Card as="section" padding="normal">
      <h2>{lecture.title ? <Sentence text={lecture.title} /> : lecture.id}</h2>
      <p>{messages.about}</p>
      <LectureButtons lecture={lecture} />
      <Schedule lecture={lecture} controls={startButton} />
    </Card>
  );
}

interface PlanEditorProps {
  readonly plans: readonly Plan[];
  readonly card: RefObject<HTMLElement | null>;
}

function PlanEditor({ plans, card }: PlanEditorProps): JSX.Element {
  const { planner, total } = useMessages(englishLecture);
  const localize = useLocalizeLessonText();
  const plan = useOpenPlan(plans);
  const { lecture, editScenes } = plan;
  const names = lecture.scenes.map(sceneName);
  const focusPicker = (): void =>
    card.current
      ?.querySelector<HTMLElement>('.lecture-pickers select')
      ?.focus({ preventScroll: true });
  const editAndLeave: typeof editScenes = (change) => {
    // The focused button is about to disappear.
    focusPicker();
    editScenes(change);
  };
  const controls = (scene: Scene, at: number): JSX.Element => {
    const [, title] = localize(scene.title);
    const name = sceneName(scene);
    const without = (all: readonly string[]) => all.filter((each) => each !== name);
    const moveButton = (to: number, label: string, icon: string): JSX.Element => (
      <Button
        variant="icon"
        aria-label={label}
        aria-disabled={!(to in names)}
        onClick={() => to in names && editScenes((all) => without(all).toSpliced(to, 0, name))}
      >
        {icon}
      </Button>
    );
    return (
      <Row gap={6}>
        {moveButton(at - 1, planner.up(title), '↑')}
        {moveButton(at + 1, planner.down(title), '↓')}
        <Button
          actsOnce
          variant="icon"
          aria-label={planner.remove(title)}
          onClick={() => editAndLeave(without)}
        >
          ×
        </Button>
      </Row>
    );
  };
  const unknown = plan.unknown.join(', ').slice(0, QUOTED_MAX);
  const linkError = useLinkError(plan.unknown.length > 0 ? planner.unknown(unknown) : undefined);
  return (
    <>
      <PlanChooser plans={plans} plan={plan} onLeave={focusPicker} />
      {linkError !== undefined && (
        <Card padding="compact" tone="danger" role="alert" className="lecture-error">
          {linkError}
        </Card>
      )}
      {names.length > 0 && <LectureButtons lecture={lecture} />}
      <ScenePickers
        chosen={lecture.scenes.map(({ lesson }) => lesson)}
        onAdd={(added) => editScenes((all) => [...all, ...added])}
      />
      {names.length > 0 && <Schedule lecture={lecture} controls={controls} />}
      <Row className="lecture-total">
        <span role="status">
          {names.length > 0 ? <b>{total(totalMinutes(lecture.scenes))}</b> : planner.empty}
        </span>
      </Row>
      {names.length === 0 &&
        READY_LECTURES.map(({ id, title, scenes }) => (
          <Button key={id} onClick={() => editAndLeave(() => scenes.map(sceneName))}>
            {planner.customize(title ? localize(title)[1] : id)}
          </Button>
        ))}
    </>
  );
}

export function Planner(): JSX.Element {
  const { planner } = useMessages(englishLecture);
  const card = useRef<HTMLElement>(null);
  const plans = usePlans();
  return (
    <Card ref={card} as="section" padding="normal" aria-label={planner.title} aria-busy={!plans}>
      <h2>{planner.title}</h2>
      <p>{planner.about}</p>
      {plans ? (
        <PlanEditor plans={plans} card={card} />
      ) : (
        <p className="quiet">{planner.loading}</p>
      )}
    </Card>
  );
}
