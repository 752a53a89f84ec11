/** The cluster of a manual run. With controls, its messages, members and links open their moves. */

import {
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type JSX,
  type MouseEvent,
  type ReactNode,
} from 'react';
import type { ManualView, Move } from '#protocol/manual-run.ts';
import { ClusterDrawing } from '#web/features/cluster/drawing/ClusterDrawing.tsx';
import { discBox } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { RING_GAP } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import { LostMark } from '#web/features/cluster/drawing/flight/MessageDrawing.tsx';
import { TallyMeter } from '#web/features/cluster/drawing/flight/TallyMeter.tsx';
import { describeMember } from '#web/features/course/picture/drawing/member-text.ts';
import { boxStyle, ChipFace, Travelers } from '#web/features/manual/Chips.tsx';
import type { Chip } from '#web/features/manual/drawing/chip-layout.ts';
import { manualScene } from '#web/features/manual/drawing/manual-scene.ts';
import { messageTitle, type ManualWords } from '#web/features/manual/drawing/message-text.ts';
import { linksOf, MoveMenu, type Controls, type Subject } from '#web/features/manual/MoveMenu.tsx';
import { useManualWords } from '#web/features/manual/use-manual-words.ts';
import { Button } from '#web/shared/components/Button.tsx';
import type { Size } from '#web/shared/hooks/use-size.ts';

export interface StageOptions {
  readonly controls?: Controls | undefined;
  /** The members to point out. The others are dimmed. */
  readonly spotlit?: readonly string[] | undefined;
}

interface StageProps extends StageOptions {
  readonly view: ManualView;
  /** The view before the last move, if that move is to be animated. */
  readonly before: ManualView | undefined;
  readonly size: Size;
}

interface OpenMenu {
  readonly id: string;
  readonly label: string;
  readonly subject: Subject;
  readonly opener: HTMLElement | SVGElement;
  readonly view: ManualView;
}

/** The buttons above the members already describe them. */
const Member = ({ children }: { readonly children: ReactNode }): JSX.Element => (
  <g aria-hidden>{children}</g>
);
const PARTS = { Member };

/** Returns a chip's accessible name, which starts with its visible name for voice control. */
function chipLabel({ names, messages }: Chip, words: ManualWords): string {
  const titles = messages.map((message) => messageTitle(message, words)).join('; ');
  return titles.startsWith(`${names.join(' ')} `) ? titles : words.manual.list([...names, titles]);
}

export function ManualStage({
  view,
  before,
  size,
  controls,
  spotlit = [],
}: StageProps): JSX.Element {
  const words = useManualWords();
  const { cluster, meters, chips, losses } = useMemo(
    () => manualScene(view, size, words),
    [view, size, words],
  );
  const earlier = useMemo(() => before && manualScene(before, size, words), [before, size, words]);
  const [opened, setOpened] = useState<OpenMenu>();
  const menu = opened?.view === view ? opened : undefined;
  const stage = useRef<HTMLDivElement>(null);
  const made = useRef<{ readonly move: Move; readonly view: ManualView }>(undefined);
  /** A member that was pressed before the last move's result arrived. */
  const pressed = useRef<HTMLElement>(undefined);

  // The focus follows the action: to a message that the move caused, or else to its member.
  useLayoutEffect(() => {
    if (made.current === undefined || made.current.view === view) return;
    const { move, view: old } = made.current;
    made.current = undefined;
    const caused = chips.find(({ messages }) =>
      messages.some(({ id }) => old.messages.every((each) => each.id !== id)),
    );
    const id =
      caused?.first.id ??
      ('message' in move
        ? (chips[0]?.first.id ?? move.message.to)
        : 'member' in move && move.member);
    stage.current?.querySelector<HTMLElement>(`[data-id="${id}"]`)?.focus({ preventScroll: true });
    pressed.current?.click();
    pressed.current = undefined;
  }, [view, chips]);

  const onMove = (move: Move): void => {
    made.current = { move, view };
    setOpened(undefined);
    controls?.onMove(move);
  };
  const toggle =
    (id: string, label: string, subject: Subject) =>
    ({ currentTarget: opener }: MouseEvent<HTMLElement | SVGElement>): void => {
      if (made.current !== undefined && subject.type === 'member' && opener instanceof HTMLElement)
        pressed.current = opener;
      else setOpened(menu?.id === id ? undefined : { id, label, subject, opener, view });
    };
  const target = (
    id: string,
    label: string,
    subject: Subject,
    style: object,
    face?: ReactNode,
  ): JSX.Element => {
    const shared = {
      className: 'manual-target',
      'data-type': subject.type,
      'data-id': id,
      'aria-label': label,
      style,
    };
    return controls ? (
      <Button
        key={id}
        variant="plain"
        aria-keyshortcuts={subject.type === 'member' ? `${subject.shape.member.number}` : 'M'}
        aria-haspopup="dialog"
        aria-expanded={menu?.id === id}
        onClick={toggle(id, label, subject)}
        {...shared}
      >
        {face}
      </Button>
    ) : (
      <span key={id} role="img" {...shared}>
        {face}
      </span>
    );
  };
  const active = menu ? linksOf(menu.subject).map(({ from, to }) => [from, to]) : [];
  const canCut = controls?.possible.some(({ type }) => type === 'cut' || type === 'heal');
  const { width, height, scale } = cluster;
  return (
    <>
      <div ref={stage} className="manual-stage" style={{ width, height, scale: `${scale}` }}>
        <ClusterDrawing
          scene={cluster}
          parts={PARTS}
          highlights={spotlit.map((name) => ({ kind: 'member', name }))}
          {...{ width, height }}
        >
          {/* The keyboard reaches a link's moves through either of its members. */}
          {cluster.links.map(({ from, to, a, b }) => (
            <path
              key={from + to}
              className="manual-link"
              data-active={active.some((ends) => ends.includes(from) && ends.includes(to))}
              data-enabled={canCut}
              d={`M${a.x} ${a.y}L${b.x} ${b.y}`}
              aria-hidden
              onClick={toggle(from + to, words.manual.link(from, to), { type: 'link', from, to })}
            />
          ))}
          {losses.map((mark) => (
            <LostMark key={`${mark.place.x} ${mark.place.y}`} {...mark} />
          ))}
          <path className="tally-pointer" d={meters.map(({ pointer }) => pointer).join('')} />
          {meters.map((meter) => (
            <TallyMeter key={meter.tally.member} meter={meter} words={words.page} hasTerms />
          ))}
        </ClusterDrawing>
        {cluster.members.map((shape) =>
          target(
            shape.member.name,
            describeMember(shape.text, words),
            { type: 'member', shape },
            boxStyle(discBox(shape.place, shape.radius + RING_GAP)),
          ),
        )}
        <div role="group" aria-label={words.manual.waiting}>
          {chips.map((chip) =>
            target(
              `${chip.first.id}`,
              chipLabel(chip, words),
              { type: 'messages', messages: chip.messages },
              boxStyle(chip.box),
              <ChipFace
                chip={chip}
                isNew={before?.messages.every(({ id }) => id !== chip.first.id) === true}
                cluster={cluster}
              />,
            ),
          )}
        </div>
        {earlier && <Travelers handled={view.handled} chips={earlier.chips} cluster={cluster} />}
      </div>
      {menu && controls && (
        <MoveMenu
          key={menu.id}
          {...menu}
          cluster={cluster}
          possible={controls.possible}
          onMove={onMove}
          onClose={() => setOpened(undefined)}
        />
      )}
    </>
  );
}
