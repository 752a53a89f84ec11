/** Faults in the network and in individual messages. */

import * as v from 'valibot';

import { elementAt } from '#base/assert.ts';
import type { EventId } from '#base/brand.ts';
import { DECISIONS, takesIndex } from '#base/manual-action.ts';
import { goQuote } from '#base/text/go-quote.ts';
import {
  flagBoolean,
  flagNumber,
  formatFlag,
  formatLatencyRange,
} from '#terminal/play/play-flags.ts';
import { readNodes, ROLES } from '#terminal/play/play-nodes.ts';
import type { NodeRef } from '#terminal/sim-command.ts';
import type { Word } from '#terminal/text/lexer.ts';
import {
  defineFault,
  flag,
  nodes,
  onMembersOrClients,
  syntaxError,
} from '#sim/faults/definition.ts';
import { ownerOf } from '#sim/faults/targets.ts';
import { decideMessage, faultMessage, flightOf } from '#sim/network/message-fault.ts';
import { settleLinks } from '#sim/network/sending.ts';
import { formatFaultSettings } from '#sim/run/format-settings.ts';
import { latencySchema, whole } from '#sim/run/options.ts';
import { standsForGroup, templateFor } from '#sim/state/client-groups.ts';
import { isDefaultLink, isSlower, type Link } from '#sim/state/links.ts';
import { resolveTargets } from '#sim/state/names.ts';
import { ok, planError, type Plan } from '#sim/state/plan.ts';
import { actorName, nowOf, type SimState } from '#sim/state/sim-state.ts';

const chance = v.pipe(v.number(), v.minValue(0), v.maxValue(1));
/** Identifies an in-flight message by its `message-sent` event. */
const sentEvent = v.pipe(v.number(), v.safeInteger(), v.minValue(1));
const sideList: v.GenericSchema<readonly (readonly NodeRef[])[]> = v.pipe(
  v.array(nodes),
  v.minLength(1),
  v.maxLength(16),
);

/** Members on different sides cannot reach each other. Unlisted members form one more side. */
const partition = defineFault({
  type: 'partition',
  help: ['play partition etcd-1,etcd-2 / etcd-3 [/ …]    split the network'],
  fields: { sides: sideList },
  parse(split, head, context) {
    const sides: (readonly NodeRef[])[] = [];
    let side: Word[] = [];
    for (const word of [...split.words, undefined]) {
      if (word !== undefined && word.text !== '/') {
        side.push(word);
        continue;
      }
      if (side.length === 0)
        return syntaxError(
          'play partition needs members on each side: play partition etcd-1,etcd-2 / etcd-3',
          word?.column ?? head.column,
        );
      const read = readNodes(side, head, context, context?.clients);
      if (read.type === 'error') return read;
      sides.push(read.nodes);
      side = [];
    }
    const seen = new Set<string>();
    for (const name of sides.flat()) {
      if (seen.has(name))
        return syntaxError(`${name} is listed in more than one partition`, head.column);
      seen.add(name);
    }
    return { type: 'ok', sides };
  },
  format: ({ sides }) => [sides.map((side) => side.join(',')).join(' / ')],
  plan: (core, { sides }) => planSides(core, 'partition', sides),
  activeInNetwork: (core) =>
    core.links.sides.length > 1 ? [`partition ${formatSides(core)}`] : [],
});

/** Moves each target from its current side of the partition to a side by itself. */
const isolate = defineFault({
  type: 'isolate',
  help: ['play isolate NODE…                             cut off from all others'],
  menu: [{ id: 'isolate', when: ['running', 'has-peers'] }],
  fields: { nodes },
  ...onMembersOrClients,
  plan: (core, command) => planSides(core, 'isolate', [command.nodes]),
});

/** Returns the members and clients at one end of a link, which is stored with commas. */
export const refsOfLinkEnd = (end: string): readonly NodeRef[] => end.split(',');
const linkEnd = v.pipe(
  v.string(),
  v.check((end) => v.is(nodes, refsOfLinkEnd(end)), 'not a name'),
);

