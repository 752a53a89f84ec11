/**
 * Members that do nothing but start before all of them are in their workers: of the page's some begin in the
 * conductor's thread.
 */

import type { WorkerMemberHost } from '#runtime/workers/members.ts';
import type { MemberHost } from '#sim/state/member-host.ts';

const TRIES_MAX = 2000;

/** @param rest lets workers load */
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
