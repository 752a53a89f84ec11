/**
 * Builds a frame: simulator and member state as plain data for the UI. Read-only, so it never
 * affects the trace.
 */

import type { BrokenRule } from '#base/broken-rule.ts';
import { LOAD_PROGRAM } from '#terminal/load-settings.ts';
import { releasesOf } from '#sim/state/releases.ts';
import { loadStateOf } from '#sim/traffic/load-commands.ts';
import { idToHex, type ActorNames } from '#runtime/frame/actor-names.ts';
import { clockView, linkSettings } from '#runtime/frame/fault-view.ts';
import { activityOf } from '#runtime/frame/labels.ts';
import type { MemberDetail } from '#runtime/frame/member-detail.ts';
import { badgeOf, hasQuorumSupport, memberView } from '#runtime/frame/member-view.ts';
import {
  isQuorumPossible,
  suggestRemedy,
  membersToRestart,
} from '#runtime/frame/possible-quorum.ts';
import { isGone, membershipOf } from '#runtime/frame/membership.ts';
import { presetChangesOf } from '#runtime/frame/preset-changes.ts';
import { splitTermOf } from '#runtime/frame/split-vote.ts';
import { talliesOf } from '#runtime/frame/tallies.ts';
import type { ClientActor } from '#sim/state/client.ts';
import { standsForGroup } from '#sim/state/client-groups.ts';
import { isDefaultLink, type Link } from '#sim/state/links.ts';
import { actorName, type SimState } from '#sim/state/sim-state.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';
import type { SafetyView } from '#protocol/safety.ts';
import type {
  ClientView,
  Frame,
  Headline,
  LinkView,
  MemberView,
  PlaybackSpeed,
  RunView,
} from '#protocol/frame.ts';

/** Playback state, supplied by the controller. */
export interface FrameTime {
  /** Virtual µs. */
  readonly now: number;
  readonly rate: number;
  readonly until: number;
  readonly playing: boolean;
  readonly pace: PlaybackSpeed;
  readonly head: number;
  readonly isRewound: boolean;
  /** See {@link Frame.since}. */
  readonly since: number;
}

/** Metadata that is constant for a run. */
export type RunMetadata = Pick<RunView, 'generation' | 'storage' | 'engine'>;

/** Creates a name resolver for a simulator's actors. */
export function actorNamesOf(sim: () => Simulator): ActorNames {
  const core = (): Simulator['core'] => sim().core;
  return {
    actorName: (actor) =>
      actor === 0
        ? 'world'
        : core().slots.length >= actor || core().clients.has(actor)
          ? actorName(core(), actor)
          : String(actor),
    nodeName: (id) => core().slotById.get(id)?.name ?? idToHex(id),
    voterCount: (actor) => core().slots[actor - 1]?.status?.voters.length ?? 0,
    get members() {
      return core().slots.length;
    },
    get commitsOlderTerms() {
      return core().options.broken.includes('commit-older-term');
    },
    get heartbeatMicros() {
      return core().options.heartbeatMicros;
    },
  };
}

export function buildFrame(
  sim: Simulator,
  facts: RunMetadata,
  time: FrameTime,
  { messages, crowd }: Pick<Frame, 'messages' | 'crowd'>,
  details: ReadonlyMap<number, MemberDetail>,
  safety: readonly SafetyView[],
): Frame {
  const { core } = sim;
  const actorNames = actorNamesOf(() => sim);
  const membership = membershipOf(core.slots);
  const members = core.slots.map((slot) => {
    const own = memberView(slot, core.slots, actorNames, core.options, details.get(slot.actor));
    const view = isGone(slot, core.slots)
      ? ({ ...own, ended: 'removed', isLost: true } as const)
      : own;
    const badge = badgeOf(slot, time.now);
    return badge === undefined ? view : { ...view, badge };
  });
  const tallies = talliesOf(core, members, details);
  return {
    run: runView(sim, facts),
    ...time,
    members,
    ...(membership.voters.length > 0 && { membership }),
    ...(tallies.length > 0 && { tallies }),
    clients: [...core.clients.values()]
      .filter((client) => !standsForGroup(core, client))
      .map((client) => clientView(client, core.held)),
    messages,
    crowd,
    links: core.links
      .all()
      .filter((link) => !isDefaultLink(link))
      .map((link) => linkView(link, actorNames)),
    partition: core.links.sides.map((side) => side.map((actor) => actorNames.actorName(actor))),
    headline: headlineOf(sim, members),
    safe: safety.every(({ state }) => state !== 'violated'),
    safety,
  };
}

const QUORUM_RULES = new Set<BrokenRule>([
  'ack-alone',
  'commit-without-majority',
  'count-learners',
]);

