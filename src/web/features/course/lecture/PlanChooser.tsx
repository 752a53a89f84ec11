/** The planner's controls for choosing, naming, starting and deleting plans. */

import { useRef, useState, type JSX } from 'react';
import { englishLecture } from '#i18n/en/lecture.ts';
import { englishRunFiles } from '#i18n/en/run-files.ts';
import { PLAN_NAME_MAX, type Plan } from '#protocol/course/plan.ts';
import { dateText } from '#protocol/date-text.ts';
import type { OpenPlan } from '#web/features/course/lecture/use-open-plan.ts';
import { planTitle } from '#web/features/runs/plan-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { DeleteQuestion } from '#web/shared/components/DeleteQuestion.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { NameField } from '#web/shared/components/NameField.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface PlanChooserProps {
  readonly plans: readonly Plan[];
  readonly plan: OpenPlan;
  /** Moves the focus away from a control that is about to disappear. */
  readonly onLeave: () => void;
}

export function PlanChooser({ plans, plan, onLeave }: PlanChooserProps): JSX.Element | undefined {
  const messages = useMessages(englishLecture).planner.kept;
  const files = useMessages(englishRunFiles);
  const { stored, lecture } = plan;
  const deleteButton = useRef<HTMLButtonElement>(null);
  /** The ID of the plan that the question is about. */
  const [asked, setAsked] = useState<string>();
  const isLinked = stored === undefined && lecture.scenes.length > 0;
  if (plans.length === 0 && !isLinked) return undefined;
  const options = plans.map((each) => {
    const option = messages.option(planTitle(each, files), each.scenes.length);
    return [each.id, each.isSeparate ? `${option} · ${messages.editedOnBoth}` : option] as const;
  });
  const answer = (agreed: boolean): void => {
    setAsked(undefined);
    if (!agreed) return deleteButton.current?.focus();
    onLeave();
    plan.remove();
  };
  return (
    <Stack gap={8} className="lecture-plans">
      <Row className="lecture-picker">
        <Select
          aria-label={messages.list}
          value={stored?.id ?? ''}
          options={stored ? options : [['', isLinked ? messages.linked : messages.new], ...options]}
          onChange={(id) => plan.open(plans.find((each) => each.id === id))}
        />
        <Button onClick={() => plan.open(undefined)}>{messages.new}</Button>
      </Row>
      <Row align="end">
        <NameField
          label={messages.name}
          name={stored?.name ?? ''}
          maxLength={PLAN_NAME_MAX}
          grows
          onName={plan.rename}
        />
        {stored && (
          <Button
            actsOnce
            ref={deleteButton}
            variant="text"
            aria-expanded={asked === stored.id}
            onClick={() => setAsked(stored.id)}
          >
            {messages.delete}
          </Button>
        )}
      </Row>
      {stored && asked === stored.id && (
        <DeleteQuestion
          question={messages.confirm(planTitle(stored, files))}
          cancelText={files.cancel}
          confirmText={messages.deleteNow}
          onAnswer={answer}
        />
      )}
      {stored?.isSeparate && (
        <Card padding="compact" tone="warning">
          {messages.separate(dateText(stored.editedAt))}
        </Card>
      )}
      {plans.some(({ isUnsaved }) => isUnsaved) && (
        <Card padding="compact" tone="danger" role="alert">
          {messages.unsaved}
        </Card>
      )}
    </Stack>
  );
}
