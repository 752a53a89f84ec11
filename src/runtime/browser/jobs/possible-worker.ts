/**
 * Worker that checks whether a state sketch is reachable. The search can take seconds, and the
 * cluster keeps running meanwhile.
 */

import type { StateSketch } from '#analysis/reachability/state-sketch.ts';
import { checkReachability } from '#analysis/reachability/check.ts';

onmessage = ({ data }: MessageEvent<StateSketch>) => postMessage(checkReachability(data));
