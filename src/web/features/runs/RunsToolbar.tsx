/** The filter of the Runs dialog, and the button that deletes the unnamed runs. */

import { useRef, useState, type JSX } from 'react';
import { englishRuns } from '#i18n/en/runs.ts';
import type { SavedRun } from '#protocol/saved-runs.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { DeleteQuestion } from '#web/shared/components/DeleteQuestion.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { VERBATIM } from '#web/shared/components/verbatim.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface RunsToolbarProps {
  readonly runs: readonly SavedRun[];
  /** The runs that pass the filter. */
  readonly matches: readonly SavedRun[];
  readonly filter: string;
  readonly onFilter: (text: string) => void;
  /** Must move the focus. */
  readonly onDeleteUnnamed: () => void;
}

const countDeletable = (runs: readonly SavedRun[]): number =>
  runs.filter(({ name, openIn }) => name === '' && openIn === undefined).length;

export function RunsToolbar(props: RunsToolbarProps): JSX.Element {
  const { runs, matches, filter, onFilter, onDeleteUnnamed } = props;
  const messages = useMessages(englishRuns);
  const button = useRef<HTMLButtonElement>(null);
  const [isAsking, setAsking] = useState(false);
  const count = countDeletable(runs);
  if (isAsking && count === 0) setAsking(false);
  const answer = (agreed: boolean): void => {
    setAsking(false);
    if (agreed) onDeleteUnnamed();
    else button.current?.focus();
  };
  return (
    <>
      <Row align="end" wrap>
        <label className="field field-grow">
          <span>{messages.filter}</span>
          <input
            type="search"
            value={filter}
            {...VERBATIM}
            onChange={(event) => onFilter(event.target.value)}
          />
        </label>
        {count > 0 && (
          <Button ref={button} aria-expanded={isAsking} onClick={() => setAsking(true)}>
            {messages.unnamed.delete}
          </Button>
        )}
      </Row>
      {isAsking && (
        <DeleteQuestion
          question={messages.unnamed.confirm(count, count - countDeletable(matches))}
          cancelText={messages.cancel}
          confirmText={messages.unnamed.deleteCount(count)}
          onAnswer={answer}
        />
      )}
    </>
  );
}
