/** Describes an incident, and generates one from a seed. */

import { shuffle } from '#analysis/chaos/fault-plans/random-choice.ts';
import { SELF_MANAGED, type SelfManagedPlatform } from '#analysis/findings/setup.ts';
import { elementAt } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import {
  FAULTS,
  type Fault,
  type FaultName,
} from '#node/cli/diagnose/procedures/incidents/faults.ts';

export interface Incident {
  readonly platform: SelfManagedPlatform;
  /** Every member's number, in the order in which the faults strike them. */
  readonly members: readonly number[];
  /** In the order of `FAULTS`. */
  readonly faults: readonly FaultName[];
  /** The input of the first diagnosis. Later ones get every log in full. */
  readonly input: 'logs' | 'recent-logs' | 'logs-and-status' | 'first-log' | 'last-log';
  /** The number of writes that an empty majority takes before the other members return. */
  readonly laterWrites: number;
}

const NAMES = Object.keys(FAULTS).filter((name): name is FaultName => name in FAULTS);

export const victimCount = ({ victims }: Fault, size: number): number => victims?.(size) ?? 1;

function isPossible(names: readonly FaultName[], size: number): boolean {
  const faults = names.map((name): Fault => FAULTS[name]);
  const groups = faults.flatMap(({ group }) => group ?? []);
  return (
    // Authentication alone is not a problem.
    names.some((name) => name !== 'auth') &&
    new Set(groups).size === groups.length &&
    faults.every(({ minSize = 1 }) => size >= minSize) &&
    faults.reduce((sum, fault) => sum + victimCount(fault, size), 0) <= size
  );
}

export function generateIncident(seed: number): Incident {
  const random = createPrng(seed, 'incident');
  const pick = <T>(list: readonly T[]): T => elementAt(list, random.nextBelow(list.length));
  for (;;) {
    const size = pick([1, 2, 3, 3, 3, 5]);
    const chosen = shuffle(NAMES, random).slice(0, pick([1, 2]));
    if (!isPossible(chosen, size)) continue;
    const circumstances = {
      platform: pick(SELF_MANAGED),
      members: shuffle(
        Array.from({ length: size }, (_, at) => at + 1),
        random,
      ),

      input: pick([
        'logs',
        'logs',
        'recent-logs',
        'logs-and-status',
        'first-log',
        'last-log',
      ] as const),
      laterWrites: pick([2, 20]),
    };
    // Authentication affects every command, so it is the most common second fault.
    const all = chosen.length === 1 && pick([true, false, false]) ? [...chosen, 'auth'] : chosen;
    return { ...circumstances, faults: NAMES.filter((name) => all.includes(name)) };
  }
}
