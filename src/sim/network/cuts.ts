/**
 * Implements `play partition`, `play isolate` and `play link`. See sending.ts for how links affect
 * messages.
 */

import type { SimCommand } from '#terminal/sim-command.ts';
import { settleLinks } from '#sim/network/sending.ts';
import { formatFaultSettings } from '#sim/run/format-settings.ts';
import { resolveTargets, type Target } from '#sim/state/names.ts';
import { ok, planError, type Plan } from '#sim/state/plan.ts';
import { actorName, nowOf, type SimState } from '#sim/state/sim-state.ts';

const actorOf = (t: Target): number => (t.type === 'member' ? t.slot.actor : t.client.actor);

/**
 * Plans a partition. Unlisted members form one more side. `isolate` removes members from the
 * existing sides.
 */
export function planPartition(
  core: SimState,
  command: Extract<SimCommand, { readonly type: 'partition' | 'isolate' }>,
): Plan {
  const named: number[][] = [];
  for (const refs of command.type === 'partition' ? command.sides : [command.nodes]) {
    const resolved = resolveTargets(core, refs);
    if (resolved.type === 'error') return resolved;
    named.push(resolved.targets.map((t) => actorOf(t.target)));
  }
  const flat = named.flat();
  const twice = flat.find((actor, i) => flat.indexOf(actor) !== i);
  if (twice !== undefined)
    return planError(`${actorName(core, twice)} is listed in more than one partition`);
  const members = core.slots.map((s) => s.actor);
  const before = core.links.sides.length === 0 ? [members] : core.links.sides;
  const sides =
    command.type === 'partition'
      ? [...named, members.filter((m) => !flat.includes(m))]
      : [
          ...before.map((side) => side.filter((actor) => !flat.includes(actor))),
          ...flat.map((actor) => [actor]),
        ];
  return ok((cause) => {
    core.links.sides = sides.filter((side) => side.length > 0);
    const text = core.links.sides
      .map((side) => side.map((actor) => actorName(core, actor)).join(','))
      .join(' / ');
    core.events.emit('network-partitioned', nowOf(core), cause, { sides: text });
    settleLinks(core);
  });
}

export function planLink(
  core: SimState,
  command: Extract<SimCommand, { readonly type: 'link' }>,
): Plan {
  const from = resolveTargets(core, [command.from]);
  if (from.type === 'error') return from;
  const to = resolveTargets(core, [command.to]);
  if (to.type === 'error') return to;
  const pairs = from.targets
    .flatMap((a) => to.targets.map((b) => [actorOf(a.target), actorOf(b.target)] as const))
    .filter(([a, b]) => a !== b);
  if (pairs.length === 0) return planError('a link has two different ends');
  return ok((cause) => {
    for (const [a, b] of pairs) {
      for (const [x, y] of command.both ? [[a, b] as const, [b, a] as const] : [[a, b] as const]) {
        core.links.change(core.links.get(x, y), command.settings);
        core.events.emit('link-changed', nowOf(core), cause, {
          from: x,
          to: y,
          setting: formatFaultSettings(command.settings),
        });
      }
    }
    settleLinks(core);
  });
}
