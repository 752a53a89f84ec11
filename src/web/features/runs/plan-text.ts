/** Describes lecture plans, and the result of restoring them. */

import type { englishRunFiles } from '#i18n/en/run-files.ts';
import type { Plan, RestoredPlan } from '#protocol/course/plan.ts';
import { dateText } from '#protocol/date-text.ts';

type Messages = typeof englishRunFiles;

export const planTitle = ({ name, editedAt }: Plan, { plans }: Messages): string =>
  name || plans.unnamed(dateText(editedAt));

export function restoredText(restored: RestoredPlan, messages: Messages): string {
  const title = planTitle(restored.plan, messages);
  if (restored.type === 'followed') return messages.plans.followed(title, ...restored.rename);
  return restored.type === 'forked'
    ? messages.plans.forked(title, planTitle(restored.copy, messages))
    : messages.plans[restored.type](title);
}
