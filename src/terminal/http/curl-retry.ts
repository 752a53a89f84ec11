/** curl's `--retry`: which failures are retried, the delays, and the warnings. */

import { MICROS_PER_SECOND } from '#base/brand.ts';
import { err, step, type CurlState } from '#terminal/http/curl-state.ts';
import type { ProgramEffect, ProgramStep } from '#terminal/program.ts';

export const RETRY_TIMER = 3;

const REFUSED = 7;
const TIMED_OUT = 28;
/** Status codes of transient errors. */
const TRANSIENT_STATUSES = [408, 429, 500, 502, 503, 504];
/** The initial delay, which doubles on each retry, and its maximum. */
const FIRST_SECONDS = 1;
const SECONDS_MAX = 600;
/** Warnings wrap at the terminal width. */
const COLUMNS = 79;

/** Returns the reason to retry a finished transfer, or undefined if there is none. */
function retryReason({ options, status }: CurlState, code: number): string | undefined {
  if (code === TIMED_OUT) return 'timeout';
  if (code === REFUSED && options.retry?.isRefusedToo === true) return 'connection refused';
  return TRANSIENT_STATUSES.includes(status)
    ? 'HTTP error'
    : options.retry?.isAlways === true && code !== 0
      ? '(retrying all errors)'
      : undefined;
}

export function warning(text: string): string {
  const lines: string[] = [];
  let rest = text;
  const room = COLUMNS - 'Warning: '.length;
  while (rest.length >= room) {
    const cut = rest.lastIndexOf(' ', room - 1);
    lines.push(rest.slice(0, cut < 0 ? room : cut + 1));
    rest = rest.slice(cut < 0 ? room : cut + 1);
  }
  return [...lines, rest].map((line) => `Warning: ${line}\n`).join('');
}

/**
 * Schedules a retry instead of exiting.
 * @param before The output of the failed attempt.
 * @returns Undefined if the transfer is not retried.
 */
export function waitToRetry(
  state: CurlState,
  code: number,
  before: readonly ProgramEffect[],
  now: number,
): ProgramStep | undefined {
  const { retry, silent } = state.options;
  const why = retry === undefined ? undefined : retryReason(state, code);
  const { count, since } = state.tries ?? { count: 0, since: state.startedMicros };
  if (retry === undefined || why === undefined || count >= retry.times) return undefined;
  if (retry.maxSeconds > 0 && now - since >= retry.maxSeconds * MICROS_PER_SECOND) return undefined;
  const seconds =
    retry.delaySeconds > 0 ? retry.delaySeconds : Math.min(FIRST_SECONDS * 2 ** count, SECONDS_MAX);
  const text = `Problem : ${why}. Will retry in ${seconds} seconds. ${retry.times - count} retries left.`;
  return step({ ...state, tries: { count: count + 1, since } }, [
    ...before,
    ...(silent ? [] : [err(warning(text))]),
    { type: 'timer', timer: RETRY_TIMER, afterMicros: seconds * MICROS_PER_SECOND },
  ]);
}
