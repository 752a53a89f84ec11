/** The facts about a message, a member or a link, and the moves that are possible there. */

import { useLayoutEffect, useRef, type JSX, type ReactNode } from 'react';
import type { ManualView, Move, WaitingMessage } from '#protocol/manual-run.ts';
import {
  boxAt,
  discBox,
  heightOf,
  widthOf,
} from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import { RING_GAP, type Box } from '#web/features/cluster/drawing/cluster-view-shape.ts';
import type {
  ClusterViewScene,
  MemberShape,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { tallyText } from '#web/features/cluster/drawing/flight/tally-text.ts';
import { describeMember } from '#web/features/course/picture/drawing/member-text.ts';
import { placeMenu } from '#web/features/manual/drawing/menu-place.ts';
import {
  isSameAddress,
  messageFacts,
  messageTitle,
} from '#web/features/manual/drawing/message-text.ts';
import { useManualWords } from '#web/features/manual/use-manual-words.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useEscape } from '#web/shared/hooks/use-escape.ts';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';

export type Subject =
  | { readonly type: 'messages'; readonly messages: readonly WaitingMessage[] }
  | { readonly type: 'member'; readonly shape: MemberShape }
  | { readonly type: 'link'; readonly from: string; readonly to: string };

export interface Controls {
  readonly possible: readonly Move[];
  readonly onMove: (move: Move) => void;
}

interface SectionProps extends Controls {
  readonly title: string;
  readonly facts: readonly string[];
  /** Whether moves that involve a second member are listed by that member. */
  readonly listsPeers?: boolean;
}

function Section({ title, facts, possible, onMove, listsPeers }: SectionProps): JSX.Element {
  const { manual } = useManualWords();
  const withPeer = listsPeers ? possible.filter((move) => 'peer' in move) : [];
  const plain = possible.filter((move) => !listsPeers || !('peer' in move));
  return (
    <Stack gap={6} role="group" aria-label={title}>
      <strong>{title}</strong>
      {facts.map((fact) => (
        <p key={fact}>{fact}</p>
      ))}
      {possible.length === 0 && <p>{manual.facts.noMoves}</p>}
      <Row gap={6} wrap>
        {plain.map((move) => (
          <Button
            key={move.type}
            variant={move.type === 'deliver' ? 'primary' : 'outline'}
            onClick={() => onMove(move)}
          >
            {manual.actions[move.type]}
          </Button>
        ))}
      </Row>
      {[...new Set(withPeer.map(({ type }) => type))].map((type) => (
        <Row key={type} gap={4} wrap>
          <span aria-hidden>{manual.peerActions[type]}</span>
          {withPeer
            .filter((move) => move.type === type)
            .map((move) => (
              <Button
                key={move.peer}
                aria-label={`${manual.peerActions[type]} ${move.peer}`}
                onClick={() => onMove(move)}
              >
                {move.peer}
              </Button>
            ))}
        </Row>
      ))}
    </Stack>
  );
}

/** Returns a member's moves. A link belongs to the members at both of its ends. */
function movesOf(name: string, possible: readonly Move[]): readonly Move[] {
  const own = possible.flatMap((move): Move | readonly Move[] => {
    if ((move.type === 'cut' || move.type === 'heal') && move.peer === name)
      return { ...move, member: name, peer: move.member };
    return 'member' in move && move.member === name ? move : [];
  });
  return [...new Map(own.map((move) => [JSON.stringify(move), move])).values()];
}

interface SectionsProps extends Controls {
  readonly subject: Subject;
  readonly view: ManualView;
}

function Sections({ subject, view, possible, onMove }: SectionsProps): ReactNode {
  const words = useManualWords();
  const { facts, link, sentences } = words.manual;
  switch (subject.type) {
    case 'messages':
      return subject.messages.map((message) => (
        <Section
          key={message.id}
          title={messageTitle(message, words)}
          facts={messageFacts(message, view, words)}
          possible={possible.filter(
            (move) => 'message' in move && isSameAddress(move.message, message.address),
          )}
          onMove={onMove}
        />
      ));
    case 'member': {
      const { name, term, vote, lastIndex, lastTerm, commit } = subject.shape.member;
      return (
        <Section
          title={describeMember({ ...subject.shape.text, notes: [] }, words)}
          facts={[
            sentences([
              facts.vote(name, term, vote),
              facts.last(name, lastIndex, lastTerm),
              facts.commit(commit),
            ]),
            ...(view.tallies ?? [])
              .filter(({ member }) => member === name)
              .map((tally) => tallyText(tally, words.page)),
          ]}
          possible={movesOf(name, possible)}
          onMove={onMove}
          listsPeers
        />
      );
    }
    case 'link':
      return (
        <Section
          title={link(subject.from, subject.to)}
          facts={[]}
          possible={movesOf(subject.from, possible).filter(
            (move) => (move.type === 'cut' || move.type === 'heal') && move.peer === subject.to,
          )}
          onMove={onMove}
        />
      );
  }
}

interface MoveMenuProps extends SectionsProps {
  readonly label: string;
  readonly opener: HTMLElement | SVGElement;
  readonly cluster: ClusterViewScene;
  readonly onClose: () => void;
}

/** Returns the links that a menu is about. */
export function linksOf(subject: Subject): readonly Pick<WaitingMessage, 'from' | 'to'>[] {
  if (subject.type === 'member') return [];
  return subject.type === 'link' ? [subject] : subject.messages;
}

export function MoveMenu({
  label,
  opener,
  cluster,
  onClose,
  ...sections
}: MoveMenuProps): JSX.Element {
  const { manual } = useManualWords();
  const ref = useRef<HTMLDivElement>(null);
  const { subject } = sections;
  useLayoutEffect(() => {
    const menu = ref.current;
    if (!menu?.offsetParent) return;
    const origin = boxInWindow(menu.offsetParent);
    const at = boxInWindow(opener);
    const { scale, members } = cluster;
    const inViewport = (box: Box): Box =>
      boxAt(
        origin.left + scale * box.left,
        origin.top + scale * box.top,
        scale * widthOf(box),
        scale * heightOf(box),
      );
    const boxesOf = (shape: MemberShape): readonly Box[] =>
      [discBox(shape.place, shape.radius + RING_GAP), shape.label.box].map(inViewport);
    const names =
      subject.type === 'member'
        ? [subject.shape.member.name]
        : linksOf(subject).flatMap(({ from, to }) => [from, to]);
    const others = menu
      .closest('.manual-board')
      ?.querySelectorAll('.manual-target, .manual-log, .manual-tools > *, .manual-headline');
    const { clientWidth, clientHeight } = document.documentElement;
    menu.style.maxHeight = '';
    const box = placeMenu(boxInWindow(menu), {
      viewport: { width: clientWidth, height: clientHeight },
      opener:
        subject.type === 'link' ? boxAt(at.left + at.width / 2, at.top + at.height / 2, 0, 0) : at,
      concerned: members.filter(({ member }) => names.includes(member.name)).flatMap(boxesOf),
      others: [...(others ?? [])].map(boxInWindow),
    });
    menu.style.maxHeight = `${Math.ceil(heightOf(box))}px`;
    menu.style.left = `${box.left - origin.left}px`;
    menu.style.top = `${box.top - origin.top}px`;
  }, [opener, subject, cluster]);
  useLayoutEffect(() => ref.current?.querySelector('button')?.focus({ preventScroll: true }), []);
  useLayoutEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    const closeIfOutside = ({ target }: Event): void => {
      if (!(target instanceof Node) || ref.current?.contains(target) || opener.contains(target))
        return;
      onClose();
    };
    document.addEventListener('pointerdown', closeIfOutside, { signal });
    document.addEventListener('keyup', (event) => event.key === 'Tab' && closeIfOutside(event), {
      signal,
    });
    return () => listening.abort();
  }, [opener, onClose]);
  useEscape(() => {
    opener.focus();
    onClose();
  });
  return (
    <div ref={ref} className="manual-menu" role="dialog" aria-label={label}>
      <Sections {...sections} />
      <Button
        variant="icon"
        aria-label={manual.close}
        onClick={() => {
          opener.focus();
          onClose();
        }}
      >
        ×
      </Button>
    </div>
  );
}
