/** Answers whether a drawn state can happen: a search may take seconds, and the cluster goes on meanwhile. */

import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { checkReachability } from '#analysis/reachability/check.ts';

onmessage = ({ data }: MessageEvent<StateSketch>) => postMessage(checkReachability(data));
