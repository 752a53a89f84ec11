/** Answers whether a drawn state can happen: a search may take seconds, and the cluster goes on meanwhile. */

import type { StateSketch } from '#analysis/reachability/drawing.ts';
import { checkReachability } from '#analysis/reachability/judge.ts';

onmessage = ({ data }: MessageEvent<StateSketch>) => postMessage(checkReachability(data));
