/** Read-only queries that explain the run at the displayed time. */

import type { QueriedOutcome, DecisionPointInput } from '#protocol/explain/decision-point.ts';
import type {
  MemberInspection,
  MemberLogLine,
  MemberLogQuery,
} from '#protocol/explain/member-inspection.ts';
import type { Operations, OperationsQuery } from '#protocol/explain/operations.ts';
import type { RequestLifecycle, RequestSummary } from '#protocol/explain/request-lifecycle.ts';
import type { RuleActivity, RuleQuery } from '#protocol/explain/rule-activity.ts';
import type { Selection } from '#protocol/selection.ts';
import type { RelatedEvents, WhyExplanation } from '#protocol/explain/why.ts';

export interface Explainer {
  /** Explains the state of the selection, or of the cluster if nothing is selected. */
  why(selection: Selection | undefined): Promise<WhyExplanation>;
  /** Returns the causes and effects of the selection. */
  related(selection: Selection): Promise<RelatedEvents>;
  /** Returns the retained requests, newest first. */
  requests(): Promise<readonly RequestSummary[]>;
  /** Returns the stages of a request, or undefined if it is no longer retained. */
  requestLife(id: number): Promise<RequestLifecycle | undefined>;
  /** Returns the rules on the rule card that members have just applied. */
  ruleActivity(query: RuleQuery): Promise<RuleActivity>;
  /** Returns a member's detailed state, or undefined if it is not running. */
  inspectMember(member: string): Promise<MemberInspection | undefined>;
  /** Returns the most recent lines of a member's server log, oldest first. */
  memberLog(query: MemberLogQuery): Promise<readonly MemberLogLine[]>;
  /** Returns a member's `/metrics` text, or an empty string if it is not running. */
  memberMetrics(member: string): Promise<string>;
  /** Returns the client operations in a time range. */
  operations(query: OperationsQuery): Promise<Operations>;
  /**
   * Returns the run to replay in order to find an outcome's decision point, or undefined if it was
   * discarded.
   * @param at approximate time of the outcome (virtual µs)
   */
  replayed(asked: QueriedOutcome, at: number): Promise<DecisionPointInput | undefined>;
}
