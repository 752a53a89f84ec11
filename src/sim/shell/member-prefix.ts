/** Handles the `at NODE:` prefix of etcdctl commands. */

import { endpointOf } from '#base/text/member-urls.ts';
import { resolveTargets } from '#sim/state/names.ts';
import type { Simulator } from '#sim/simulator/simulator.ts';

/** A command's arguments, target member (if any) and environment. */
interface PlacedCommand {
  readonly argv: readonly string[];
  readonly node: string | undefined;
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Returns argv with the member's endpoints inserted, or an error message. etcdctl v2 requires them
 * as URLs.
 */
export function withMemberEndpoint(
  sim: Simulator,
  { argv, node, env }: PlacedCommand,
): readonly string[] | string {
  if (node === undefined) return argv;
  const resolved = resolveTargets(sim.core, [node]);
  if (resolved.type === 'error') return resolved.message;
  const [first, ...more] = resolved.targets;
  if (first?.target.type !== 'member' || more.length > 0) return `at ${node}: one member is needed`;
  const [program = '', ...rest] = argv;
  if (program !== 'etcdctl') return '`at NODE:` only applies to etcdctl commands';
  const scheme = env['ETCDCTL_API'] === '2' ? 'http://' : '';
  const endpoints = first.target.slot.config.clientUrls.map((url) => scheme + endpointOf(url));
  return [program, `--endpoints=${endpoints.join(',')}`, ...rest];
}
