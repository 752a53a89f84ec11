/** Password prompts, including the side effects of hiding the input. */

import { decodeLossless } from '#base/bytes.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import type { IoResult, IoRequest, ScriptContext } from '#terminal/etcdctl/script.ts';

/** Prints the side effects of hidden input: a newline and, without a terminal, stty's errors. */
function printSttyOutput(ctx: ScriptContext): void {
  if (ctx.start.columns === 0)
    ctx.stderr("stty: 'standard input': Inappropriate ioctl for device\n".repeat(2));
  ctx.stdout('\n');
}

/** Prompts for a hidden line. Returns '' at end of input. */
export function* readHidden(
  ctx: ScriptContext,
  prompt: string,
): Generator<IoRequest, string, IoResult> {
  ctx.stdout(prompt);
  const line = yield { type: 'line', isHidden: true };
  printSttyOutput(ctx);
  const text = line.type === 'line' ? decodeLossless(line.data) : '';
  return hasCorrection(ctx.start, 'passwordInput') ? text.replace(/\r$/, '') : text;
}
