/**
 * etcdctl's warning for a range deletion without `--range`. 3.6 also pauses so that the user can
 * cancel.
 */

import { clientRules } from '#etcd/api/releases/rules.ts';
import type { Flags } from '#terminal/etcdctl/kv-ops.ts';
import {
  stop,
  type IoResult,
  type IoRequest,
  type ScriptContext,
} from '#terminal/etcdctl/script.ts';

const ANNOUNCED =
  'In etcd v3.6, the operation will be suspended for a few seconds to provide the user time to verify range.\n';
const WAIT_MICROS = 2_000_000;
const TIMER = 1;

export function* warnAboutRangeDelete(
  ctx: ScriptContext,
  args: readonly string[],
  flags: Flags,
): Generator<IoRequest, void, IoResult> {
  const { profile } = ctx.start;
  const [from = '', to] = args;
  if (to === undefined || flags['range'] === true || !clientRules(profile).hasDelRangeFlag) return;
  if (!clientRules(profile).delaysRangeDeletes) {
    ctx.stderr(ANNOUNCED);
    return;
  }
  ctx.stderr(
    `Warning: Keys between ${JSON.stringify(from)} and ${JSON.stringify(to)} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.\n`,
  );
  ctx.timer(TIMER, WAIT_MICROS);
  for (;;) {
    const event = yield { type: 'next', lines: false };
    if (event.type === 'timer') return;
    if (event.type === 'signal') stop(event.signal === 'INT' ? 130 : 143, '');
  }
}
