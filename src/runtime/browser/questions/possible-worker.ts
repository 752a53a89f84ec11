/** Answers whether a drawn state can happen: a search may take seconds, and the cluster goes on meanwhile. */

import type { Drawing } from '#analysis/reachability/drawing.ts';
import { judge } from '#analysis/reachability/judge.ts';

onmessage = ({ data }: MessageEvent<Drawing>) => postMessage(judge(data));
