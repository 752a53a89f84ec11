/** Describes the error that ended a request. */

import type { WhyReason } from '#protocol/explain/why.ts';
import { eventReason, nameOf, type ExplainContext } from '#runtime/explain/context.ts';
import { whyWatchEnded } from '#runtime/explain/data.ts';
import type { RequestTrace } from '#runtime/explain/request-trace.ts';
import { ERRORS, isSymptom } from '#etcd/api/errors.ts';
import { isReadOnlyMethod } from '#etcd/api/read-only.ts';

const messageOf = ({ answered, ended }: RequestTrace): string | undefined =>
  answered?.event.message ?? ended?.event.message;

/** Returns the effect of a request that may have reached its member. */
export const effectOf = ({ opened }: RequestTrace): 'none' | 'unknown' =>
  isReadOnlyMethod(opened.event.method) ? 'none' : 'unknown';

/** Reports a request's error, and whether it may still have taken effect. */
export function errorReason(context: ExplainContext, trace: RequestTrace): WhyReason {
  const { answered, ended, failed } = trace;
  if (failed !== undefined && ended === undefined) {
    const { reason, endpoint } = failed.event;
    const client = nameOf(context, trace.client);
    return eventReason(
      reason === 'refused'
        ? { type: 'not-connected', client, endpoint }
        : { type: 'connection-broke', effect: effectOf(trace) },
      failed.known,
    );
  }
  const text = messageOf(trace) ?? '';
  const effect = isSymptom(text) && text !== ERRORS.NoLeader.message ? effectOf(trace) : 'none';
  return eventReason({ type: 'error', text, effect }, answered?.known ?? ended?.known);
}

/**
 * Returns whether a member explicitly rejected the request, in which case its progress is
 * irrelevant.
 */
export function isRefusal(trace: RequestTrace): boolean {
  const text = messageOf(trace) ?? '';
  return trace.failed === undefined && !isSymptom(text);
}

/** Explains why the member canceled a watch on this stream, if it did. */
export function cancellationReasons(
  context: ExplainContext,
  { client, opened }: RequestTrace,
): readonly WhyReason[] {
  const found = context.index.lastTrace(
    context.end,
    ['watch-cancelled'],
    (event) => event.client === client && event.call === opened.event.call && event.reason !== '',
  );
  return found === undefined ? [] : whyWatchEnded(context, found.known);
}
