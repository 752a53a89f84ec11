/** Controller methods for lecture plans. */

import type { Session } from '#runtime/controller/session.ts';
import { PlanBook } from '#runtime/plans/plan-book.ts';
import type { PlanControls } from '#protocol/course/plan.ts';

/** Not a field of the session, whose code the first frame waits for. */
const books = new WeakMap<Session, PlanBook>();

export function plansOf(session: Session): PlanBook {
  const book =
    books.get(session) ?? new PlanBook(() => session.keeper.library, session.environment);
  books.set(session, book);
  return book;
}

export const planControls = (session: Session): PlanControls => ({
  listPlans: () => plansOf(session).list(),
  editPlan: (id, changes) => plansOf(session).edit(id, changes),
  deletePlan: (id) => plansOf(session).delete(id),
  adoptPlans: (text) => plansOf(session).adopt(text),
});
