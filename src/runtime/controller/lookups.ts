/** Read-only queries about the run at the displayed time. They leave no trace events. */

import type { Session } from '#runtime/controller/session.ts';
import { runDataQuery } from '#runtime/data/run-query.ts';
import { readKeyCopies } from '#runtime/client-panel/read-key-copies.ts';
import { readMemberStates } from '#runtime/client-panel/read-member-states.ts';
import { readLogWindow } from '#runtime/data/read-log.ts';
import { readPersistentStates } from '#runtime/data/read-persistent-states.ts';
import type { ClipQuery } from '#protocol/clip.ts';
import type { RunQueries } from '#protocol/controller.ts';
import { ownPictureReader } from '#runtime/controller/run-picture.ts';
import { readObjects } from '#runtime/objects/read-objects.ts';
import { StoredValuesReader } from '#runtime/client-panel/stored-values.ts';

export function lookups(session: Session): RunQueries {
  const storedValues = new StoredValuesReader(ownPictureReader(session));
  session.updates.storedValues = storedValues;
  return {
    followKeys: (query) =>
      session.turn(() => {
        storedValues.query = query;
      }),
    log: (query) => session.ask(() => readLogWindow(session.shown, query)),
    history: (query) => session.ask(() => session.travel.whole.historyOf(session.run, query)),
    keyCopies: (query) =>
      session.ask(() => {
        const run = session.shown;
        return run === undefined ? { members: [], rows: [] } : readKeyCopies(run, query);
      }),
    memberStates: (key) =>
      session.ask(() => {
        const run = session.shown;
        if (run === undefined) throw new Error('there is no run yet');
        return readMemberStates(run, key);
      }),
    ...stateLookups(session),
  };
}

/** Returns the queries that pictures use, which a clip answers too. */
export function stateLookups(session: Pick<Session, 'ask' | 'shown'>): Pick<RunQueries, ClipQuery> {
  return {
    data: (query) =>
      session.ask(() => {
        const run = session.shown;
        if (run === undefined) throw new Error('there is no run yet');
        return runDataQuery(run, query, run.safety.watchLog);
      }),
    persistentStates: () =>
      session.ask(() => (session.shown === undefined ? [] : readPersistentStates(session.shown))),
    objects: (choices) =>
      session.ask(() => {
        const run = session.shown;
        if (run === undefined) return [];
        return readObjects(run, run.safety.clients.known, choices);
      }),
  };
}
