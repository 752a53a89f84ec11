/** Entry script of the worker that runs a student's code in the sandbox. */

import { expose } from 'comlink';
import { LiveRun } from '#analysis/build-raft/live/live-run.ts';
import { assertDefined } from '#base/assert.ts';
import type { LiveAnswer, LoadFailure } from '#protocol/build-raft/job.ts';
import type { LiveCommand, LiveOptions } from '#protocol/build-raft/live.ts';
import { checkSource } from '#runtime/build-raft/check-source.ts';
import { watchedProgram } from '#runtime/build-raft/deadline/watched-program.ts';
import { loadTracedProgram } from '#runtime/build-raft/trace/traced-program.ts';
import { prepareSource } from '#runtime/build-raft/source/prepare-source.ts';

let live: LiveRun | undefined;

/** The page terminates the worker when it is done, which also frees the sandbox. */
const api = {
  checkSyntax(source: string): LoadFailure | { readonly type: 'ok' } {
    const prepared = prepareSource(source);
    return prepared.type === 'ok' ? { type: 'ok' } : { type: 'load-error', error: prepared.error };
  },

  check: checkSource,

  async startLive(
    source: string,
    options: LiveOptions,
    onHeartbeat: () => void,
  ): Promise<LiveAnswer> {
    const loaded = await loadTracedProgram(source, onHeartbeat);
    if (loaded.type === 'error') return { type: 'load-error', error: loaded.error };
    live = new LiveRun(watchedProgram(loaded.program, {}, onHeartbeat), options);
    return live.takeUpdate();
  },

  command(command: LiveCommand): LiveAnswer {
    const run = assertDefined(live, 'a live cluster');
    run.perform(command);
    return run.takeUpdate();
  },
};

export type SolutionApi = typeof api;

expose(api);
