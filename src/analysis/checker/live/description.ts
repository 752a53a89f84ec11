/** The text that a report shows for an earlier operation. It is rarely needed. */

import { formatOperation, shownPart } from '#analysis/checker/history/format.ts';
import type { Operation, TxnAction } from '#analysis/checker/history/operations.ts';

/** `String` returns its text, which is also its form in a checkpoint. */
export type Description = string | DeferredPut;

type Put = Extract<TxnAction, { readonly type: 'put' }>;

/** Keeps only the parts of a successful put that its text shows. */
class DeferredPut {
  readonly #client: string;
  readonly #call: number;
  readonly #invokedAt: number;
  readonly #returnedAt: number;
  readonly #key: string;
  readonly #value: string;
  readonly #revision: number;
  #text: string | undefined;

  constructor({ client, call, invokedAt, returnedAt }: Operation, put: Put, revision: number) {
    this.#client = client;
    this.#call = call;
    this.#invokedAt = invokedAt;
    this.#returnedAt = returnedAt;
    this.#key = shownPart(put.key);
    this.#value = put.isShortened === true ? put.value : shownPart(put.value);
    this.#revision = revision;
  }

  toString(): string {
    return (this.#text ??= formatOperation({
      client: this.#client,
      call: this.#call,
      invokedAt: this.#invokedAt,
      returnedAt: this.#returnedAt,
      request: {
        type: 'txn',
        guards: [],
        success: [{ type: 'put', key: this.#key, value: this.#value, lease: 0n, prevKv: false }],
        failure: [],
        serializable: false,
      },
      outcome: { type: 'ok', answer: { type: 'done', revision: this.#revision } },
    }));
  }
}

export function describeOperation(op: Operation): Description {
  const { request, outcome } = op;
  if (request.type !== 'txn' || outcome.type !== 'ok') return formatOperation(op);
  const { guards, success, failure } = request;
  const action = success[0];
  const isPut = action?.type === 'put' && guards.length + success.length + failure.length === 1;
  return isPut ? new DeferredPut(op, action, outcome.answer.revision) : formatOperation(op);
}
