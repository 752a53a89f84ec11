/**
 * The editor of "Can this happen?", where the user sketches a cluster state and checks whether it
 * is reachable.
 */

import { useState, type JSX } from 'react';
import { HOLE, type StateSketch } from '#analysis/reachability/state-sketch.ts';
import {
  exampleOf,
  sketchFromText,
  EXAMPLE_NAMES,
  EXAMPLES,
} from '#analysis/reachability/examples.ts';
import { englishReachability } from '#i18n/en/reachability.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import {
  withCommitted,
  withoutEntry,
  withTerm,
  type Cell,
} from '#web/features/analysis/reachability/edit-sketch.ts';
import { EntryLegend } from '#web/features/analysis/reachability/EntryLegend.tsx';
import { ReachabilityResultView } from '#web/features/analysis/reachability/ReachabilityResultView.tsx';
import { StateGrid } from '#web/features/analysis/reachability/StateGrid.tsx';
import '#web/shared/styles/share.css';
import '#web/features/analysis/reachability/reachability.css';

interface ToolsProps {
  readonly drawing: StateSketch;
  readonly chosen: Cell | undefined;
  readonly messages: typeof englishReachability;
}

/** Buttons that edit the selected entry, for users without a keyboard. */
function EntryTools({ drawing, chosen, messages }: ToolsProps): JSX.Element {
  const { draw } = useActions();
  const member = drawing[chosen?.member ?? 0];
  const term = member?.log?.[chosen?.entry ?? 0];
  if (chosen === undefined || member === undefined || term === undefined)
    return <p className="quiet state-tools">{messages.noneChosen}</p>;
  const tool = (
    text: string,
    label: string,
    next: StateSketch,
    isPressed?: boolean,
  ): JSX.Element => (
    <button
      type="button"
      className="button"
      aria-label={label}
      aria-pressed={isPressed}
      onClick={() => draw(next)}
    >
      {text}
    </button>
  );
  return (
    <div
      className="share-row state-tools"
      role="group"
      aria-label={messages.chosen(member.name, chosen.entry + 1)}
    >
      <span>{messages.chosen(member.name, chosen.entry + 1)}</span>
      {tool('−', messages.lower, withTerm(drawing, chosen, Math.max(1, term - 1)))}
      {tool('+', messages.higher, withTerm(drawing, chosen, term + 1))}
      {tool(
        messages.commit,
        messages.commit,
        withCommitted(drawing, chosen),
        member.committed === chosen.entry + 1,
      )}
      {tool(messages.hole, messages.hole, withTerm(drawing, chosen, HOLE), term === HOLE)}
      {tool(messages.remove, messages.remove, withoutEntry(drawing, chosen))}
    </div>
  );
}

export function SketchEditor(): JSX.Element {
  const messages = useMessages(englishReachability);
  const { drawing, about, answer } = useAppState((state) => state.possible);
  const { draw, drawPresent, checkSketchReachability } = useActions();
  const [chosen, setChosen] = useState<Cell>();
  const example = exampleOf(drawing);
  const refusal = typeof answer === 'object' && answer.type === 'impossible' ? answer : undefined;
  const places = refusal === undefined ? [] : [refusal.breach, refusal.breach.other];
  const broken = places.flatMap((place) =>
    place === undefined
      ? []
      : [{ name: refusal?.part[place.member]?.name ?? '', entry: place.entry }],
  );
  const taken =
    about === 'too-much'
      ? messages.tooMuch
      : about === undefined
        ? ''
        : messages.fromCluster(about.leftOut, about.lower);
  return (
    <>
      <section className="card tool-card" aria-label={messages.title}>
        <header>
          <h2>{messages.title}</h2>
          <p className="quiet">{messages.about}</p>
        </header>
        <div className="share-row state-from">
          <button type="button" className="button" onClick={drawPresent}>
            {messages.present}
          </button>
          <select
            aria-label={messages.example}
            value={example ?? ''}
            onChange={({ target }) => {
              const name = EXAMPLE_NAMES.find((one) => one === target.value);
              if (name !== undefined) draw(sketchFromText(EXAMPLES[name]));
            }}
          >
            <option value="">{messages.example}</option>
            {EXAMPLE_NAMES.map((name) => (
              <option key={name} value={name}>
                {messages.examples[name]}
              </option>
            ))}
          </select>
        </div>
        {example !== undefined && <p>{messages.questions[example]}</p>}
        {taken !== '' && <p className="quiet">{taken}</p>}
        <StateGrid
          drawing={drawing}
          messages={messages}
          broken={broken}
          chosen={chosen}
          onChoose={setChosen}
          onChange={draw}
        />
        <EntryLegend messages={messages} />
        <EntryTools drawing={drawing} chosen={chosen} messages={messages} />
        {chosen !== undefined && <p className="quiet state-keys">{messages.keys}</p>}
        <div className="share-row">
          <button
            type="button"
            className="button button-strong"
            disabled={answer === 'asked'}
            onClick={checkSketchReachability}
          >
            {messages.ask}
          </button>
          {answer === 'asked' && (
            <>
              <span role="status">{messages.working}</span>
              <button type="button" className="button" onClick={() => draw(drawing, about)}>
                {messages.cancel}
              </button>
            </>
          )}
        </div>
      </section>{' '}
      {typeof answer === 'object' && <ReachabilityResultView answer={answer} messages={messages} />}
    </>
  );
}
