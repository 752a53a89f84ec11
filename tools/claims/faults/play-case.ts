/** Plays a fault, a request, the repair and a second request, and records the narration. */

import type { RequestInput } from '#protocol/panel-request.ts';
import type { Witness } from '#runtime/explain/testing/witness.ts';
import type { CaptionEvent } from '#web/features/cluster/newest-event.ts';
import { requestLine } from '#web/store/command-lines.ts';
import { presetLines } from '#web/store/presets.ts';
import type { FaultCase, Method } from './fault-cases.ts';
import { FaultPage, REST_MICROS, type Narration } from './fault-page.ts';
import { isUndo } from './named-faults.ts';
import { sentRequest, type Sending, type SentRequest } from './sent-request.ts';

/** The pause of a user who clicks at once. */
const EARLY_MICROS = 100_000;

export interface Click {
  readonly line: string;
  readonly at: number;
  readonly after: Narration;
  readonly hasRested: boolean;
}

export interface PlayedCase {
  readonly witness: Witness;
  /** The faults and then the repair. A pair lists only the repair, as its faults may conflict. */
  readonly clicks: readonly Click[];
  /** The command of the only fault that was active before the repair. */
  readonly onlyFault: string | undefined;
  /** Whether the repair brought back a leader with a quorum. */
  readonly isRepaired: boolean;
  readonly requests: readonly SentRequest[];
  /** The narration just before a failed write ended, was repaired, and had a certain outcome. */
  readonly rewinds: readonly Narration[];
  /** Every caption, with the time at which it was first shown. */
  readonly captions: ReadonlyMap<CaptionEvent | undefined, number>;
}

async function click(page: FaultPage, line: string, micros: number): Promise<Click> {
  const at = page.frame.now;
  page.actions.say(line);
  const after = await page.play(micros);
  // An election can take several rounds, and the caption follows it until it ends.
  const hasRested = micros >= (page.frame.headline.type === 'leader' ? 1 : 2) * REST_MICROS;
  return { line, at, after, hasRested };
}

async function repair(page: FaultPage): Promise<Click> {
  const line = presetLines('calm', page.frame.members).join('; ');
  const clicked = await click(page, line, REST_MICROS);
  return clicked.hasRested ? clicked : { ...clicked, hasRested: true, after: await page.play() };
}

function inputOf(method: Method, key: string): RequestInput {
  if (method === 'put') return { method, key, value: 'pear' };
  if (method === 'serializable get')
    return { method: 'get', key, prefix: false, serializable: true };
  return { method, key, prefix: false };
}

async function send(
  page: FaultPage,
  { method, member, isTyped }: FaultCase,
  key: string,
): Promise<Sending> {
  const input = inputOf(method, key);
  const { now: sentAt, members } = page.frame;
  const urls = members.filter(({ name }) => name === member).map(({ clientUrl }) => clientUrl);
  // The first watch may still occupy its terminal.
  const after = await page.finish(() =>
    isTyped ? page.type(requestLine(input, ...urls), key) : page.actions.request(input, member),
  );
  return { input, member, sentAt, after };
}

export async function playCase(given: FaultCase): Promise<PlayedCase> {
  const page = await FaultPage.open(given.cluster);
  const pause = Math.max(EARLY_MICROS, given.pauseSeconds * 1e6);
  const faults: Click[] = [];
  for (const [at, line] of given.clicks.entries()) {
    const isLast = at === given.clicks.length - 1;
    faults.push(await click(page, line, isLast ? pause : Math.min(pause, REST_MICROS)));
  }
  const sendings: Sending[] = [];
  // A read can be stale only if there is a write to miss.
  if (given.method === 'serializable get')
    sendings.push(await send(page, { ...given, method: 'put', member: given.healthy }, 'fruit'));
  sendings.push(await send(page, given, 'fruit'));
  const repaired = await repair(page);
  sendings.push(await send(page, given, 'snack'));

  const store = await page.readStore();
  const evidence = { witness: page.record(), logs: page.logs, sendings, store };
  const requests = sendings.map((each) => sentRequest(each, evidence));
  const captions = new Map(page.captions);
  const moments = requests.flatMap(({ exit, outcome, isInDoubt }) =>
    isInDoubt && exit ? [exit.at, repaired.at, outcome?.at ?? exit.at] : [],
  );
  const rewinds: Narration[] = [];
  for (const at of [...new Set(moments)].toSorted((a, b) => b - a))
    rewinds.push(await page.seek(at - 1));
  await page.close();
  return {
    witness: evidence.witness,
    clicks: given.isPair ? [repaired] : [...faults, repaired],
    onlyFault: given.isPair || given.clicks.some(isUndo) ? undefined : given.clicks.at(-1),
    isRepaired: store !== undefined,
    requests,
    rewinds,
    captions,
  };
}
