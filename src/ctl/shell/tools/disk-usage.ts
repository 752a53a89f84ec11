/** `du` and `df`: the room that files take, in blocks. */

import { knownOptions, type ShellCommand } from '#ctl/shell/commands/command.ts';
import { print, type Frame } from '#ctl/shell/frame.ts';
import type { Task } from '#ctl/shell/task.ts';
import { walk } from '#ctl/shell/tools/file-tools.ts';
import { scaled, sizeOf } from '#ctl/shell/tools/size-tools.ts';

const BLOCK_BYTES = 4096;
/** Made up, so that a script that wants gigabytes for a snapshot goes on. */
const DISK_BYTES = 100 * 1024 ** 3;

function* bytesBelow<W>(frame: Frame<W>, root: string, block: number): Task<number, W> {
  const all = yield* walk(frame, root);
  return all.reduce((sum, { entry }) => sum + (entry.folder ? BLOCK_BYTES : Math.ceil(entry.bytes / block) * block), 0);
}

function sizeText(bytes: number, flags: ReadonlyMap<string, string>): string {
  if (flags.has('h')) return scaled(bytes, 'iec');
  const unit = flags.get('B') ?? (flags.has('b') ? '1' : flags.has('m') ? '1M' : '1K');
  return /^\d/.test(unit) ? String(Math.ceil(bytes / sizeOf(unit))) : `${Math.ceil(bytes / sizeOf(`1${unit}`))}${unit}`;
}

const du: ShellCommand = function* (frame, args) {
  const { flags, rest } = knownOptions('du', args, 'shbckmB:', { bytes: 'b', summarize: 's', 'human-readable': 'h' });
  let total = 0;
  for (const root of rest.length === 0 ? ['.'] : rest) {
    const bytes = yield* bytesBelow(frame, root, flags.has('b') ? 1 : BLOCK_BYTES);
    total += bytes;
    yield* print(frame, `${sizeText(bytes, flags)}\t${root}\n`);
  }
  if (flags.has('c')) yield* print(frame, `${sizeText(total, flags)}\ttotal\n`);
  return 0;
};

const df: ShellCommand = function* (frame, args) {
  const { flags } = knownOptions('df', args, 'hkmPB:o:', { output: 'o', 'block-size': 'B' });
  const used = yield* bytesBelow(frame, '/', BLOCK_BYTES);
  const columns = new Map([
    ['source', ['Filesystem', '/dev/sda1']],
    ['size', ['Size', sizeText(DISK_BYTES, flags)]],
    ['used', ['Used', sizeText(used, flags)]],
    ['avail', ['Avail', sizeText(DISK_BYTES - used, flags)]],
    ['pcent', ['Use%', `${Math.ceil((100 * used) / DISK_BYTES)}%`]],
    ['target', ['Mounted on', '/']],
  ]);
  const names = flags.get('o')?.split(',') ?? [...columns.keys()];
  for (const row of [0, 1])
    yield* print(
      frame,
      `${names
        .map((name) => (columns.get(name)?.[row] ?? '-').padEnd(11))
        .join(' ')
        .trimEnd()}\n`,
    );
  return 0;
};

export const USAGE_TOOLS: Readonly<Record<string, ShellCommand>> = { du, df };
