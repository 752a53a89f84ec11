/**
 * Test host that runs members only after all are in their workers. In the browser, some start in
 * the simulation worker instead.
 */

import type { WorkerMemberHost } from '#runtime/workers/members.ts';
import type { MemberHost } from '#sim/state/member-host.ts';

const TRIES_MAX = 2000;

/** @param rest yields so that workers can load */
export function inWorkers(members: WorkerMemberHost, rest: () => Promise<void>): MemberHost {
  let settling: Promise<void> | undefined;
  const settle = async (): Promise<void> => {
    for (let n = 0; !(await members.spread()); n++) {
      if (n > TRIES_MAX) throw new Error('a worker was not loaded');
      await rest();
    }
  };
  return {
    perform: async (work) => {
      settling ??= settle().finally(() => (settling = undefined));
      await settling;
      return members.perform(work);
    },
    inspect: (actor, question) => members.inspect(actor, question),
    checkpoint: (actor) => members.checkpoint(actor),
    restore: (checkpoint, how) => members.restore(checkpoint, how),
    dispose: () => members.dispose(),
  };
}
