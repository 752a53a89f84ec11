/**
 * Controller methods that explain the displayed state, using the retained trace and the members.
 */

import type { Session } from '#runtime/controller/session.ts';
import type { ExplainQueries } from '#runtime/explain/explain.ts';
import { createExplainContext, type ExplainContext } from '#runtime/explain/context.ts';
import type { Explainer } from '#protocol/explain/explainer.ts';

export function explainer(session: Session): Explainer {
  /** @param otherwise result to return if there is no run */
  const inquire = async <T>(
    otherwise: T,
    ask: (answers: ExplainQueries, q: ExplainContext) => T | Promise<T>,
  ): Promise<T> => {
    const { explainQueries } = await import('#runtime/explain/explain.ts');
    return session.ask(() => {
      const { run, travel } = session;
      return run === undefined
        ? otherwise
        : ask(
            explainQueries,
            createExplainContext(
              travel.viewedPast ?? run,
              travel.whole.windowOf(run),
              (at, since) => travel.recall(run, at, since),
            ),
          );
    });
  };

  return {
    why: (selection) =>
      inquire({ question: { type: 'forgotten' }, reasons: [], chain: [] }, (answers, q) =>
        answers.why(q, selection),
      ),
    related: (selection) =>
      inquire({ causes: [], effects: [], entries: [], instants: [] }, (answers, q) =>
        answers.related(q, selection),
      ),
    requests: () => inquire([], (answers, q) => answers.requests(q)),
    requestLife: (id) => inquire(undefined, (answers, q) => answers.life(q, id)),
    ruleActivity: async (query) => {
      const { ruleActivity } = await import('#runtime/rules/rule-activity.ts');
      return inquire({ applied: [], recent: [] }, (_, q) => ruleActivity(q, query));
    },
    inspectMember: (member) => inquire(undefined, (answers, q) => answers.member(q, member)),
    memberLog: (query) => inquire([], (answers, q) => answers.log(q, query)),
    memberMetrics: (member) => inquire('', (answers, q) => answers.metrics(q, member)),
    replayed: async (asked, at) => {
      const { replayedRun } = await import('#runtime/controller/decision-point.ts');
      return inquire(undefined, (_, q) => {
        const { run, travel } = session;
        return (
          run &&
          replayedRun(asked, at, { q, run, past: travel.past, head: travel.whole.headOf(run) })
        );
      });
    },
    operations: (query) =>
      session.ask(
        () => session.shown?.safety.operations.operations(query) ?? { since: 0, operations: [] },
      ),
  };
}
