/** The faults of an incident, apart from those in `member-data.ts`. */

import { elementAt } from '#base/assert.ts';
import { majorityOf } from '#base/majority.ts';
import {
  addAsLearner,
  addNewcomer,
  addWithMistypedUrl,
  fillDatabase,
  lose,
  removeMember,
  SMALL_QUOTA,
  wipe,
} from '#node/cli/diagnose/procedures/testing/damage.ts';
import type { Machine } from '#node/cli/diagnose/procedures/testing/machine.ts';
import type { Site, SiteOptions } from '#node/cli/diagnose/procedures/testing/site.ts';

interface Scene {
  readonly site: Site;
  readonly options: SiteOptions;
  readonly victims: readonly Machine[];
  /** A member that is not among the victims, if there is one. */
  readonly other: Machine;
}

export interface Fault {
  /** An incident has at most one fault of each group, because the second could not be injected. */
  readonly group?: 'membership';
  readonly minSize?: number;
  /** Returns how many members it strikes. The default is one. */
  readonly victims?: (size: number) => number;
  readonly flags?: SiteOptions['flags'];
  inject(scene: Scene): Promise<void>;
}

const onVictim =
  (inject: (victim: Machine, scene: Scene) => Promise<void>) =>
  (scene: Scene): Promise<void> =>
    inject(elementAt(scene.victims, 0), scene);

/** They are injected in this order, so that those that need a working cluster come first. */
export const FAULTS = {
  auth: {
    victims: () => 0,
    flags: { 'bcrypt-cost': '4' },
    inject: ({ site }) => site.enableAuth(),
  },
  nospace: {
    victims: () => 0,
    flags: SMALL_QUOTA,
    inject: ({ site }) => fillDatabase(site),
  },
  'never-started': {
    group: 'membership',
    victims: () => 0,
    inject: async ({ site, options }) => {
      await addNewcomer(site, options);
    },
  },
  removed: {
    group: 'membership',
    minSize: 2,
    inject: onVictim((victim, { site, other }) => removeMember(site, victim, other)),
  },
  'mistyped-url': {
    group: 'membership',
    minSize: 2,
    inject: onVictim((victim, { site, other }) => addWithMistypedUrl(site, victim, other)),
  },
  'started-empty': {
    group: 'membership',
    minSize: 2,
    // The operator forgets to change the member's settings.
    inject: onVictim((victim, { site, other }) => addAsLearner(site, victim, other)),
  },
  'copied-directory': {
    minSize: 3,
    inject: onVictim(async (victim, { other }) => {
      await wipe(victim);
      await victim.shell(`cp -a ${other.dataDir}/member ${victim.dataDir}`);
    }),
  },
  'majority-lost': {
    minSize: 2,
    victims: (size) => size - majorityOf(size) + 1,
    inject: async ({ victims }) => {
      await Promise.all(victims.map(lose));
    },
  },
} as const satisfies Record<string, Fault>;

export type FaultName = keyof typeof FAULTS;
