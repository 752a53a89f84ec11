/** Detects a split vote (paper §5.2) from the votes that the members have cast. */

import type { MemberStatus } from '#etcd/server/contract/step.ts';
import type { MemberView } from '#protocol/frame.ts';
import { isDown } from '#base/process-status.ts';
import { reachesQuorum } from '#sim/state/reachable-quorum.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';

type Started = SimMember & { readonly status: MemberStatus };

const hasStarted = (slot: SimMember): slot is Started => slot.status !== undefined;

const isLogAhead = (a: MemberStatus, b: MemberStatus): boolean =>
  a.lastTerm === b.lastTerm ? a.lastIndex > b.lastIndex : a.lastTerm > b.lastTerm;

/**
 * Returns whether a member has won a term or still could, unless a link is healed or a member is
 * restarted. A frozen member counts, because its messages wait for it.
 */
function couldWin(
  { links }: SimState,
  member: Started,
  term: number,
  cluster: readonly Started[],
  counted: MemberView['votes'],
): boolean {
  const own = member.status;
  if (own.term === term && own.role === 'leader') return true;
  // A member that has not heard of the term can still campaign in it.
  const isInRace =
    !isDown(member) && (own.term < term || (own.term === term && own.role === 'candidate'));
  const mayBack = (voter: Started): boolean => {
    const { status, actor, name } = voter;
    // Its vote in this term is no longer known.
    if (status.term > term) return true;
    if (own.term === term && counted.some((each) => each.name === name && each.vote === 'granted'))
      return true;
    if (status.term === term && status.vote !== 0n) return status.vote === own.id;
    if (status.term === term && own.term === term && isLogAhead(status, own)) return false;
    const isCut = links.isCut(member.actor, actor) || links.isCut(actor, member.actor);
    return isInRace && !isDown(voter) && !isCut;
  };
  const backers = cluster.filter((each) => own.voters.includes(each.status.id) && mayBack(each));
  return backers.length * 2 > own.voters.length;
}

/** Returns the current term, if it has several candidates and no member can win it anymore. */
export function splitTermOf(core: SimState, views: readonly MemberView[]): number | undefined {
  // With a broken rule, a member may vote twice or win without a majority.
  if (core.options.broken.length > 0) return undefined;
  const started = core.slots.filter(hasStarted);
  const running = started.filter(({ life }) => life === 'up');
  const connected = running.filter((slot) => reachesQuorum(core, slot, running));
  const [newest] = connected.toSorted((a, b) => b.status.term - a.status.term);
  if (newest === undefined) return undefined;
  const { term } = newest.status;
  // A pre-candidate has moved on to the next election.
  if (connected.some(({ status }) => status.term === term && status.role === 'pre-candidate'))
    return undefined;
  const cluster = started.filter((slot) => slot.cluster?.id === newest.cluster?.id);
  const candidates = cluster.filter(
    ({ status }) => status.term === term && status.vote === status.id,
  );
  if (candidates.length < 2) return undefined;
  const isOpen = cluster.some((slot) => {
    const view = views.find(({ name }) => name === slot.name);
    return couldWin(core, slot, term, cluster, view?.role === 'candidate' ? view.votes : []);
  });
  return isOpen ? undefined : term;
}
