import type { RuleAdvice } from '#analysis/findings/advice.ts';
import { cluster } from '#analysis/findings/advice/en/config/cluster.ts';
import { startup } from '#analysis/findings/advice/en/config/startup.ts';

export const config: RuleAdvice = { ...startup, ...cluster };
