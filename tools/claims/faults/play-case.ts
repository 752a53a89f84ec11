/** Plays a fault, a request, the repair and a second request, and records the narration. */

import { assertDefined } from '#base/assert.ts';
import type { RequestInput } from '#protocol/panel-request.ts';
import { stderrOf } from '#runtime/explain/testing/failure-claims.ts';
import type { Witness } from '#runtime/explain/testing/witness.ts';
import type { CaptionEvent } from '#web/features/cluster/newest-event.ts';
import { requestLine } from '#web/store/command-lines.ts';
import { presetLines } from '#web/store/presets.ts';
import type { FaultCase } from './fault-cases.ts';
import { FaultPage, type Narration } from './fault-page.ts';
import type { Fate } from './log-record.ts';

const EARLY_MICROS = 100_000;

/** A request as the trace and the members' logs have it. */
export interface SentRequest {
  readonly input: RequestInput;
  readonly member: string;
  readonly sentAt: number;
  readonly exit: { readonly at: number; readonly code: number } | undefined;
  readonly stderr: string;
  readonly fate: Fate | undefined;
  /** The narration once it has come to rest. */
  readonly after: Narration;
}

export interface Click {
  readonly line: string;
  readonly at: number;
  readonly after: Narration;
  readonly hasRested: boolean;
}

export interface PlayedCase {
  readonly witness: Witness;
  readonly clicks: readonly Click[];
  readonly requests: readonly SentRequest[];
  /** The narration just before a failed request ended, and before its fate was certain. */
  readonly rewinds: readonly Narration[];
  readonly captions: ReadonlySet<CaptionEvent | undefined>;
}

/** Returns the label that a write has in the log. */
export const entryLabel = (input: RequestInput): string =>
  input.method === 'put' ? `${input.key}=${input.value}` : `${input.method} ${input.key}`;

async function click(page: FaultPage, line: string, hasRested: boolean): Promise<Click> {
  const at = page.frame.now;
  page.actions.say(line);
  const after = await page.play(hasRested ? undefined : EARLY_MICROS);
  // An election can take several rounds, and the caption follows it until it ends.
  const isUnsettled = hasRested && page.frame.headline.type !== 'leader';
  return { line, at, hasRested, after: isUnsettled ? await page.play() : after };
}

async function send(page: FaultPage, { method, member, isTyped }: FaultCase, key: string) {
  const input: RequestInput =
    method === 'put' ? { method, key, value: 'pear' } : { method, key, prefix: false };
  const { now: sentAt, members } = page.frame;
  const urls = members.filter(({ name }) => name === member).map(({ clientUrl }) => clientUrl);
  // The first watch may still occupy its terminal.
  const after = await page.finish(() =>
    isTyped ? page.type(requestLine(input, ...urls), key) : page.actions.request(input, member),
  );
  return { input, member, sentAt, after };
}

function endingOf(sentAt: number, witness: Witness): Pick<SentRequest, 'exit' | 'stderr'> {
  const started = witness.trace('process-started').find(({ at }) => at >= sentAt);
  const { process } = assertDefined(started, 'the process of the request').event;
  const exit = witness.trace('process-exited').find(({ event }) => event.process === process);
  return {
    exit: exit && { at: exit.at, code: exit.event.code },
    stderr: stderrOf(process, witness),
  };
}

export async function playCase(given: FaultCase): Promise<PlayedCase> {
  const page = await FaultPage.open(given.cluster);
  const clicks: Click[] = [];
  for (const line of given.clicks) clicks.push(await click(page, line, !given.isEarly));
  const first = await send(page, given, 'fruit');
  clicks.push(await click(page, presetLines('calm', page.frame.members).join('; '), true));
  const second = await send(page, given, 'snack');
  const witness = page.record();
  const requests = [first, second].map((sent) => ({
    ...sent,
    ...endingOf(sent.sentAt, witness),
    fate: page.logs.fateOf(entryLabel(sent.input)),
  }));
  const rewinds: Narration[] = [];
  for (const { exit, fate } of requests.toReversed())
    if (exit !== undefined && exit.code !== 0 && fate !== undefined)
      for (const { at } of [fate, exit]) rewinds.push(await page.seek(at - 1));
  await page.close();
  return { witness, clicks, requests, rewinds, captions: page.captions };
}
