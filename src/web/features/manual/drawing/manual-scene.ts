/** Lays out a manual view. The members' places depend only on their number and the size. */

import type { MemberView } from '#protocol/frame.ts';
import { choicesOf, type ManualView } from '#protocol/manual-run.ts';
import type {
  ClusterData,
  ClusterDetail,
  MemberNote,
  SceneOptions,
} from '#web/features/cluster/drawing/cluster-data.ts';
import { discBox, occupy } from '#web/features/cluster/drawing/cluster-view-boxes.ts';
import {
  clusterViewScene,
  type ClusterViewScene,
} from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { placeLosses, type LossMark } from '#web/features/cluster/drawing/flight/message-place.ts';
import { placeMeters, type MeterShape } from '#web/features/cluster/drawing/flight/tally-layout.ts';
import { placeChips, type Chip } from '#web/features/manual/drawing/chip-layout.ts';
import type { ManualWords } from '#web/features/manual/drawing/message-text.ts';
import { between } from '#web/shared/drawing/point.ts';

const LANE_SHARES = [0.2, 0.35, 0.5, 0.65, 0.8];

export interface ManualScene {
  readonly cluster: ClusterViewScene;
  readonly meters: readonly MeterShape[];
  readonly chips: readonly Chip[];
  readonly losses: readonly LossMark[];
}

export const MANUAL_DETAILS: readonly ClusterDetail[] = ['roles', 'terms', 'quorum'];

/** Decides what the picture says about each member. */
export function drawnCluster(view: ManualView, words: ManualWords): ClusterData {
  const { members, links, membership } = view;
  const counts = membership?.voterCounts ?? {};
  const isResized = Object.values(counts).some((count) => count > 0 && count < members.length);
  const notesOf = (member: MemberView): readonly MemberNote[] => {
    const { name, role, term, vote } = member;
    // A label has one line for notes, which the warning about the quorum takes.
    if (member.leadsWithoutQuorum) return [];
    const [first, second, ...more] = choicesOf(view, name, term);
    if (more.length > 0) return [{ kind: 'fault', text: words.manual.votedOften(more.length + 2) }];
    if (first !== undefined && second !== undefined)
      return [{ kind: 'fault', text: words.manual.votedTwice(first, second) }];
    const count = counts[name];
    if (isResized && count) return [{ kind: 'note', text: words.picture.voters(count) }];
    return role === 'follower' && vote !== undefined
      ? [{ kind: 'note', text: words.picture.votedFor(vote) }]
      : [];
  };
  const notes = Object.fromEntries(members.map((member) => [member.name, notesOf(member)]));
  // A member votes, campaigns and leads until it has applied its own removal.
  const removed = members
    .filter(({ name, log }) =>
      log.cells.some(({ label, applied }) => applied && label === `-${name}`),
    )
    .map(({ name }) => name);
  return {
    members,
    links,
    membership: membership && { ...membership, removed },
    notes,
    partition: [],
    clients: [],
  };
}

export function manualScene(
  view: ManualView,
  size: Pick<SceneOptions, 'width' | 'height'>,
  words: ManualWords,
): ManualScene {
  const { tallies = [] } = view;
  const drawn = clusterViewScene(drawnCluster(view, words), {
    ...size,
    messages: words.page,
    details: MANUAL_DETAILS,
    noteLines: 1,
  });
  // Every link can be cut or hold a message, so none is faint.
  const cluster = { ...drawn, links: drawn.links.map((link) => ({ ...link, idle: false })) };
  // The meters leave the links to the messages.
  const lanes = cluster.links.flatMap(({ a, b }) =>
    LANE_SHARES.map((share) => discBox(between(a, b, share), 6)),
  );
  const { meters } = placeMeters({ ...cluster, space: occupy(cluster.space, lanes) }, tallies);
  const space = occupy(
    cluster.space,
    meters.map(({ box }) => box),
  );
  const chips = placeChips(cluster, view.messages, space, words);
  const lost = view.handled.flatMap(({ from, to, lost: loss }) =>
    loss ? { from, to, reason: loss.reason } : [],
  );
  const { marks } = placeLosses(
    cluster,
    lost,
    occupy(
      space,
      chips.map(({ box }) => box),
    ),
  );
  return { cluster, meters, chips, losses: marks };
}
