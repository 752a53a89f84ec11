/** Sends random requests between faults as the Client panel does, and checks their results. */

import { assert, assertDefined, elementAt } from '#base/assert.ts';
import { createPrng } from '#base/prng.ts';
import { parseSharedRun } from '#runtime/share/parse-run.ts';
import { Page } from '#runtime/testing/test-page.ts';
import { FakeStorage } from '#runtime/testing/test-tab.ts';
import { resultOf } from '#web/features/client/request-result.ts';
import type { RequestInput } from '#protocol/panel-request.ts';
import { requestLine } from '#web/store/command-lines.ts';
import { recordWitness } from './check-lesson.ts';
import type { Verdicts } from './checks.ts';
import { checkResponses, type DrawnResponse } from './panel-claims.ts';

const KEY = 'fruit';
const WAIT_MICROS = 60_000_000;

async function send(page: Page, input: RequestInput, url: string): Promise<DrawnResponse> {
  const terminal = 'request-1';
  const [sentAt, ended] = [Math.floor(page.frame.now), page.exits(terminal).length];
  await page.controller.execute(terminal, requestLine(input, url));
  await page.until(() => page.exits(terminal).length > ended, WAIT_MICROS);
  const request = assertDefined(page.frame.requests?.list.at(-1), 'the request');
  const fact = request.record?.fact;
  const outdated = fact?.type === 'read-stale' ? fact : undefined;
  const outcome = request.progress && { ...request.progress, outdated };
  await page.run('sleep 0.01', WAIT_MICROS);
  return { input, sentAt, endedAt: Math.floor(page.frame.now), result: resultOf(request), outcome };
}

/** Returns the panel's responses in a random run, and a function that checks responses. */
export async function playPanelRun(seed: number, requests: number) {
  const random = createPrng(seed, 'claims/panel');
  const page = await new Page(new FakeStorage()).boot();
  await page.run(`play new --nodes 3 --seed ${seed}${seed % 2 === 1 ? ' --paper' : ''}`);
  await page.controller.setSpeed({ type: 'fixed', rate: 10 });
  await page.run('play until leader; sleep 0.5', WAIT_MICROS);
  const responses: DrawnResponse[] = [];
  const anyMember = () => elementAt(page.frame.members, random.nextBelow(3));
  // Serializable reads go to the member that was last isolated, so that some are stale.
  let isolated = anyMember();
  for (let at = 0; at < requests; at++) {
    const member = anyMember();
    const { name, life } = member;
    const faults = [`isolate ${name}`, `${life === 'up' ? 'kill' : 'restart'} ${name}`, 'heal'];
    const fault = at % 4 === 2 ? faults[at === 2 ? 0 : random.nextBelow(faults.length)] : undefined;
    if (fault === faults[0]) isolated = member;
    if (fault !== undefined) await page.run(`play ${fault}; sleep 0.1`, WAIT_MICROS);
    const inputs: readonly RequestInput[] = [
      { method: 'put', key: KEY, value: `v${at}` },
      { method: 'put', key: KEY, value: `v${at}` },
      { method: 'del', key: KEY, prefix: false },
      { method: 'get', key: KEY, prefix: at % 2 === 0 },
      { method: 'get', key: KEY, prefix: false, serializable: true },
      { method: 'get', key: KEY, prefix: false, serializable: true },
    ];
    const input = elementAt(inputs, random.nextBelow(inputs.length));
    const { clientUrl } = 'serializable' in input ? isolated : anyMember();
    responses.push(await send(page, input, clientUrl));
  }
  const read = parseSharedRun((await page.controller.share()).file);
  assert(read.type !== 'error', 'the run can be exported');
  const witness = recordWitness(read.run.spec, Math.floor(page.frame.now));
  page.tab.close();
  const check = (drawn: readonly DrawnResponse[], verdicts: Verdicts): void => {
    verdicts.place = `panel seed ${seed}`;
    checkResponses(drawn, witness, verdicts);
  };
  return { responses, check };
}
