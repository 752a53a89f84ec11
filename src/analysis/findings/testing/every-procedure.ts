import { ENGLISH_ADVICE } from '#analysis/findings/advice/en/catalog.ts';
import { describeFinding, type DescribedProcedure } from '#analysis/findings/describe.ts';
import type { Finding } from '#analysis/findings/diagnosis.ts';
import { PROCEDURES_BY_RULE } from '#analysis/findings/procedures/by-rule.ts';
import type { Platform, Setup } from '#analysis/findings/setup.ts';
import { BARE_SETUP, bareFinding } from '#analysis/findings/testing/bare-diagnosis.ts';

const VARIANTS: readonly Partial<Setup>[] = [
  {},
  { version: '3.3.27', tls: 'server' },
  { version: '3.4.23', hasWalDir: true },
  { version: '3.6.4', tls: 'mutual', isOnlyMember: true },
];

/** Returns each procedure in each form that it can take on the platforms, with nothing proven. */
export function everyProcedure(
  platforms: readonly Platform[],
  parts: Partial<Finding> = {},
): { setup: Setup; procedure: DescribedProcedure }[] {
  const rules = new Map([...PROCEDURES_BY_RULE].map(([rule, offered]) => [offered, rule])).values();
  const setups = platforms.flatMap((platform) =>
    VARIANTS.map((variant) => ({ ...BARE_SETUP, ...variant, platform })),
  );
  return [...rules].flatMap((rule) =>
    setups.flatMap((setup) =>
      describeFinding(
        bareFinding('db-damaged', { ...parts, rule, setup }),
        ENGLISH_ADVICE,
      ).procedures.map((procedure) => ({ setup, procedure })),
    ),
  );
}
