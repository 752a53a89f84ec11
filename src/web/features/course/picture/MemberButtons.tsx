/** Makes members clickable, to answer a question or to choose one of a task's actions. */

import { useRef, useState, type JSX } from 'react';
import type { LessonView } from '#protocol/lesson.ts';
import type { TaskActionView } from '#protocol/lesson-picture.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions } from '#web/shared/hooks/playground-context.ts';
import { MenuList } from '#web/shared/menu/MenuList.tsx';
import { Sentence } from '#web/features/course/Sentence.tsx';
import { describeMember } from '#web/features/course/picture/drawing/member-text.ts';
import { actionsFor } from '#web/features/course/picture/member-actions.ts';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';
import type {
  ClusterViewScene,
  MemberShape,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { RING_GAP } from '#web/features/cluster/drawing/cluster-view-shape.ts';

const MENU_WIDTH = 220;

function styleOf({ place, radius }: MemberShape) {
  const reach = radius + RING_GAP + 1;
  return { left: place.x - reach, top: place.y - reach, width: 2 * reach, height: 2 * reach };
}

interface ActionButtonProps {
  readonly shape: MemberShape;
  readonly scene: ClusterViewScene;
  readonly actions: readonly TaskActionView[];
}

function ActionButton({ shape, scene, actions }: ActionButtonProps): JSX.Element {
  const { attemptTask } = useActions();
  const label = usePictureWords().picture.actionsFor(shape.text.name);
  const button = useRef<HTMLButtonElement>(null);
  const menu = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  const { x, y } = shape.place;
  const position = {
    width: MENU_WIDTH,
    left: Math.max(4, Math.min(x - MENU_WIDTH / 2, scene.width - MENU_WIDTH - 4)),
    // The menu opens toward the middle, where it has the most room.
    ...(y <= scene.height / 2
      ? { top: y + shape.radius }
      : { bottom: scene.height - y + shape.radius }),
  };
  const close = (byKey: boolean): void => {
    setOpen(false);
    if (byKey) button.current?.focus();
  };
  return (
    <>
      <Button
        ref={button}
        variant="plain"
        className="picture-button"
        style={styleOf(shape)}
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      />
      {isOpen && (
        <div ref={menu} className="context-menu picture-menu" style={position}>
          <MenuList label={label} menu={menu} onClose={close}>
            {actions.map(({ label: text, lines }) => (
              <Button
                key={lines.join('\n')}
                actsOnce
                role="menuitem"
                variant="menuItem"
                onClick={() => {
                  close(true);
                  attemptTask(lines);
                }}
              >
                <Sentence text={text} />
              </Button>
            ))}
          </MenuList>
        </div>
      )}
    </>
  );
}

/** Marks the correct member, and the chosen one if it is a different member. */
function Verdict({
  shape,
  lesson,
}: {
  readonly shape: MemberShape;
  readonly lesson: LessonView;
}): JSX.Element | undefined {
  const { picture } = usePictureWords();
  const { name } = shape.member;
  if (name !== lesson.right && name !== lesson.chosen) return undefined;
  const verdict = name === lesson.right ? 'right' : lesson.right === undefined ? 'chosen' : 'wrong';
  const meaning = verdict === 'right' ? picture.correct : picture.chosen;
  return (
    <div className="picture-verdict" style={styleOf(shape)} data-verdict={verdict}>
      <span role="img" aria-label={`${shape.text.name}: ${meaning}`} title={meaning}>
        {{ right: '✓', wrong: '✕', chosen: '?' }[verdict]}
      </span>
    </div>
  );
}

export function MemberButtons({
  scene,
  lesson,
}: {
  readonly scene: ClusterViewScene;
  readonly lesson: LessonView;
}): JSX.Element {
  const words = usePictureWords();
  const { answerLesson } = useActions();
  const controlOf = (shape: MemberShape): JSX.Element | undefined => {
    const { name } = shape.member;
    if (lesson.click === 'member' && lesson.phase !== 'asking')
      return <Verdict key={name} shape={shape} lesson={lesson} />;
    if (lesson.click === 'member')
      return (
        <Button
          key={name}
          variant="plain"
          className="picture-button picture-choice"
          style={styleOf(shape)}
          aria-label={describeMember(shape.text, words)}
          onClick={() => answerLesson(name)}
        />
      );
    const actions = lesson.phase === 'doing' ? actionsFor(name, lesson.guided?.actions ?? []) : [];
    if (actions.length === 0) return undefined;
    return <ActionButton key={name} shape={shape} scene={scene} actions={actions} />;
  };
  return <>{scene.members.map(controlOf)}</>;
}
