/** Moves a drawing to its new layout when the cluster changes. */

import { use, useLayoutEffect, useReducer, useState } from 'react';
import { flushSync } from 'react-dom';
import { GLIDE_MILLIS } from '#protocol/frame.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { planGlide, sceneDuring, type Glide } from '#web/features/cluster/drawing/glide.ts';
import { PlaygroundContext } from '#web/shared/hooks/playground-context.ts';

const placesOf = ({ viewport, members }: ClusterViewScene): string =>
  [viewport, ...members.map(({ place }) => `${place.x} ${place.y}`)].join();

/** Returns a function that gives the scene to draw on the way to the latest one. */
function createFollower(): (scene: ClusterViewScene, mayGlide: boolean) => ClusterViewScene {
  let shown: ClusterViewScene | undefined;
  let glide: Glide | undefined;
  let startedAt = 0;
  return (scene, mayGlide) => {
    const now = performance.now();
    if (!mayGlide || now >= startedAt + GLIDE_MILLIS) glide = undefined;
    if (mayGlide && shown && placesOf(shown.glide?.destination ?? shown) !== placesOf(scene)) {
      // The members follow a change of size at once, unless they are regrouping too.
      const isRegrouped =
        shown.viewport === scene.viewport || shown.regions.length !== scene.regions.length;
      if (isRegrouped || glide !== undefined) [glide, startedAt] = [planGlide(shown, scene), now];
    }
    shown = glide ? sceneDuring(glide, scene, (now - startedAt) / GLIDE_MILLIS) : scene;
    return shown;
  };
}

/**
 * Returns the scene to draw, and renders on every animation frame until it has reached the given
 * one. Draw everything that belongs to a member from the result.
 */
export function useGlide<T extends ClusterViewScene | undefined>(scene: T): T | ClusterViewScene {
  const page = use(PlaygroundContext);
  const [follow] = useState(createFollower);
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const mayGlide = page !== undefined && page.isExport !== true && !page.ticker.still();
  const shown = scene === undefined ? scene : follow(scene, mayGlide);
  const isGliding = shown !== scene;
  useLayoutEffect(() => {
    if (!isGliding) return undefined;
    let request = requestAnimationFrame(function step() {
      request = requestAnimationFrame(step);
      flushSync(redraw);
    });
    return () => cancelAnimationFrame(request);
  }, [isGliding]);
  return shown;
}
