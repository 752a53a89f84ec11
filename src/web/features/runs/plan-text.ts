/** Describes lecture plans, and the result of restoring them. */

import type { englishRunFiles } from '#i18n/en/run-files.ts';
import type { Plan, RestoredPlan } from '#protocol/course/plan.ts';
import { dateText } from '#protocol/date-text.ts';

type Messages = typeof englishRunFiles;

export function planTitle({ name, editedAt, isSeparate }: Plan, { plans }: Messages): string {
  if (name === '') return plans.unnamed(dateText(editedAt));
  return isSeparate ? `${name} (${dateText(editedAt)})` : name;
}

export function restoredText(restored: RestoredPlan, messages: Messages): string {
  const title = planTitle(restored.plan, messages);
  return restored.type === 'forked'
    ? messages.plans.forked(title, planTitle(restored.copy, messages))
    : messages.plans[restored.type](title);
}
