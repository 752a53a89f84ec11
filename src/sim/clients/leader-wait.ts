/** Decides when a process that waits for a leader starts, and where it sends its request. */

import { endpointOf } from '#base/text/member-urls.ts';
import { WAIT_FOR_LEADER } from '#base/text/wait-for-leader.ts';
import type { Process } from '#sim/state/client.ts';
import { leaderSimMember } from '#sim/state/names.ts';
import { canReachQuorum } from '#sim/state/reachable-quorum.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { routeTo, type SimState } from '#sim/state/sim-state.ts';
import { argvFlag } from '#terminal/load-settings.ts';

export const waitsForLeader = ({ argv, env }: Process): boolean =>
  argv[0] === 'etcdctl' && env[WAIT_FOR_LEADER] === '1';

/**
 * Returns whether a quorum follows the leader and can reach it.
 * @param target the member that gets the request, which rejects a watch until it knows the leader
 */
function isEstablished({ slots, links }: SimState, leader: SimMember, target: number): boolean {
  if (leader.status === undefined) return false;
  const { id, term, voters } = leader.status;
  const near = slots.filter(
    ({ actor, life, status }) =>
      life === 'up' &&
      status !== undefined &&
      voters.includes(status.id) &&
      !links.isCut(actor, leader.actor) &&
      !links.isCut(leader.actor, actor),
  );
  const unaware = near.filter(({ status }) => status?.term !== term || status.lead !== id);
  return (
    (near.length - unaware.length) * 2 > voters.length &&
    unaware.every(({ actor }) => actor !== target)
  );
}

/**
 * Returns the command line to start, or undefined while an election is still due. A command
 * without endpoints goes to the leader, or to a running member if no leader can be elected.
 */
export function argvAfterElection(
  core: SimState,
  { argv, env }: Process,
): readonly string[] | undefined {
  const flags = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;
  const endpoint = (argvFlag(flags, 'endpoints') ?? env['ETCDCTL_ENDPOINTS'])?.split(',')[0];
  const leader = leaderSimMember(core);
  const running = core.slots.filter(({ life }) => life === 'up');
  const target = endpoint === undefined ? 0 : routeTo(core, endpoint);
  const isElected = leader !== undefined && isEstablished(core, leader, target);
  if (!isElected && canReachQuorum(core, running)) return undefined;
  const url = (leader ?? running[0])?.config.clientUrls[0];
  if (endpoint !== undefined || url === undefined) return argv;
  return argv.toSpliced(1, 0, `--endpoints=${endpointOf(url)}`);
}
