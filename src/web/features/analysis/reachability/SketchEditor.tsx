/**
 * The editor of "Can this happen?", where the user sketches a cluster state and checks whether it
 * is reachable.
 */

import { useEffect, useState, type JSX } from 'react';
import { HOLE, type StateSketch } from '#analysis/reachability/state-sketch.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import {
  exampleOf,
  sketchFromText,
  EXAMPLE_NAMES,
  EXAMPLES,
} from '#analysis/reachability/examples.ts';
import { englishReachability } from '#i18n/en/reachability.ts';
import {
  useActions,
  useAppState,
  useMessages,
  usePage,
} from '#web/shared/hooks/playground-context.ts';
import {
  withCommitted,
  withoutEntry,
  withTerm,
  type Cell,
} from '#web/features/analysis/reachability/edit-sketch.ts';
import { EntryLegend } from '#web/features/analysis/reachability/EntryLegend.tsx';
import { PositionButtons } from '#web/features/analysis/reachability/PositionButtons.tsx';
import { ReachabilityResultView } from '#web/features/analysis/reachability/ReachabilityResultView.tsx';
import { StateGrid } from '#web/features/analysis/reachability/StateGrid.tsx';
import '#web/shared/styles/share.css';
import '#web/features/analysis/reachability/reachability.css';

const FIRST_SKETCH = sketchFromText(EXAMPLES['figure-8']);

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
    <Button aria-label={label} aria-pressed={isPressed} onClick={() => draw(next)}>
      {text}
    </Button>
  );
  return (
    <Row
      wrap
      className="state-tools"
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
      <Button actsOnce onClick={() => draw(withoutEntry(drawing, chosen))}>
        {messages.remove}
      </Button>
    </Row>
  );
}

export function SketchEditor(): JSX.Element {
  const messages = useMessages(englishReachability);
  const { drawing = FIRST_SKETCH, about, answer } = useAppState((state) => state.possible);
  const { draw, drawPresent, checkSketchReachability } = useActions();
  const [chosen, setChosen] = useState<Cell>();
  const route = useAppState((state) => state.route);
  const { store } = usePage().playground;
  useEffect(() => {
    // The address can name an example. Coming back to it must not discard the user's edits.
    const linked = EXAMPLE_NAMES.find((name) => name === route.section);
    const current = store.getState().possible.drawing;
    if (linked !== undefined && (current === undefined || exampleOf(current) !== undefined))
      draw(sketchFromText(EXAMPLES[linked]));
  }, [route, store, draw]);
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
      <Card as="section" padding="normal" gap={8} className="tool-card" aria-label={messages.title}>
        <header>
          <h2>{messages.title}</h2>
          <p className="quiet">{messages.about}</p>
        </header>
        <Row wrap className="state-from">
          <Button onClick={drawPresent}>{messages.present}</Button>
          <Select
            aria-label={messages.example}
            value={example}
            options={[
              [undefined, messages.example],
              ...EXAMPLE_NAMES.map((name) => [name, messages.examples[name]] as const),
            ]}
            onChange={(name) => {
              if (name !== undefined) draw(sketchFromText(EXAMPLES[name]));
            }}
          />
        </Row>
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
        <Row wrap>
          <Button
            variant="primary"
            disabled={answer === 'asked'}
            onClick={() => void checkSketchReachability(drawing)}
          >
            {messages.ask}
          </Button>
          <PositionButtons drawing={drawing} />
          {answer === 'asked' && (
            <>
              <span role="status">{messages.working}</span>
              <Button onClick={() => draw(drawing, about)}>{messages.cancel}</Button>
            </>
          )}
        </Row>
      </Card>{' '}
      {typeof answer === 'object' && <ReachabilityResultView answer={answer} messages={messages} />}
    </>
  );
}
