/** Records a page in scenes and encodes them as an animation. */
import sharp from 'sharp';

const FRAME_MILLIS = 100;

/** Starts recording. The browser sends a screenshot whenever the page changes. */
export async function startRecording(page) {
  const session = await page.context().newCDPSession(page);
  const shots = [{ at: 0, png: await page.screenshot() }];
  const frameTimes = [];
  session.on('Page.screencastFrame', ({ data, metadata, sessionId }) => {
    shots.push({ at: metadata.timestamp * 1000, png: Buffer.from(data, 'base64') });
    // This fails if the recording has stopped in the meantime.
    session.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined);
  });
  await session.send('Page.startScreencast', { format: 'png' });
  return {
    /** Runs `action` and fits it into `millis`, regardless of the speed of the machine. */
    scene: async (millis, action) => {
      const start = Date.now();
      await action();
      const count = Math.round(millis / FRAME_MILLIS);
      const step = (Date.now() - start) / count;
      for (let frame = 1; frame <= count; frame++) frameTimes.push(start + frame * step);
    },
    /** Stops recording and returns the frames as PNG images. */
    stop: async () => {
      await session.send('Page.stopScreencast');
      return frameTimes.map((time) => shots.findLast(({ at }) => at <= time).png);
    },
  };
}

/** Writes a looping GIF that stores only the changes between frames, and returns its size. */
export async function writeAnimation(frames, path) {
  const { size } = await sharp(frames, { join: { animated: true }, limitInputPixels: false })
    .gif({ delay: frames.map(() => FRAME_MILLIS), loop: 0, dither: 0, interFrameMaxError: 4 })
    .toFile(path);
  return size;
}
