/** Interprets the output of a finished etcdctl command. */

import type { LocaleMessages } from '#i18n/en/page.ts';
import { STOPPED_CODE, type PanelRequest } from '#protocol/panel-request.ts';
import { EMPTY_TERMINAL, linesOf, withOutput } from '#web/store/terminal/terminal-history.ts';
import { textStart } from '#base/text/shorten.ts';

/** Limits on the text that is shown. The terminal and the Data tab show more. */
const LINES_MAX = 12;
const CHARACTERS_MAX = 300;

type Advice = keyof LocaleMessages['client']['advice'];

export type RequestResult =
  | { readonly type: 'ok' | 'no-key' | 'stopped' }
  | { readonly type: 'value'; readonly text: string }
  | {
      readonly type: 'keys';
      readonly text: string;
      readonly count: number | undefined;
      readonly isPartial: boolean;
    }
  | { readonly type: 'deleted'; readonly count: number }
  | { readonly type: 'error'; readonly text: string; readonly advice: Advice | undefined };

const REJECTIONS: readonly (readonly [RegExp, Advice])[] = [
  [/no leader/, 'no-leader'],
  [/database space exceeded/, 'no-space'],
  [/user name is empty|permission denied|authentication failed/, 'auth'],
  [/not supported for learner/, 'learner'],
  [/too large|larger than max/, 'too-large'],
];

function adviceFor(error: string, { input, progress, record }: PanelRequest): Advice | undefined {
  const fact = record?.fact;
  if (fact?.type === 'write-settled') return fact.result.problem ? 'no-effect' : fact.result.type;
  const rejection = REJECTIONS.find(([pattern]) => pattern.test(error));
  if (rejection !== undefined) return rejection[1];
  if (fact?.type !== 'request-failed' || fact.reason?.type === 'error') return undefined;
  if (input.method === 'put' || input.method === 'del') return 'write-unknown';
  if (fact.reason?.type === 'down' && fact.reason.isLeader !== true)
    return fact.reason.cause === 'removed' ? 'removed' : 'unreachable';
  const step = progress?.step.type;
  return step === 'confirming' || step === 'no-leader' ? 'read-timeout' : 'no-response';
}

export function shortened(text: string, max = CHARACTERS_MAX): string {
  const start = textStart(text, max).split('\n', LINES_MAX).join('\n');
  return start === text ? text : `${start}…`;
}

/** Returns the lines that a terminal would show. */
const printed = (output: string): readonly string[] =>
  output === '' ? [] : linesOf(withOutput(EMPTY_TERMINAL, output, false)).map(({ text }) => text);

export function resultOf(request: PanelRequest): RequestResult {
  const { input, code, stdout, stderr } = request;
  if (code === STOPPED_CODE) return { type: 'stopped' };
  if (code !== 0) {
    const text = printed(stderr).join('\n');
    return { type: 'error', text: shortened(text), advice: adviceFor(text, request) };
  }
  const lines = printed(stdout);
  if (input.method === 'del') return { type: 'deleted', count: Number(lines[0]) };
  if (input.method !== 'get') return { type: 'ok' };
  if (lines.length === 0)
    return input.prefix
      ? { type: 'keys', text: '', count: 0, isPartial: false }
      : { type: 'no-key' };
  if (!input.prefix) return { type: 'value', text: shortened(lines.slice(1).join('\n')) };
  const whole = lines.join('\n');
  const text = shortened(whole);
  return { type: 'keys', text, count: request.keyCount, isPartial: text !== whole };
}
