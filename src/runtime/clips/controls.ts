/** Controller methods for clips. Their code is loaded on first use. */

import { assertDefined } from '#base/assert.ts';
import type { ClipControls } from '#protocol/clip.ts';
import type { Clip } from '#runtime/clips/clip.ts';
import { stateLookups } from '#runtime/controller/lookups.ts';
import type { Session } from '#runtime/controller/session.ts';

export function clipControls(session: Session): ClipControls {
  /** A clip that is being opened has no value yet. */
  const clips = new Map<number, Clip | undefined>();
  const find = (id: number): Clip => assertDefined(clips.get(id), 'an open clip');
  return {
    openClip: async (id, source) => {
      clips.set(id, undefined);
      const { openClip } = await import('#runtime/clips/open-clip.ts');
      const clip = await openClip(session, source, () => !clips.has(id));
      if (clips.has(id)) clips.set(id, clip);
      return clips.get(id)?.frameCount;
    },
    clipFrame: async (id, index) => find(id).frame(index),
    queryClip: async (id, name, argument): Promise<unknown> =>
      Reflect.apply(stateLookups(find(id))[name], undefined, [argument]),
    closeClip: async (id) => void clips.delete(id),
  };
}
