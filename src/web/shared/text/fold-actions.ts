/** Folds the events of one fault or repair into one item, so that it reads as one sentence. */

import { parseFaultSettings } from '#i18n/fault-setting.ts';
import type { FeedEvent, FeedItem } from '#protocol/feed.ts';
import { commandsByAction, isRepairCommand, REPAIR_LINE } from '#protocol/repair-commands.ts';
import { summarizeAction, type Action } from '#protocol/summarize-action.ts';

const RESULTS: ReadonlySet<FeedEvent['type']> = new Set<FeedEvent['type']>([
  'action',
  'killed',
  'frozen',
  'thawed',
  'wiped',
  'crashed',
  'crash-armed',
  'crash-point',
  'disk-changed',
  'clock-changed',
  'timer-set',
  'client-changed',
  'partitioned',
  'healed',
  'link-changed',
]);

/** Returns whether an event is the direct result of a fault or a repair. */
export const isActionResult = (fact: FeedEvent): boolean =>
  RESULTS.has(fact.type) ||
  (fact.type === 'started' && fact.incarnation > 1) ||
  (fact.type === 'message-lost' && fact.reason === 'dropped');

/** Returns whether an event follows at once from a command that is not its direct cause. */
function isReaction({ line, command, results }: Action, { fact, at, member }: FeedItem): boolean {
  if (at !== command?.at) return false;
  if (fact.type === 'became-pre-candidate') return line.startsWith('play timeout ');
  if (fact.type === 'message-lost') return fact.reason === 'dropped' && line.endsWith(' --drop');
  return (
    fact.type === 'crashed' &&
    results.some((each) => each.fact.type === 'started' && each.member === member)
  );
}

/** A repair also starts the members that have never run. */
const isStartInRepair = (fact: FeedEvent, action: Action | undefined): boolean =>
  fact.type === 'started' && action?.line === REPAIR_LINE;

function flipsWalBit(fact: FeedEvent): boolean {
  const settings = fact.type === 'disk-changed' ? parseFaultSettings(fact.setting) : [];
  return (
    settings.some(({ name }) => name === 'corrupt') &&
    !settings.some(({ name, value }) => name === 'corruptFile' && value.startsWith('snap'))
  );
}

const EXITS = new Set<FeedEvent['type']>(['killed', 'wiped', 'crashed', 'crash-point', 'stopped']);

function actionsIn(feed: readonly FeedItem[]): ReadonlySet<Action> {
  const byCause = new Map<number, Action>();
  const flipped = new Set<string>();
  const down = new Set<string>();
  const firstCommands = new Map(commandsByAction(feed).map((commands) => [commands[0], commands]));
  let latest: Action | undefined;
  for (const item of feed) {
    const { fact, member, cause } = item;
    if (fact.type === 'command') {
      if (!fact.line.startsWith('play ')) continue;
      const commands = firstCommands.get(item);
      if (latest === undefined || commands !== undefined)
        latest = {
          line: commands?.some(isRepairCommand) === true ? REPAIR_LINE : fact.line,
          results: [],
          flipped: [...flipped].filter((name) => !down.has(name)),
        };
      latest.command = item;
      byCause.set(item.id, latest);
    } else if (latest !== undefined && isReaction(latest, item)) latest.results.push(item);
    else if (cause !== 0 && (isActionResult(fact) || isStartInRepair(fact, byCause.get(cause)))) {
      // A full feed drops commands before their results.
      const action = byCause.get(cause) ?? { line: '', results: [], flipped: [] };
      action.results.push(item);
      byCause.set(cause, action);
      if (member !== undefined && flipsWalBit(fact)) flipped.add(member);
    }
    if (member === undefined) continue;
    if (EXITS.has(fact.type)) down.add(member);
    if (fact.type === 'started') for (const set of [flipped, down]) set.delete(member);
  }
  return new Set(byCause.values());
}

/**
 * Replaces the events of each action with one item in the place of the last, whose cause is the
 * action's last command. An action without events gets an item after its command, with the same
 * `seq`.
 */
function fold(feed: readonly FeedItem[]): readonly FeedItem[] {
  const replacements = new Map<FeedItem, readonly FeedItem[]>();
  for (const action of actionsIn(feed)) {
    const { command, results } = action;
    const fact = summarizeAction(action);
    const last = results.at(-1) ?? command;
    if (fact === undefined || last === undefined) continue;
    for (const item of results) replacements.set(item, []);
    const folded = { ...last, cause: command?.id ?? last.cause, fact };
    replacements.set(last, last === command ? [command, folded] : [folded]);
  }
  return replacements.size === 0 ? feed : feed.flatMap((item) => replacements.get(item) ?? item);
}

const foldedFeeds = new WeakMap<readonly FeedItem[], readonly FeedItem[]>();

/** Caches {@link fold}, because the caption reads the feed on every frame. */
export function foldActions(feed: readonly FeedItem[]): readonly FeedItem[] {
  const folded = foldedFeeds.get(feed) ?? fold(feed);
  foldedFeeds.set(feed, folded);
  return folded;
}
