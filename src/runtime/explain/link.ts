/** Explains the state of a link. */

import type { WhyQuestion, WhyReason } from '#protocol/explain/why.ts';
import { cutBefore, processStatusAt } from '#runtime/explain/connectivity.ts';
import {
  feedReasons,
  nameOf,
  simMembers,
  stateReason,
  type ExplainContext,
} from '#runtime/explain/context.ts';
import type { IndexedEvent } from '#runtime/explain/event-index.ts';
import { formatFaultSettings } from '#sim/run/format-settings.ts';
import type { Link } from '#sim/state/links.ts';

interface Explanation {
  readonly question: Extract<WhyQuestion, { readonly type: 'link' }>;
  readonly reasons: readonly WhyReason[];
  readonly root: IndexedEvent | undefined;
}

const SEVERITY = { whole: 0, changed: 1, cut: 2 } as const;

/** Explains the direction of a link that has the worse fault, since one line shows both. */
export function whyLink(
  context: ExplainContext,
  from: string,
  to: string,
): Explanation | undefined {
  const ends = [...simMembers(context), ...context.run.sim.core.clients.values()];
  const [a, b] = [from, to].map((name) => ends.find((end) => end.name === name)?.actor);
  if (a === undefined || b === undefined) return undefined;
  const [there, back] = [whyDirection(context, a, b), whyDirection(context, b, a)];
  const worse = SEVERITY[back.question.state] > SEVERITY[there.question.state] ? back : there;
  const stopped = simMembers(context)
    .filter(({ actor, life }) => (actor === a || actor === b) && life !== 'up')
    .flatMap(({ actor }) =>
      feedReasons(context, processStatusAt(context, actor, context.end).known),
    );
  return { ...worse, reasons: [...worse.reasons, ...stopped] };
}

/** Formats the settings that differ from their defaults, which several commands may have set. */
const settingOf = ({ latency, loss, duplicate, reorder, bandwidth }: Link): string =>
  formatFaultSettings({
    latency,
    ...(loss > 0 && { loss }),
    ...(duplicate > 0 && { duplicate }),
    ...(reorder > 0 && { reorder }),
    ...(bandwidth > 0 && { bandwidth }),
  });

function whyDirection(context: ExplainContext, from: number, to: number): Explanation {
  const { links } = context.run.sim.core;
  const names = { from: nameOf(context, from), to: nameOf(context, to) };
  const link = links.find(from, to);
  const setting = link === undefined ? '' : settingOf(link);
  const isCut = links.isCut(from, to);
  const cut = cutBefore(context, from, to, context.end).known;
  const changed = context.index.lastTrace(
    context.end,
    ['link-changed'],
    (event) => event.from === from && event.to === to,
  )?.known;
  return {
    question: {
      type: 'link',
      ...names,
      state: isCut ? 'cut' : setting === '' ? 'whole' : 'changed',
    },
    reasons: [
      ...(isCut
        ? [stateReason(context, { type: 'blocked', ...names }, cut), ...feedReasons(context, cut)]
        : []),
      ...(setting === ''
        ? []
        : [stateReason(context, { type: 'link-setting', ...names, setting }, changed)]),
    ],
    root: cut ?? changed,
  };
}
