/**
 * The progress bar of `etcdctl check`, redrawn in place: ` 30 / 60 Booooom ! 50.00% 00m30s`.
 * Without a terminal width, only the numbers are shown.
 */

import { clientRules } from '#etcd/api/releases/rules.ts';
import type { ScriptContext } from '#terminal/etcdctl/script.ts';

/**
 * Draws the bar.
 * @param passed Elapsed seconds. Omit it if `done` itself counts seconds.
 */
export function showBar(ctx: ScriptContext, done: number, total: number, passed?: number): void {
  const { profile, columns } = ctx.start;
  if (clientRules(profile).hasArrowProgressBar)
    ctx.stderr(arrowLine(done, total, passed ?? done, columns));
  else
    ctx.stdout(
      passed === undefined
        ? barLine(done, total, columns)
        : countLine(done, total, passed, columns),
    );
}

export function endBar(ctx: ScriptContext): void {
  if (!clientRules(ctx.start.profile).hasArrowProgressBar) ctx.stdout('\n');
  else if (ctx.start.columns > 0) ctx.stderr('\n');
}

const COLUMNS_WITHOUT_TERMINAL = 100;

/**
 * Formats the 3.6 bar: `30 / 60 [---->_____] 50.00% 1 p/s`. Without a terminal, updates are
 * appended rather than redrawn.
 */
export function arrowLine(done: number, total: number, passed: number, columns: number): string {
  const before = `${done} / ${total} [`;
  const after = `] ${((100 * done) / total).toFixed(2)}% ${done === 0 || passed === 0 ? '?' : Math.round(done / passed)} p/s`;
  const width = Math.max(0, (columns || COLUMNS_WITHOUT_TERMINAL) - before.length - after.length);
  const full = Math.ceil((width * done) / total);
  const bar = (full === 0 || done === total ? '' : '>').padStart(full, '-').padEnd(width, '_');
  return `${columns > 0 ? '\r' : ''}${before}${bar}${after}`;
}

const BAR_COLUMNS_MIN = 4;

const twoDigits = (n: number): string => String(n).padStart(2, '0');

/**
 * Formats the bar, starting with a carriage return.
 * @param done Elapsed seconds, out of `total`.
 * @param columns Terminal width, or 0 without a terminal.
 */
export function barLine(done: number, total: number, columns: number): string {
  const left = total - done;
  const counter = ` ${done} / ${total} `;
  const percent = `${((100 * done) / total).toFixed(2).padStart(7)}%`;
  const time =
    done === 0
      ? ''
      : left === 0
        ? ` ${Math.floor(total / 60)}m${total % 60}s`
        : ` ${twoDigits(Math.floor(left / 60))}m${twoDigits(left % 60)}s`;
  return line({ counter, percent, time }, done / total, columns);
}

/**
 * Formats the bar for a count of items.
 * @param passed Elapsed seconds.
 */
function countLine(done: number, total: number, passed: number, columns: number): string {
  const counter = ` ${done} / ${total} `;
  const percent = `${((100 * done) / total).toFixed(2).padStart(7)}%`;
  const left = done === 0 ? 0 : Math.floor((passed * (total - done)) / done);
  const time =
    done === total
      ? ` ${Math.floor(passed)}s`
      : left === 0
        ? ''
        : ` ${twoDigits(Math.floor(left / 60))}m${twoDigits(left % 60)}s`;
  return line({ counter, percent, time }, done / total, columns);
}

function line(
  { counter, percent, time }: Readonly<Record<'counter' | 'percent' | 'time', string>>,
  part: number,
  columns: number,
): string {
  const width = columns - counter.length - percent.length - time.length - 2;
  if (width < BAR_COLUMNS_MIN) return `\r${counter}${percent}${time}`;
  const full = Math.floor(width * part);
  const bar =
    full === width ? 'o'.repeat(width) : `${'o'.repeat(full)}m${' '.repeat(width - full - 1)}`;
  return `\r${counter}B${bar}!${percent}${time}`;
}
