/**
 * Calls that a member makes to itself. etcd's Lock and Election services are clients of their own
 * server and run recipes, which are sequences of ordinary calls. Here a recipe is plain data (its
 * current step and state). Its calls use the client number {@link INNER_CLIENT}, and their replies
 * are queued until the recipe advances (`settle` in member/member.ts).
 */

import type { ResponseHeader } from '#etcd/api/gen/rpc.ts';
import type { Method } from '#etcd/api/rpc.ts';
import type { EventId } from '#base/brand.ts';
import { assertDefined } from '#base/assert.ts';
import type { Bytes } from '#base/bytes.ts';
import type { Reader, Writer } from '#base/codec.ts';
import { decodeAs, type PlainEncoder } from '#base/serializable.ts';
import { callKey, type OpenCall } from '#etcd/server/state/calls.ts';
import type { CallId } from '#etcd/server/contract/step.ts';
import { INNER_CLIENT, type InnerReply } from '#etcd/server/state/outbox.ts';

/**
 * The call that a recipe is waiting for. `release` and `withdraw` clean up after a client that has
 * disconnected.
 */
export type RecipeStep =
  | 'session'
  | 'acquire'
  | 'proclaim'
  | 'find-before'
  | 'wait-deleted'
  | 'verify'
  | 'release'
  | 'withdraw'
  | 'question'
  | 'observe-find'
  | 'observe-first'
  | 'observe-leader';

/** State of a running lock or election recipe, as plain data. */
export interface Recipe {
  /** The client's call, its method and token. */
  readonly call: CallId;
  readonly method: string;
  readonly token: string;
  readonly event: EventId;
  readonly step: RecipeStep;
  /** Name of the lock or election, without the trailing `/`. */
  readonly name: Bytes;
  readonly lease: bigint;
  readonly value: Bytes;
  /** This client's key in the queue, and its create revision. */
  readonly key: Bytes;
  readonly revision: bigint;
  readonly header: ResponseHeader | undefined;
  /** Number of the pending internal call. */
  readonly waitsFor: number;
}

/** An internal call to open or cancel. */
export type InnerCallItem =
  | {
      readonly type: 'call';
      readonly id: CallId;
      readonly method: string;
      readonly body: Bytes;
      readonly token: string;
      readonly cause: EventId;
    }
  | { readonly type: 'call-cancel'; readonly id: CallId; readonly cause: EventId };

const innerId = (call: number): CallId => ({ client: INNER_CLIENT, call });

/**
 * Mutable and owned by the member. Each open client call has at most one recipe, and each recipe
 * has one pending call.
 */
export class InnerCalls {
  /** Keyed by the number of each recipe's pending call. */
  readonly #recipes = new Map<number, Recipe>();
  #queued: InnerCallItem[] = [];
  #lastCall = 0;

  /** Queues a recipe's next call and marks the recipe as waiting for it. */
  ask<Request>(
    recipe: Omit<Recipe, 'waitsFor'>,
    method: Method<Request>,
    request: Request,
    cause: EventId,
  ): void {
    const call = ++this.#lastCall;
    this.#recipes.set(call, { ...recipe, waitsFor: call });
    const body = method.request.encode(request).finish();
    this.#queued.push({
      type: 'call',
      id: innerId(call),
      method: method.path,
      body,
      token: recipe.token,
      cause,
    });
  }

  /** Stores the updated state of a recipe that is still waiting. */
  keep(recipe: Recipe): void {
    this.#recipes.set(recipe.waitsFor, recipe);
  }

  /** Ends a recipe's wait and cancels its call if that is still open. */
  end(recipe: Recipe, isOpen: boolean, cause: EventId): void {
    this.#recipes.delete(recipe.waitsFor);
    if (isOpen) this.#queued.push({ type: 'call-cancel', id: innerId(recipe.waitsFor), cause });
  }

  /** Returns the recipe waiting for a reply, or undefined if it was canceled. */
  recipeOf({ id }: Pick<InnerReply, 'id'>): Recipe | undefined {
    return this.#recipes.get(id.call);
  }

  /** Returns the recipe serving a client's call. */
  recipeFor(call: CallId): Recipe | undefined {
    for (const recipe of this.#recipes.values())
      if (callKey(recipe.call) === callKey(call)) return recipe;
    return undefined;
  }

  takeQueuedCalls(): readonly InnerCallItem[] {
    const queued = this.#queued;
    this.#queued = [];
    return queued;
  }

  /** The call queue is always empty between steps, so it is not saved. */
  save(w: Writer, encode: PlainEncoder): void {
    w.varint(this.#lastCall).varint(this.#recipes.size);
    for (const recipe of this.#recipes.values()) w.bytes(encode(recipe));
  }

  /** @throws DecodeError */
  static restore(r: Reader): InnerCalls {
    const inner = new InnerCalls();
    inner.#lastCall = r.varint();
    // Written by `save`.
    for (let n = r.varint(); n > 0; n--) inner.keep(decodeAs<Recipe>(r.copy()));
    return inner;
  }
}

/** Creates a recipe at its first step. */
export const newRecipe = (
  call: OpenCall,
  step: RecipeStep,
  fields: Partial<Recipe>,
): Omit<Recipe, 'waitsFor'> => ({
  call: call.id,
  method: call.method,
  token: call.token,
  event: call.event,
  name: NOTHING,
  lease: 0n,
  value: NOTHING,
  key: NOTHING,
  revision: 0n,
  header: undefined,
  ...fields,
  step,
});
const NOTHING: Bytes = new Uint8Array(0);

/** Returns the header of an internal response, which must have one. */
export const headerIn = (response: {
  readonly header: ResponseHeader | undefined;
}): ResponseHeader => assertDefined(response.header, () => 'an answer without a header');