/** Changes the links between two groups of members or clients, in one direction or in `both`. */
const link = defineFault({
  type: 'link',
  help: [
    'play link A > B --cut | --latency 50ms | --loss 10% | --duplicate 5% | --reorder 10% | --bandwidth 1MB     (<> both ways)',
  ],
  fields: {
    from: linkEnd,
    to: linkEnd,
    both: v.boolean(),
    /** Omitted fields are left unchanged. */
    settings: v.object({
      cut: flag('cut', 'switch', v.boolean()),
      latency: flag('latency', 'latency', latencySchema),
      loss: flag('loss', 'percent', chance),
      duplicate: flag('duplicate', 'percent', chance),
      reorder: flag('reorder', 'percent', chance),
      /** Bytes per second, or 0 for no limit. */
      bandwidth: flag('bandwidth', 'bandwidth', whole(0, 1e15)),
    }),
  },
  parse({ words }, head, context) {
    const arrow = words.find(({ text }) => text === '>' || text === '<>');
    if (arrow === undefined || arrow === words[0] || arrow === words.at(-1))
      return syntaxError(
        'play link needs two ends: play link etcd-1 > etcd-2 --cut, or <> for both directions',
        (arrow ?? words[1] ?? head).column,
      );
    const at = words.indexOf(arrow);
    const readEnd = (end: readonly Word[]) => readNodes(end, head, context, context?.clients);
    const extra = words.slice(at + 2).find((word) => readEnd([word]).type === 'error');
    if (extra !== undefined)
      return syntaxError(
        `play link does not accept the argument ${goQuote(extra.text)} (see play help)`,
        extra.column,
      );
    const left = readEnd(words.slice(0, at));
    if (left.type === 'error') return left;
    const right = readEnd(words.slice(at + 1));
    if (right.type === 'error') return right;
    const from = left.nodes.join(',');
    const to = right.nodes.join(',');
    // Roles and lists, as in `all <> all`, expand to every pair of distinct members.
    if (from === to && left.nodes.length === 1 && !ROLES.has(from))
      return syntaxError('the ends of a link must differ', elementAt(words, at + 1).column);
    return { type: 'ok', from, to, both: arrow.text === '<>' };
  },
  checkFlags: ({ settings }) =>
    Object.keys(settings).length === 0
      ? 'play link needs --cut, --latency, --loss, --duplicate, --reorder or --bandwidth'
      : undefined,
  format: ({ from, to, both }, flags) => [from, both ? '<>' : '>', to, ...flags],
  plan(core, command) {
    const from = resolveTargets(core, refsOfLinkEnd(command.from));
    if (from.type === 'error') return from;
    const to = resolveTargets(core, refsOfLinkEnd(command.to));
    if (to.type === 'error') return to;
    const pairs = from.targets
      .flatMap((a) =>
        to.targets.map((b) => [ownerOf(a.target).actor, ownerOf(b.target).actor] as const),
      )
      .filter(([a, b]) => a !== b);
    if (pairs.length === 0) return planError('the ends of a link must differ');
    return ok((cause) => {
      for (const [a, b] of pairs) {
        for (const [x, y] of command.both
          ? [[a, b] as const, [b, a] as const]
          : [[a, b] as const]) {
          changeLink(core, core.links.get(x, y), command.settings, cause);
        }
      }
      settleLinks(core);
    });
  },
  disrupts({ settings }, options) {
    const { cut, latency, loss = 0, duplicate = 0, reorder = 0, bandwidth = 0 } = settings;
    return (
      cut === true ||
      isSlower(latency, options.peerLatency) ||
      loss + duplicate + reorder + bandwidth > 0
    );
  },
  activeInNetwork: (core) =>
    core.links.all().flatMap((each) => (isDefaultLink(each) ? [] : [formatLink(core, each)])),
});

