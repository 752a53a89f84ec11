/** Labels the events of commands that began before a checkpoint, whose causes the feed lacks. */

import type { TraceEvent } from '#etcd/trace/event.ts';
import type { RunningProgram } from '#runtime/feed/running-programs.ts';
import { activityOf } from '#runtime/frame/labels.ts';

/** Mutable. Owned by the feed, and filled only when a run is restored. */
export class RestoredLabels {
  readonly #byProcess = new Map<string, string>();
  /** Keyed by `client/call`. */
  readonly #byCall = new Map<string, string>();
  readonly #byRequest = new Map<bigint, string>();
  /** Forwarded proposals, keyed by the event that sent them. */
  readonly #byMessage = new Map<number, string>();

  add({ process, argv, calls }: RunningProgram): void {
    const label = activityOf(argv);
    this.#byProcess.set(process, label);
    for (const { client, call, write } of calls) {
      this.#byCall.set(`${client}/${call}`, label);
      for (const request of write?.requests ?? []) this.#byRequest.set(request, label);
      if (write?.place.type === 'message') this.#byMessage.set(write.place.sent, label);
    }
  }

  of(event: TraceEvent): string | undefined {
    if (this.#byProcess.size === 0) return undefined;
    switch (event.type) {
      case 'call-opened':
        return this.#byProcess.get(event.process);
      case 'call-delivered':
      case 'request-received':
      case 'request-proposed':
      case 'request-answered':
        return this.#byCall.get(`${event.client}/${event.call}`);
      case 'message-delivered':
        return this.#byMessage.get(event.sent);
      case 'applied':
        return this.#byRequest.get(event.request);
      default:
        return undefined;
    }
  }
}
