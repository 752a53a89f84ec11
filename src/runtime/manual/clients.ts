/** The clients of a manual cluster. Each sends one request, and never retries it. */

import { searchOrder, type Model } from '#analysis/checker/guarantees/search.ts';
import type { ManualRequest } from '#protocol/manual-run.ts';
import { writtenValue } from '#runtime/manual/entries.ts';
import type { Reaction } from '#runtime/manual/member.ts';
import { clientName, exampleValue } from '#runtime/manual/names.ts';

interface Call {
  request: ManualRequest;
  readonly invokedAt: number;
  /** Infinity unless it succeeded, because a write that failed may still take effect. */
  returnedAt: number;
}

const REGISTER: Model<string, ManualRequest, never> = {
  initial: '',
  step: (state, { type, value = '' }) => (type === 'write' || value === state ? value : undefined),
  name: (state) => state,
};

export class ManualClients {
  readonly #calls: Call[] = [];
  #time = 0;
  #writes = 0;

  get requests(): readonly ManualRequest[] {
    return this.#calls.map(({ request }) => request);
  }

  get staleRead(): ManualRequest | undefined {
    return this.requests.find(({ isStale }) => isStale);
  }

  /** Starts a write, and returns its value. */
  write(member: string): string {
    const value = exampleValue(this.#writes++);
    this.#invoke({ type: 'write', member, value });
    return value;
  }

  /** Starts a read, and returns its client. */
  read(member: string): string {
    return this.#invoke({ type: 'read', member, value: undefined });
  }

  /** Answers the requests that a member has completed, or fails them if it no longer leads. */
  answer({ member, applied, readers }: Reaction): void {
    for (const call of this.#calls) {
      const { type, client, value, outcome } = call.request;
      if (outcome !== 'pending' || call.request.member !== member.name) continue;
      if (type === 'write' && applied.some((entry) => writtenValue(entry) === value))
        this.#complete(call, value);
      else if (readers.includes(client)) {
        this.#complete(call, member.value);
        if (!this.#hasOrder()) call.request = { ...call.request, isStale: true };
      } else if (!member.isLeader) call.request = { ...call.request, outcome: 'error' };
    }
  }

  #invoke(fields: Pick<ManualRequest, 'type' | 'member' | 'value'>): string {
    const client = clientName(this.#calls.length);
    const request: ManualRequest = { ...fields, client, outcome: 'pending' };
    this.#calls.push({ request, invokedAt: this.#time++, returnedAt: Infinity });
    return client;
  }

  #complete(call: Call, value: string | undefined): void {
    call.request = { ...call.request, value, outcome: 'ok' };
    call.returnedAt = this.#time++;
  }

  /** Leaves out the stale reads so far, which would make every later read look stale too. */
  #hasOrder(): boolean {
    const calls = this.#calls.filter(({ request }) => !request.isStale);
    const seen = calls.flatMap(({ request: r }) => (r.type === 'read' ? [r.value] : []));
    // An unanswered request that nobody observed explains nothing, and only slows the search.
    const operations = calls
      .filter(
        ({ request: r }) => r.outcome === 'ok' || (r.type === 'write' && seen.includes(r.value)),
      )
      .map(({ request, ...times }) => ({ ...times, input: request, output: undefined }));
    return searchOrder(operations, REGISTER).type !== 'impossible';
  }
}