/** Drops, duplicates, delivers or delays one in-flight message. */
const message = defineFault({
  type: 'message',
  help: [
    'play message EVENT --drop | --duplicate | --deliver | --delay 50ms     one message in flight',
  ],
  fields: {
    event: sentEvent,
    action: v.picklist(['drop', 'duplicate', 'deliver', 'delay']),
    delayMicros: whole(0, 60_000_000),
  },
  flags: { drop: 'switch', duplicate: 'switch', deliver: 'switch', delay: 'time' },
  parse(split, head) {
    const [event, extra] = split.words;
    if (event === undefined || !/^\d{1,16}$/.test(event.text))
      return syntaxError(
        'play message needs the number of the event that sent it',
        event?.column ?? head.column,
      );
    if (extra !== undefined)
      return syntaxError(
        `play message does not accept the argument ${goQuote(extra.text)} (see play help)`,
        extra.column,
      );
    const delay = flagNumber(split.flags, 'delay');
    const chosen = (['drop', 'duplicate', 'deliver'] as const).filter(
      (action) => flagBoolean(split.flags, action) === true,
    );
    const [action] = chosen;
    if (chosen.length + (delay === undefined ? 0 : 1) !== 1)
      return syntaxError(
        'play message needs one of --drop, --duplicate, --deliver, --delay D',
        head.column,
      );
    return {
      type: 'ok',
      event: Number(event.text),
      action: action ?? 'delay',
      delayMicros: delay ?? 0,
    } as const;
  },
  format: ({ event, action, delayMicros }) => [
    `${event}`,
    formatFlag(action, 'time', action === 'delay' ? delayMicros : true),
  ],
  plan: (core, command) =>
    planInFlight(core, command.event, (cause) => faultMessage(core, command, cause)),
});

/** Lets the user decide how a member handles an in-flight message. `index` applies to `commit`. */
const decide = defineFault({
  type: 'decide',
  help: [
    'play decide EVENT grant|refuse|ignore|append|… | commit INDEX     override how a member handles a message',
  ],
  fields: {
    event: sentEvent,
    does: v.picklist(DECISIONS),
    index: v.exactOptional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
  },
  parse({ words }, head) {
    const [event, what, index, extra] = words;
    if (event === undefined || !/^\d{1,16}$/.test(event.text))
      return syntaxError(
        'play decide needs the number of the event that sent the message',
        event?.column ?? head.column,
      );
    const does = DECISIONS.find((name) => name === what?.text);
    if (does === undefined)
      return syntaxError(
        `play decide needs an action: one of ${DECISIONS.join(', ')}`,
        what?.column ?? head.column,
      );
    const tooMuch = takesIndex(does) ? extra : index;
    if (tooMuch !== undefined)
      return syntaxError(
        `play decide ${does} does not accept the argument ${goQuote(tooMuch.text)} (see play help)`,
        tooMuch.column,
      );
    if (!takesIndex(does)) return { type: 'ok', event: Number(event.text), does };
    if (index === undefined || !/^\d{1,15}$/.test(index.text))
      return syntaxError(
        `play decide ${does} needs a log index: play decide ${event.text} ${does} 12`,
        index?.column ?? head.column,
      );
    return { type: 'ok', event: Number(event.text), does, index: Number(index.text) };
  },
  validate: ({ does, index }) =>
    takesIndex(does) === (index !== undefined)
      ? undefined
      : 'commit requires an index, and other actions do not accept one',
  format: ({ event, does, index }) => [
    `${event}`,
    does,
    ...(index === undefined ? [] : [`${index}`]),
  ],
  plan: (core, command) => planInFlight(core, command.event, () => decideMessage(core, command)),
  disrupts: () => false,
});

export const NETWORK_FAULTS = [partition, isolate, link, message, decide];

export function healNetwork(core: SimState, cause: EventId): void {
  core.links.heal();
  core.events.emit('network-healed', nowOf(core), cause, {});
  settleLinks(core);
}

