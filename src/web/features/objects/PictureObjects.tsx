/** The objects that a lesson step or an example has chosen to show. */

import { useState, type JSX } from 'react';
import { englishObjects } from '#i18n/en/objects.ts';
import type { ObjectChoice } from '#protocol/data/objects.ts';
import type { LessonHighlight, LessonPicture } from '#protocol/lesson-picture.ts';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import { ObjectsDrawing } from '#web/features/objects/drawing/ObjectsDrawing.tsx';
import { largestFile } from '#web/features/objects/drawing/quota-card.tsx';
import { useObjects } from '#web/features/objects/use-objects.ts';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { useSize } from '#web/shared/hooks/use-size.ts';

/** The drawing is laid out at most this wide, and magnified to fill a wider space. */
const WIDTH_MAX = { alone: 500, shared: 620, sideBySide: 800 } as const;
const WIDTH_MIN = 320;

interface PictureObjectsProps {
  readonly picture: LessonPicture;
  readonly highlights?: readonly LessonHighlight[];
  /** The size of the largest database before this component was mounted. */
  readonly earlierBytes?: number;
}

/** Returns the largest size seen in this cluster. */
function usePeak(size: number): number {
  const generation = useAppState(({ frame }) => frame?.run.generation);
  const [peak, setPeak] = useState({ generation, size });
  if (peak.generation === generation && peak.size >= size) return peak.size;
  setPeak({ generation, size });
  return size;
}

function ChosenObjects({
  picture,
  highlights,
  choices,
  earlierBytes = 0,
}: PictureObjectsProps & { readonly choices: readonly ObjectChoice[] }): JSX.Element {
  const words = useMessages(englishObjects);
  const [ref, { width }] = useSize<HTMLElement>();
  const { objects, now } = useObjects(choices);
  const peakBytes = usePeak(
    largestFile(objects.flatMap((each) => (each.type === 'quota' ? each.databases : []))),
  );
  const isAlone = !picture.hasCluster && picture.panel === undefined;
  const widthMax = WIDTH_MAX[isAlone ? 'alone' : choices.length > 1 ? 'sideBySide' : 'shared'];
  return (
    <section
      ref={ref}
      className="picture-objects"
      aria-label={words.title}
      {...highlightProps(highlights ?? [], ({ kind }) => kind === 'panel')}
    >
      {objects.length > 0 && (
        <ObjectsDrawing
          objects={objects}
          now={now}
          width={Math.max(WIDTH_MIN, Math.min(width, widthMax))}
          words={words}
          highlights={highlights}
          peakBytes={Math.max(peakBytes, earlierBytes)}
        />
      )}
    </section>
  );
}

export function PictureObjects(props: PictureObjectsProps): JSX.Element | undefined {
  const { objects } = props.picture;
  return objects && <ChosenObjects {...props} choices={objects} />;
}
