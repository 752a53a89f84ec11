/** Encodes video with the browser's own codecs, through WebCodecs. */

import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Mp4OutputFormat,
  Output,
  Quality,
  WebMOutputFormat,
  type VideoCodec,
} from 'mediabunny';
import { assertDefined } from '#base/assert.ts';
import { FRAMES_PER_SECOND } from '#protocol/clip.ts';
import type { ClipEncoder } from '#web/features/export/clip-encoder.ts';

const SETTINGS = {
  width: 1920,
  height: 1080,
  quality: new Quality({ bitrate: 4_000_000 }),
} as const;

/** H.264 comes first, because every slide program plays it. */
const findCodec = async (): Promise<VideoCodec | undefined> =>
  (await getFirstEncodableVideoCodec(['avc', 'vp8', 'vp9'], SETTINGS)) ?? undefined;

export type VideoFormat = 'mp4' | 'webm' | 'none';

export async function findVideoFormat(): Promise<VideoFormat> {
  const codec = await findCodec();
  return codec === undefined ? 'none' : codec === 'avc' ? 'mp4' : 'webm';
}

export async function videoEncoder(canvas: HTMLCanvasElement): Promise<ClipEncoder> {
  const codec = assertDefined(await findCodec(), 'a video codec');
  const format =
    codec === 'avc' ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat();
  const output = new Output({ format, target: new BufferTarget() });
  const source = new CanvasSource(canvas, { codec, quality: SETTINGS.quality });
  output.addVideoTrack(source, { frameRate: FRAMES_PER_SECOND });
  await output.start();
  let count = 0;
  return {
    // A held frame is repeated, because not every player handles a variable frame rate.
    add: async (_, repeats) => {
      for (let i = 0; i < repeats; i++)
        await source.add(count++ / FRAMES_PER_SECOND, 1 / FRAMES_PER_SECOND);
    },
    finish: async () => {
      await output.finalize();
      const bytes = assertDefined(output.target.buffer ?? undefined, 'a finished video');
      return new Blob([bytes], { type: format.mimeType });
    },
    cancel: () => output.cancel(),
  };
}
