/** Controller methods for lecture plans. Their code is loaded on first use. */

import type { Session } from '#runtime/controller/session.ts';
import type { PlanBook } from '#runtime/plans/plan-book.ts';
import type { PlanControls } from '#protocol/course/plan.ts';

const books = new WeakMap<Session, Promise<PlanBook>>();

export function plansOf(session: Session): Promise<PlanBook> {
  const book =
    books.get(session) ??
    import('#runtime/plans/plan-book.ts').then(
      (code) => new code.PlanBook(() => session.keeper.library, session.environment),
    );
  books.set(session, book);
  return book;
}

export const planControls = (session: Session): PlanControls => ({
  listPlans: async () => (await plansOf(session)).list(),
  editPlan: async (id, changes) => (await plansOf(session)).edit(id, changes),
  deletePlan: async (id) => (await plansOf(session)).delete(id),
  adoptPlans: async (text) => (await plansOf(session)).adopt(text),
});
