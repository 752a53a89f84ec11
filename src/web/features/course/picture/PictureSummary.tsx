/** The text alternative of the drawing, for screen readers. */

import type { JSX } from 'react';
import type { Frame } from '#protocol/frame.ts';
import type { LessonPicture } from '#protocol/lesson-picture.ts';
import { describeMember } from '#web/features/course/picture/drawing/member-text.ts';
import { sidesOf } from '#web/features/course/picture/drawing/membership.ts';
import { isShown, messageTexts } from '#web/features/course/picture/drawing/message-text.ts';
import type { PictureScene } from '#web/features/course/picture/drawing/picture-scene.ts';
import { usePictureWords } from '#web/features/course/picture/picture-words.ts';

const MESSAGES_MAX = 8;

interface SummaryProps {
  readonly frame: Frame;
  readonly scene: PictureScene;
  readonly picture: LessonPicture;
}

export function PictureSummary({ frame, scene, picture }: SummaryProps): JSX.Element {
  const words = usePictureWords();
  const sides = sidesOf(frame);
  // Timers and messages change too fast to be read while time runs.
  const isPaused = !frame.playing;
  const members = scene.members.map(({ text, member: { timer } }) =>
    isPaused && timer !== undefined && picture.details.includes('timers')
      ? `${describeMember(text)}, ${words.page.stage.timeout(timer.firesAt - frame.now)}`
      : describeMember(text),
  );
  const cuts =
    sides.length > 1
      ? [words.picture.partition(sides.map((side) => side.join(', ')))]
      : frame.links.filter(({ cut }) => cut).map(({ from, to }) => words.picture.cut(from, to));
  const messages = (isPaused ? frame.messages : [])
    .filter((message) => isShown(message, picture))
    .flatMap((message) =>
      messageTexts(message, picture, words)
        .slice(0, 1)
        .map((text) => words.page.stage.message(text, message.from, message.to)),
    );
  return (
    <ul className="visually-hidden" aria-label={words.page.stage.ring}>
      {[...new Set([...members, ...cuts, ...messages.slice(0, MESSAGES_MAX)])].map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}