function runView({ options, seed, core }: Simulator, facts: RunMetadata): RunView {
  const changes = presetChangesOf(options);
  return {
    ...facts,
    ...(options.broken.some((rule) => QUORUM_RULES.has(rule)) && { ignoresQuorum: true }),
    ...(options.broken.length > 0 && { broken: options.broken }),
    profile: releasesOf(core).join(' + '),
    ...(options.preset && { preset: options.preset }),
    ...(changes.settings.length > 0 && { changes }),
    seed,
    nodes: options.nodes === 0 ? core.slots.length : options.nodes,
    heartbeatMicros: options.heartbeatMicros,
    electionMicros: options.electionMicros,
  };
}

function clientView(client: ClientActor, held: SimState['held']): ClientView {
  const clock = clockView(client.clock);
  // A stopped load generator stays around for its measurements but sends no more requests.
  const process = [...client.processes.values()].findLast(
    (each) => each.argv[0] !== LOAD_PROGRAM || loadStateOf(each).sending,
  );
  const calls = [...client.calls.values()].filter((call) => call.process === process?.name);
  return {
    name: client.name,
    frozen: client.frozen,
    activity: process === undefined ? undefined : activityOf(process.argv),
    ...(process !== undefined && held.has(process.name) && { awaitsLeader: true }),
    endpoint: calls.at(-1)?.endpoint,
    ...(client.retry === 'none' ? {} : { retry: client.retry }),
    ...(clock === undefined ? {} : { clock }),
  };
}

const percent = (share: number): string => `${Number((share * 100).toFixed(2))}%`;
const time = (micros: number): string => `${Number((micros / 1000).toFixed(3))}ms`;

function linkView(link: Link, actorNames: ActorNames): LinkView {
  const notes: string[] = [];
  if (link.latency !== undefined)
    notes.push(
      link.latency.minMicros === link.latency.maxMicros
        ? time(link.latency.minMicros)
        : `${time(link.latency.minMicros)}..${time(link.latency.maxMicros)}`,
    );
  if (link.loss > 0) notes.push(`loss ${percent(link.loss)}`);
  if (link.duplicate > 0) notes.push(`duplicate ${percent(link.duplicate)}`);
  if (link.reorder > 0) notes.push(`reorder ${percent(link.reorder)}`);
  if (link.bandwidth > 0) notes.push(`${link.bandwidth}B/s`);
  return {
    from: actorNames.actorName(link.from),
    to: actorNames.actorName(link.to),
    cut: link.cut,
    note: notes.join(', '),
    settings: linkSettings(link),
  };
}

/** Returns the term before the first election. Bootstrap entries use up term 1. */
export const initialTerm = ({ options }: Simulator): number => (options.preset === 'paper' ? 0 : 1);

function headlineOf(sim: Simulator, members: readonly MemberView[]): Headline {
  const { slots } = sim.core;
  if (slots.length === 0) return { type: 'booting', isEmpty: true };
  const leaders = slots.filter((s) => s.life === 'up' && s.status?.role === 'leader');
  const working = leaders
    .filter((s) => s.status !== undefined && hasQuorumSupport(s.status, slots))
    .sort((a, b) => (b.status?.term ?? 0) - (a.status?.term ?? 0))[0];
  if (working?.status !== undefined) {
    const { term, commit } = working.status;
    const separate = leaders.filter((s) => s.cluster?.id !== working.cluster?.id);
    const stale = leaders
      .filter((s) => !separate.includes(s))
      .filter(({ status }) => status && status.term < term && !hasQuorumSupport(status, slots));
    return {
      type: 'leader',
      leader: working.name,
      term,
      commit,
      stale: stale.map(({ name }) => name),
      ...(separate.length > 0 && { separate: separate.map(({ name }) => name) }),
    };
  }
  const electing = members
    .filter((m) => m.life === 'up' && (m.role === 'candidate' || m.role === 'pre-candidate'))
    .map((m) => m.name);
  const isFresh = members.every(
    (m) =>
      m.term <= initialTerm(sim) && m.role === 'follower' && m.incarnation <= 1 && m.life === 'up',
  );
  const quorumPossible = isQuorumPossible(sim);
  const rescue = quorumPossible ? [] : membersToRestart(sim);
  const remedy = quorumPossible || rescue.length > 0 ? undefined : suggestRemedy(sim);
  if (isFresh && remedy === undefined) return { type: 'booting' };
  const splitTerm = splitTermOf(sim.core, members);
  return {
    type: 'no-leader',
    electing,
    quorumPossible,
    rescue,
    ...(remedy && { remedy }),
    ...(splitTerm !== undefined && { splitTerm }),
  };
}
