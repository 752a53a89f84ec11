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
  readonly onDeleteUnnamed: (ids: readonly string[]) => void;
}

const deletableIds = (runs: readonly SavedRun[]): readonly string[] =>
  runs.filter(({ name, openIn }) => name === '' && openIn === undefined).map(({ id }) => id);

export function RunsToolbar(props: RunsToolbarProps): JSX.Element {
  const { runs, matches, filter, onFilter, onDeleteUnnamed } = props;
  const messages = useMessages(englishRuns);
  const button = useRef<HTMLButtonElement>(null);
  // A run that another tab leaves or renames while the question is open does not join these.
  const [asked, setAsked] = useState<ReadonlySet<string>>();
  const isAsking = asked !== undefined;
  const askedAbout = (some: readonly SavedRun[]): readonly string[] =>
    deletableIds(some).filter((id) => asked?.has(id) ?? true);
  const ids = askedAbout(runs);
  const count = ids.length;
  if (isAsking && count === 0) setAsked(undefined);
  const answer = (agreed: boolean): void => {
    setAsked(undefined);
    if (agreed) onDeleteUnnamed(ids);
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
          <Button
            actsOnce
            ref={button}
            aria-expanded={isAsking}
            onClick={() => setAsked(new Set(ids))}
          >
            {messages.unnamed.delete}
          </Button>
        )}
      </Row>
      {isAsking && (
        <DeleteQuestion
          question={messages.unnamed.confirm(count, count - askedAbout(matches).length)}
          cancelText={messages.cancel}
          confirmText={messages.unnamed.deleteCount(count)}
          onAnswer={answer}
        />
      )}
    </>
  );
}
