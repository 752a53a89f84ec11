/** The worker that paints every `MotionCanvas`. It sends `ready` once it has the page's fonts. */

import { assertDefined } from '#base/assert.ts';
import type { Paint, PainterRequest, Picture } from '#web/shared/canvas/picture.ts';
import { paintPicture } from '#web/shared/canvas/paint-picture.ts';
import { loadFonts } from '#web/shared/styles/font-files.ts';

/** The page's types do not describe a worker's globals. */
declare const fonts: FontFaceSet;

const surfaces = new Map<number, { context: OffscreenCanvasRenderingContext2D; paints: Paint[] }>();

function handle(request: PainterRequest): void {
  const { id } = request;
  if (request.type === 'open')
    surfaces.set(id, {
      context: assertDefined(request.canvas.getContext('2d') ?? undefined, 'a 2D context'),
      paints: [],
    });
  const { context, paints } = assertDefined(surfaces.get(id), `canvas ${id}`);
  if (request.type === 'close') surfaces.delete(id);
  if (request.type === 'define') paints[request.index] = request.paint;
  if (request.type === 'paint')
    paintPicture(context, JSON.parse(request.picture) as Picture, paints); // the page wrote it
  if (request.type === 'confirm') requestAnimationFrame(() => postMessage(id));
}

addEventListener('message', ({ data }: MessageEvent<readonly PainterRequest[]>) =>
  data.forEach(handle),
);

void loadFonts(fonts).then(() => postMessage('ready'));
