/** Requests explanations at random times in a run and verifies each claim against the run. */

import type { Prng } from '#base/prng.ts';
import type { LiveRun } from '#runtime/run/live-run.ts';
import { explainQueries } from '#runtime/explain/explain.ts';
import type { ExplainContext } from '#runtime/explain/context.ts';
import { isFactTrue } from '#runtime/explain/testing/claims.ts';
import { Moment } from '#runtime/explain/testing/moment.ts';
import { falsePageClaims } from '#runtime/explain/testing/page-claims.ts';
import { isForgotten, isTrueQuestion, selectionsAt } from '#runtime/explain/testing/questions.ts';
import type { Witness } from '#runtime/explain/testing/witness.ts';
import type { RandomRun } from '#runtime/explain/testing/random-run.ts';
import type { WhyExplanation, WhyReason } from '#protocol/explain/why.ts';

/** Counts of the queries and claims checked so far. Mutable. */
export class Tally {
  present = 0;
  past = 0;
  /** Counts by question kind and by reason kind. */
  readonly questions = new Map<string, number>();
  readonly claims = new Map<string, number>();
}

const count = (counts: Map<string, number>, kind: string): void =>
  void counts.set(kind, (counts.get(kind) ?? 0) + 1);

/** Sampling settings for querying a run. */
export interface QuerySampling {
  /** Number of times to query live, spread across the run. */
  readonly present: number;
  /** Number of past times to query after the run has ended. */
  readonly past: number;
  /** Fraction of the possible queries to issue at each time. */
  readonly share: number;
  /**
   * Fraction of queries that may replay an earlier time. The others treat it as no longer retained.
   */
  readonly replayed: number;
  /** Checks an explanation's wording, which only a test may import. */
  readonly findFalseText?: (answer: WhyExplanation, now: Moment) => readonly string[];
}

/**
 * Past times are drawn from a window this long (virtual µs), because replaying each from a
 * checkpoint would dominate the cost.
 */
const PAST_MICROS = 1_000_000;

/** Returns the false claims found at random times in a run. */
export async function findFalseClaims(
  run: RandomRun,
  random: Prng,
  how: QuerySampling,
  tally: Tally,
): Promise<readonly string[]> {
  const { lab, endsAt } = run;
  const instants = (length: number, from: number, micros: number): readonly number[] =>
    Array.from({ length }, () => from + random.nextBelow(micros)).sort((a, b) => a - b);
  const found: string[] = [];
  for (const at of instants(how.present, 0, endsAt)) {
    await lab.pass(at - lab.run.playhead);
    found.push(...(await falseClaimsAt(lab.inquiry, run, random, how, tally)));
    tally.present++;
  }
  await lab.pass(endsAt - lab.run.playhead);
  for (const at of instants(how.past, random.nextBelow(endsAt - PAST_MICROS), PAST_MICROS)) {
    const context = await lab.contextAt(at);
    if (context === undefined) continue;
    found.push(
      ...(await falseClaimsAt(context, run, random, how, tally)).map(
        (lie) => `looking back: ${lie}`,
      ),
    );
    tally.past++;
  }
  return found;
}

/**
 * Returns the false claims at one time.
 * @param context the run's present, or a past time being viewed
 */
async function falseClaimsAt(
  context: ExplainContext,
  { lab, witness, verdicts }: RandomRun,
  random: Prng,
  how: QuerySampling,
  tally: Tally,
): Promise<readonly string[]> {
  const found: string[] = [];
  const momentOf = (at: number, event = 0): Moment =>
    new Moment(witness, at, witness.get(event), async (when, actor, question) =>
      (when === context.now ? context.run : await lab.recall(when))?.ask(actor, question),
    );
  const isSo = (reason: WhyReason): boolean | Promise<boolean> => {
    const { fact, event, of } = reason;
    if (of === undefined) return isFactTrue(fact, momentOf(context.now, event));
    // Cache verdicts about earlier times. They recur often and may require a replay.
    const claim = JSON.stringify(reason);
    const verdict = verdicts.get(claim) ?? isFactTrue(fact, momentOf(of, event));
    verdicts.set(claim, verdict);
    return verdict;
  };
  const forgetful: ExplainContext = { ...context, earlier: () => Promise.resolve(undefined) };
  const selections = [...(await selectionsAt(context, lab.items, witness, random, how.share))];
  for (const selection of selections) {
    const { question, reasons, chain } = await explainQueries.why(
      random.nextFloat() < how.replayed ? context : forgetful,
      selection,
    );
    const asked = `asked at ${context.now} of ${JSON.stringify(selection ?? 'all')}: ${question.type}`;
    count(tally.questions, question.type);
    const isTrue =
      question.type === 'forgotten'
        ? isForgotten(selection, witness, lab.run.window.since)
        : isTrueQuestion(question, momentOf(context.now));
    if (!isTrue) found.push(`question ${JSON.stringify(question)} ${asked}`);
    for (const reason of [...reasons, ...chain]) {
      count(tally.claims, reason.fact.type);
      if (!(await isSo(reason))) found.push(`${JSON.stringify(reason)}, ${asked}`);
    }
    for (const text of how.findFalseText?.({ question, reasons, chain }, momentOf(context.now)) ??
      [])
      found.push(`“${text}”, ${asked}`);
    // Occasionally follow a reason to its event, as a user would.
    const chosen =
      random.nextBelow(8) === 0 ? reasons[random.nextBelow(reasons.length + 1)] : undefined;
    if (chosen?.at !== undefined)
      selections.push(
        chosen.fact.type === 'message'
          ? { type: 'message', id: chosen.event }
          : { type: 'event', id: chosen.event, at: chosen.at },
      );
    if (selection?.type === 'request')
      found.push(...falseLifecycleStages(context, selection.id, witness));
  }
  // LiveRunFixture always passes a LiveRun.
  return [...found, ...falsePageClaims(context.run as LiveRun, momentOf(context.now))];
}

/** Returns the lifecycle stages that do not start at their event or that end in the future. */
function falseLifecycleStages(
  context: ExplainContext,
  id: number,
  witness: Witness,
): readonly string[] {
  const stages = explainQueries.life(context, id)?.stages ?? [];
  return stages
    .filter(({ event, from, to = context.now, lost }) => {
      const isLost = witness
        .effectsOf(event)
        .some((recorded) => recorded.event.type === 'message-lost');
      return witness.get(event)?.at !== from || to < from || to > context.now || (lost && !isLost);
    })
    .map((stage) => `life of ${id} at ${context.now}: ${JSON.stringify(stage)}`);
}
