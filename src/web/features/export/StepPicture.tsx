/** A picture of the end of a lesson step, drawn without opening the lesson. */

import { useCallback, type JSX } from 'react';
import { openRenderer } from '#web/features/export/clip-renderer.tsx';
import { svgAddress } from '#web/features/export/standalone-svg.ts';
import { useTask } from '#web/features/export/use-task.ts';
import { usePage } from '#web/shared/hooks/playground-context.ts';

interface StepPictureProps {
  readonly name: string;
  readonly stepIndex: number;
  readonly alt: string;
}

/** Pictures are drawn one at a time, so that a long plan holds only one extra cluster. */
let queue: Promise<unknown> = Promise.resolve();

export function StepPicture({ name, stepIndex, alt }: StepPictureProps): JSX.Element {
  const { playground } = usePage();
  const { value, isPending } = useTask(
    useCallback(
      (signal: AbortSignal): Promise<string | undefined> => {
        const done = new AbortController();
        const drawn = queue.then(async () => {
          signal.throwIfAborted();
          const text = (await playground.lessons.text(name)) ?? '';
          const source = { type: 'outcome', name, text, stepIndex } as const;
          const clip = await openRenderer(playground, source, done.signal);
          return clip?.draw(0, { theme: 'light', content: 'all', hasCaption: false });
        });
        // A replaced playground never answers, and must not hold up the pictures of the next one.
        const left = new Promise((resolve) => signal.addEventListener('abort', resolve));
        queue = Promise.race([drawn.catch(() => undefined), left]).then(() => done.abort());
        return drawn.then((svg) => (svg === undefined ? undefined : svgAddress(svg)));
      },
      [playground, name, stepIndex],
    ),
  );
  return <img className="step-picture" src={value} alt={alt} aria-busy={isPending} />;
}
