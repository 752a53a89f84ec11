/**
 * Reduces a storm to the first few rounds of the exchange behind it. The full run has already
 * decided the verdict, so a shorter one only has to repeat the exchange for the same reason.
 */

import {
  endlessExchange,
  exchangesIn,
  whyEndless,
  type Exchange,
} from '#analysis/build-raft/rules/causes/exchanges.ts';
import type { Cluster } from '#analysis/build-raft/simulator/cluster.ts';
import type { Fact, Violation } from '#protocol/build-raft/verdict.ts';

const kindsOf = (facts: readonly Fact[]): string => facts.map(({ kind }) => kind).join();

const hasSameCause = (cluster: Cluster, exchange: Exchange, { facts }: Violation): boolean =>
  kindsOf(whyEndless(cluster, exchange)) === kindsOf(facts.slice(1));

/** Returns the number of events up to the first exchange with the storm's cause, if any. */
export function stormOnset(cluster: Cluster, storm: Violation): number | undefined {
  // Finding a cause reads the whole run, so the exchanges that are tried get ever sparser.
  let [count, next] = [0, 0];
  for (const exchange of exchangesIn(cluster.events)) {
    if (count++ < next) continue;
    if (hasSameCause(cluster, exchange, storm)) return cluster.events.indexOf(exchange.reply) + 1;
    next = 1.2 * count;
  }
  return undefined;
}

/** Reports a violation if the run ends with an exchange that has the storm's cause. */
export function reportExchange(cluster: Cluster, storm: Violation): void {
  const exchange = [...exchangesIn(cluster.events)].at(-1);
  if (exchange === undefined || exchange.reply !== cluster.events.at(-1)) return;
  if (hasSameCause(cluster, exchange, storm)) cluster.report(endlessExchange(cluster, exchange));
}

/** Explains an exchange again in the traced run, because some causes show only in traces. */
export function explainAgain(traced: Cluster, storm: Violation): Violation {
  const exchange = [...exchangesIn(traced.events)].find(
    ({ reply }) => reply.id === storm.facts[0]?.event,
  );
  return exchange === undefined ? storm : endlessExchange(traced, exchange);
}
