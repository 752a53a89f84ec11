/** Checks the results in the Client panel against the trace. All requests are for one key. */

import type { RequestInput, RequestProgress } from '#protocol/panel-request.ts';
import type { OutdatedRead } from '#protocol/request-record.ts';
import { fromUtf8 } from '#base/bytes.ts';
import type { RecordedEvent, Witness } from '#runtime/explain/testing/witness.ts';
import type { RequestResult } from '#web/features/client/request-result.ts';
import { isTrueCase, type UnionChecks, type Verdicts } from './checks.ts';

/** A finished request. No other request ran between its two times, which are in virtual µs. */
export interface DrawnResponse {
  readonly input: RequestInput;
  readonly sentAt: number;
  readonly endedAt: number;
  readonly result: RequestResult;
  readonly outcome: (RequestProgress & { readonly outdated: OutdatedRead | undefined }) | undefined;
}

const isDuring = ({ at }: RecordedEvent, { sentAt, endedAt }: DrawnResponse): boolean =>
  sentAt <= at && at < endedAt;

/** The trace, read in terms of the panel's requests. */
class RequestLog {
  readonly witness: Witness;
  readonly #responses: readonly DrawnResponse[];

  constructor(witness: Witness, responses: readonly DrawnResponse[]) {
    this.witness = witness;
    this.#responses = responses;
  }

  /** Returns the request that made a call. */
  ownerOf({ client, call }: { client: number; call: number }): DrawnResponse | undefined {
    const opened = this.witness
      .trace('call-opened')
      .find(({ actor, event }) => actor === client && event.call === call);
    return opened && this.#responses.find((each) => isDuring(opened, each));
  }

  /** Returns the writes in the order in which members applied them. Each member repeats them. */
  writes() {
    const proposals = this.witness.trace('request-proposed');
    return this.witness.trace('applied').flatMap(({ place, event: { request, revision } }) => {
      const proposed = proposals.find(({ event }) => event.request === request);
      const owner = proposed && this.ownerOf(proposed.event);
      return owner === undefined ? [] : [{ place, revision, input: owner.input }];
    });
  }

  valueAt(revision: number): string | undefined {
    const { input } = this.writes().find((each) => each.revision === revision) ?? {};
    return input?.method === 'put' ? input.value : undefined;
  }
}

interface ResponseScope {
  readonly drawn: DrawnResponse;
  readonly log: RequestLog;
}

const successOf = ({ drawn, log }: ResponseScope) =>
  log.witness
    .trace('request-answered')
    .findLast(({ event }) => event.code === 0 && log.ownerOf(event) === drawn);

function hasRead(value: string | undefined, scope: ResponseScope): boolean {
  const answer = successOf(scope);
  return answer !== undefined && scope.log.valueAt(answer.event.revision) === value;
}

const hasEvent = (type: 'call-delivered' | 'request-proposed', { drawn, log }: ResponseScope) =>
  log.witness.trace(type).some(({ event }) => log.ownerOf(event) === drawn);

const isRead = ({ drawn }: ResponseScope): boolean => drawn.input.method === 'get';
const isApplied = ({ drawn, log }: ResponseScope): boolean =>
  log.writes().some(({ input }) => input === drawn.input);
/** For texts that the checked requests cannot cause. */
const never = (): boolean => false;

type Advice = NonNullable<Extract<RequestResult, { type: 'error' }>['advice']>;

const ADVICE: Readonly<Record<Advice, (scope: ResponseScope) => boolean>> = {
  committed: isApplied,
  lost: (scope) => hasEvent('request-proposed', scope) && !isApplied(scope),
  unlogged: (scope) => !isRead(scope) && !isApplied(scope),
  'no-effect': never,
  'no-leader': (scope) => !hasEvent('request-proposed', scope),
  unreachable: (scope) => !hasEvent('call-delivered', scope),
  removed: never,
  'write-unknown': (scope) => !isRead(scope),
  'read-timeout': (scope) => isRead(scope) && successOf(scope) === undefined,
  'no-response': isRead,
  'no-space': never,
  auth: never,
  learner: never,
  'too-large': never,
};

const RESULTS: UnionChecks<RequestResult, ResponseScope> = {
  ok: (_, scope) => scope.drawn.input.method === 'put' && hasRead(scope.drawn.input.value, scope),
  value: ({ text }, scope) => hasRead(text, scope),
  keys: ({ text }, scope) => hasRead(text.split('\n')[1], scope),
  'no-key': (_, scope) => hasRead(undefined, scope),
  deleted: ({ count }, scope) => {
    const revision = successOf(scope)?.event.revision;
    // A delete that finds no key keeps the revision of an earlier write.
    const first = scope.log.writes().find((each) => each.revision === revision);
    const hasDeleted = first?.input === scope.drawn.input && revision !== 1;
    return hasRead(undefined, scope) && count === Number(hasDeleted);
  },
  error: ({ text, advice }, scope) => {
    const printed = scope.log.witness
      .trace('process-output')
      .filter((each) => each.event.stderr && isDuring(each, scope.drawn))
      .map(({ event }) => fromUtf8(event.data));
    return (
      printed.join('').includes(text.replace(/…$/, '')) &&
      (advice === undefined || ADVICE[advice](scope))
    );
  },
  stopped: never,
};

/** Checks the member, the revision and the stale warning beside a successful result. */
function isTrueOutcome(scope: ResponseScope): boolean {
  const { drawn, log } = scope;
  const answer = successOf(scope);
  if (answer === undefined || drawn.outcome === undefined) return false;
  const { member, revision, outdated } = drawn.outcome;
  if (member !== log.witness.nameOf(answer.actor) || revision !== answer.event.revision)
    return false;
  const earlier = log.writes().filter(({ place }) => place < answer.place);
  const latest = Math.max(revision, ...earlier.map((each) => each.revision));
  const isStale = log.valueAt(latest) !== log.valueAt(revision);
  if (outdated !== undefined) return outdated.latest === latest && (isStale || !outdated.isCertain);
  return !isStale || drawn.input.method !== 'get' || drawn.input.serializable !== true;
}

export function checkResponses(
  responses: readonly DrawnResponse[],
  witness: Witness,
  verdicts: Verdicts,
): void {
  const log = new RequestLog(witness, responses);
  for (const drawn of responses) {
    const { result, endedAt } = drawn;
    const scope = { drawn, log };
    const isTrue = isTrueCase(RESULTS, result, scope);
    verdicts.add('client results', `${result.type} in the panel`, isTrue, drawn, endedAt);
    if (result.type !== 'error')
      verdicts.add('client results', 'outcome in the panel', isTrueOutcome(scope), drawn, endedAt);
  }
}
