import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { STEPS_BY_RULE } from '#analysis/findings/advice/by-rule.ts';
import { describeFinding, type DescribedProcedure } from '#analysis/findings/describe.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import type { Platform, Setup } from '#analysis/findings/setup.ts';
import { BARE_SETUP, bareFinding } from '#analysis/findings/testing/bare-diagnosis.ts';

const VARIANTS: readonly Partial<Setup>[] = [
  {},
  { version: '3.3.27', tls: 'server', history: 'changed' },
  { version: '3.4.23', hasWalDir: true },
  { version: '3.6.4', tls: 'mutual', isOnlyMember: true },
];

/** Returns each procedure in each form that it can take on the platforms, with nothing proven. */
export function everyProcedure(
  advice: AdviceCatalog,
  platforms: readonly Platform[],
  parts: Partial<Finding> = {},
): { rule: string; setup: Setup; procedure: DescribedProcedure }[] {
  const rules = new Map(
    [...STEPS_BY_RULE].map(([rule, { procedures }]) => [procedures?.join(), rule]),
  ).values();
  const setups = platforms.flatMap((platform) =>
    VARIANTS.map((variant) => ({ ...BARE_SETUP, ...variant, platform })),
  );
  return [...rules, 'db-behind-snapshot'].flatMap((rule) =>
    setups.flatMap((setup) =>
      describeFinding(bareFinding('db-damaged', { ...parts, rule, setup }), advice).procedures.map(
        (procedure) => ({ rule, setup, procedure }),
      ),
    ),
  );
}
