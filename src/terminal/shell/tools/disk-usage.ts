/** `du` and `df`, which report disk usage in blocks. */

import type { FolderEntry } from '#terminal/file-request.ts';
import type { ShellCommand } from '#terminal/shell/commands/command.ts';
import { readOptions, unsupported } from '#terminal/shell/commands/options.ts';
import { print } from '#terminal/shell/exec-context.ts';
import { walk, tryWalk } from '#terminal/shell/tools/file-tools.ts';
import { formatHumanSize, parseSizeArgument } from '#terminal/shell/tools/size-tools.ts';
import { isExcluded } from '#terminal/shell/words/pattern.ts';

const BLOCK_BYTES = 4096;
/**
 * An arbitrary size, large enough for scripts that check for gigabytes of free space before a
 * snapshot.
 */
const DISK_BYTES = 100 * 1024 ** 3;

const diskUsage = (all: readonly { readonly entry: FolderEntry }[], block: number): number =>
  all.reduce(
    (sum, { entry }) => sum + (entry.folder ? BLOCK_BYTES : Math.ceil(entry.bytes / block) * block),
    0,
  );

function sizeText(bytes: number, flags: ReadonlyMap<string, string>): string {
  if (flags.has('h')) return formatHumanSize(bytes, 'iec');
  const unit = flags.get('B') ?? (flags.has('b') ? '1' : flags.has('m') ? '1M' : '1K');
  return /^\d/.test(unit)
    ? String(Math.ceil(bytes / parseSizeArgument(unit)))
    : `${Math.ceil(bytes / parseSizeArgument(`1${unit}`))}${unit}`;
}

const du: ShellCommand = function* (frame, args) {
  const {
    flags,
    all: each,
    rest,
  } = readOptions(
    'du',
    args,
    'shbckmaxLB:d:DHPl',
    'max-depth=d all=a total=c apparent-size bytes=b summarize=s human-readable=h block-size=B count-links=l dereference=L ' +
      'dereference-args=D no-dereference=P one-file-system=x exclude:',
  );
  const block = flags.has('b') || flags.has('apparent-size') ? 1 : BLOCK_BYTES;
  const deepest = flags.has('s') ? 0 : Number(flags.get('d') ?? Infinity);
  let [total, code] = [0, 0];
  for (const root of rest.length === 0 ? ['.'] : rest) {
    const found = yield* tryWalk(frame, root, true);
    if (found.length === 0) code = 1;
    const all = found.filter((file) => !isExcluded(file, each('exclude')));
    total += diskUsage(all, block);
    for (const { name, entry, depth } of all) {
      if (depth > deepest || !(entry.folder || depth === 0 || flags.has('a'))) continue;
      const within = all.filter((other) => depth === 0 || `${other.name}/`.startsWith(`${name}/`));
      yield* print(frame, `${sizeText(diskUsage(within, block), flags)}\t${name}\n`);
    }
  }
  if (flags.has('c')) yield* print(frame, `${sizeText(total, flags)}\ttotal\n`);
  return code;
};

const df: ShellCommand = function* (frame, args) {
  const { flags } = readOptions('df', args, 'hkmPlB:', 'output  block-size=B');
  const used = diskUsage(yield* walk(frame, '/'), BLOCK_BYTES);
  const columns = new Map([
    ['source', ['Filesystem', '/dev/sda1']],
    ['size', ['Size', sizeText(DISK_BYTES, flags)]],
    ['used', ['Used', sizeText(used, flags)]],
    ['avail', ['Avail', sizeText(DISK_BYTES - used, flags)]],
    ['pcent', ['Use%', `${Math.ceil((100 * used) / DISK_BYTES)}%`]],
    ['target', ['Mounted on', '/']],
  ]);
  const names = flags.get('output')?.match(/[^,]+/g) ?? [...columns.keys()];
  if (!names.every((name) => columns.has(name)))
    throw unsupported('df', names.join(','), `there are ${[...columns.keys()].join(',')}`);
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
