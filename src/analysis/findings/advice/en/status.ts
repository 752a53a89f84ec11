import type { RuleAdvice } from '#analysis/findings/advice.ts';
import { availability } from '#analysis/findings/advice/en/status/availability.ts';
import { data } from '#analysis/findings/advice/en/status/data.ts';
import { progress } from '#analysis/findings/advice/en/status/progress.ts';

export const status: RuleAdvice = { ...data, ...availability, ...progress };