/** Gives a new client the link faults of another client, and its side of the partition. */
export function copyNetworkFaults(
  core: SimState,
  source: number,
  client: number,
  cause: EventId,
): void {
  const { links } = core;
  for (const each of links.all()) {
    const { from, to, cut, latency, loss, duplicate, reorder, bandwidth } = each;
    if ((from !== source && to !== source) || isDefaultLink(each)) continue;
    const copy = from === source ? links.get(client, to) : links.get(from, client);
    const settings = Object.entries({ cut, latency, loss, duplicate, reorder, bandwidth });
    const active = settings.filter(([, value]) => value !== false && value !== 0);
    changeLink(core, copy, Object.fromEntries(active), cause);
  }
  if (!links.sides.flat().includes(source)) return;
  const sides = links.sides.map((side) => (side.includes(source) ? side.concat(client) : side));
  setSides(core, sides, cause);
}

type LinkSettings = Partial<
  Pick<Link, 'cut' | 'latency' | 'loss' | 'duplicate' | 'reorder' | 'bandwidth'>
>;

function changeLink(core: SimState, changed: Link, settings: LinkSettings, cause: EventId): void {
  core.links.change(changed, settings);
  core.events.emit('link-changed', nowOf(core), cause, {
    from: changed.from,
    to: changed.to,
    setting: formatFaultSettings(settings),
  });
}

function setSides(core: SimState, sides: readonly (readonly number[])[], cause: EventId): void {
  core.links.sides = sides.filter((side) => side.length > 0);
  core.events.emit('network-partitioned', nowOf(core), cause, { sides: formatSides(core) });
}

const planInFlight = (core: SimState, event: number, act: (cause: EventId) => void): Plan =>
  flightOf(core, event) === undefined
    ? planError(`no message ${event} is in flight between members`)
    : ok(act);

/** Gives each actor its own side, except that a client group shares one. */
function isolatedSides(core: SimState, actors: readonly number[]): readonly number[][] {
  const sides = new Map<number, number[]>();
  for (const actor of actors) {
    const client = core.clients.get(actor);
    const template = client && templateFor(core, client.name);
    const isGrouped =
      template !== undefined && actors.includes(template.actor) && standsForGroup(core, template);
    const owner = isGrouped ? template.actor : actor;
    sides.set(owner, [...(sides.get(owner) ?? []), actor]);
  }
  return [...sides.values()];
}

function planSides(
  core: SimState,
  type: 'partition' | 'isolate',
  groups: readonly (readonly NodeRef[])[],
): Plan {
  const named: number[][] = [];
  for (const refs of groups) {
    const resolved = resolveTargets(core, refs);
    if (resolved.type === 'error') return resolved;
    named.push(resolved.targets.map((t) => ownerOf(t.target).actor));
  }
  const flat = named.flat();
  const twice = flat.find((actor, i) => flat.indexOf(actor) !== i);
  if (twice !== undefined)
    return planError(`${actorName(core, twice)} is listed in more than one partition`);
  const members = core.slots.map((s) => s.actor);
  const before = core.links.sides.length === 0 ? [members] : core.links.sides;
  const sides =
    type === 'partition'
      ? [...named, members.filter((m) => !flat.includes(m))]
      : [
          ...before.map((side) => side.filter((actor) => !flat.includes(actor))),
          ...isolatedSides(core, flat),
        ];
  return ok((cause) => {
    setSides(core, sides, cause);
    settleLinks(core);
  });
}

const formatSides = (core: Readonly<SimState>): string =>
  core.links.sides.map((side) => side.map((actor) => actorName(core, actor)).join(',')).join(' / ');

function formatLink(core: Readonly<SimState>, state: Link): string {
  const { cut, latency, loss, duplicate, reorder, bandwidth } = state;
  const percent = (share: number): string => `${Number((share * 100).toFixed(3))}%`;
  return [
    `link ${actorName(core, state.from)} > ${actorName(core, state.to)}`,
    ...(cut ? ['cut'] : []),
    ...(latency === undefined ? [] : [`latency ${formatLatencyRange(latency)}`]),
    ...(loss > 0 ? [`loss ${percent(loss)}`] : []),
    ...(duplicate > 0 ? [`duplicate ${percent(duplicate)}`] : []),
    ...(reorder > 0 ? [`reorder ${percent(reorder)}`] : []),
    ...(bandwidth > 0 ? [`bandwidth ${bandwidth}B/s`] : []),
  ].join(' ');
}
