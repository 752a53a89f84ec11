/** Reads the watchers of all members, with the command that opened each. */

import { responseBase } from '#runtime/data/query-member.ts';
import type { WatchLog } from '#runtime/data/watch-log.ts';
import { terminalOf } from '#runtime/frame/actor-names.ts';
import { maskPasswords } from '#base/text/mask-passwords.ts';
import type { ReadableRun } from '#runtime/frame/readable-run.ts';
import { actorName } from '#sim/state/sim-state.ts';
import type { WatcherView, WatchersQueryResult } from '#protocol/data/data.ts';
import { textStart } from '#base/text/shorten.ts';

/** Maximum watchers per response. */
const WATCHERS_MAX = 500;
const LINE_CHARS_MAX = 400;

const stateOf = (state: string): WatcherView['state'] =>
  state === 'synced' || state === 'unsynced' ? state : 'victim';

/** Returns the start revision from `etcdctl watch --rev N`, if any. */
function askedRevision(argv: readonly string[]): number | undefined {
  const at = argv.findIndex((word) => word === '--rev' || word.startsWith('--rev='));
  const text = argv[at]?.slice('--rev='.length) || argv[at + 1];
  return at !== -1 && text !== undefined && /^[1-9]\d{0,14}$/.test(text) ? Number(text) : undefined;
}

export async function readWatchers(run: ReadableRun, log?: WatchLog): Promise<WatchersQueryResult> {
  const { core } = run.sim;
  const watchers: WatcherView[] = [];
  for (const slot of core.slots) {
    if (slot.life !== 'up' && slot.life !== 'frozen') continue;
    const answer = await run.ask(slot.actor, { type: 'watchers' });
    if (answer === undefined) continue;
    for (const watcher of answer.watchers.slice(0, WATCHERS_MAX - watchers.length)) {
      const { key, rangeEnd, call, watch } = watcher;
      const state = stateOf(watcher.state);
      const revision = slot.status?.revision ?? 0;
      const client = core.clients.get(watcher.client);
      const process = client?.processes.get(client.calls.get(call)?.process ?? '');
      const name = actorName(core, watcher.client);
      const logged = log?.find({ client: name, call, id: watch });
      watchers.push({
        member: slot.name,
        client: name,
        line: textStart(maskPasswords(process?.argv ?? []).join(' '), LINE_CHARS_MAX),
        since: logged?.since ?? askedRevision(process?.argv ?? []) ?? watcher.nextRevision,
        process: process === undefined || terminalOf(process.name) === '' ? '' : process.name,
        call,
        watch,
        key,
        rangeEnd,
        state,
        // etcd does not advance the revision of a synced watcher.
        nextRevision:
          state === 'synced' ? Math.max(revision + 1, watcher.nextRevision) : watcher.nextRevision,
        revision,
        received: logged?.events,
      });
    }
  }
  return { type: 'watchers', watchers, ...responseBase(run, '') };
}
