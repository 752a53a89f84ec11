/**
 * `npm run bench [-- NAME…] [--json]`: runs the benchmarks in src/node/bench whose names contain a
 * NAME (all by default) and prints a table, or JSON with `--json`. Any file in that folder that
 * exports `rows` is a benchmark and needs no registration.
 */
import { fork } from 'node:child_process';
import { cpus, platform, release } from 'node:os';
import { errorMessage } from '#base/error-message.ts';
import type { Row } from '#node/bench/measure/bench-row.ts';
import { listFolder } from '#node/files/list-folder.ts';

const FOLDER = new URL('../bench/', import.meta.url);
const RUNNER = new URL('measure/bench-process.ts', FOLDER);

/** Further names of a benchmark, each of which selects different rows. */
const ALIASES: Readonly<Record<string, string>> = {
  browser: 'page',
  'first-screen': 'page',
  reload: 'page',
  'slow-device': 'page',
  search: 'page',
};

/** Returns the sorted names of all benchmarks. */
function benchNames(): string[] {
  return listFolder(FOLDER)
    .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
    .map((file) => file.slice(0, -'.ts'.length))
    .concat(Object.keys(ALIASES))
    .sort();
}

/** Runs a benchmark in its own process, so that no other one affects its heap or compiled code. */
function runBench(name: string): Promise<readonly Row[]> {
  const file = new URL(`${ALIASES[name] ?? name}.ts`, FOLDER);
  return new Promise((resolve, reject) => {
    let result: readonly Row[] | undefined;
    fork(RUNNER, [file.href, name], { serialization: 'advanced' })
      .on('message', (rows: Row[]) => (result = rows))
      .on('error', reject)
      .on('close', (code, signal) => {
        if (result === undefined) reject(new Error(`the benchmark exited with ${signal ?? code}`));
        else resolve(result);
      });
  });
}

function figure(value: number): string {
  if (value >= 1000) return Math.round(value).toLocaleString('en-US');
  return value >= 100 ? value.toFixed(0) : value >= 1 ? value.toFixed(1) : value.toPrecision(2);
}

/** Formats rows as a text table with aligned columns. */
function table(rows: readonly Row[]): string {
  const cells = [
    ['benchmark', 'median', 'low', 'high', 'unit', 'note'],
    ...rows.map((row) => [
      row.name,
      figure(row.median),
      figure(row.low),
      figure(row.high),
      row.unit,
      row.note ?? '',
    ]),
  ];
  const widths = [0, 1, 2, 3, 4, 5].map((column) =>
    Math.max(...cells.map((line) => line[column]?.length ?? 0)),
  );
  const isNumber = (column: number): boolean => column >= 1 && column <= 3;
  const text = (cell: string, column: number): string =>
    isNumber(column) ? cell.padStart(widths[column] ?? 0) : cell.padEnd(widths[column] ?? 0);
  return cells.map((line) => line.map(text).join('  ').trimEnd()).join('\n');
}

/**
 * Runs the selected benchmarks. Returns exit code 1 if none match or one fails, and 2 for an
 * unknown option.
 */
async function main(args: readonly string[]): Promise<number> {
  const json = args.includes('--json');
  const wanted = args.filter((arg) => !arg.startsWith('-'));
  const names = benchNames();
  const unknown = args.find((arg) => arg.startsWith('-') && arg !== '--json');
  if (unknown !== undefined) {
    console.error(
      `unknown option ${unknown}; usage: npm run bench [-- NAME… --json], where NAME is one of: ${names.join(', ')}`,
    );
    return 2;
  }
  const chosen =
    wanted.length === 0
      ? names
      : names.filter((name) => wanted.some((word) => name.includes(word)));
  if (chosen.length === 0) {
    console.error(
      `unknown benchmark ${wanted.join(', ')}; available benchmarks: ${names.join(', ') || 'none'}`,
    );
    return 1;
  }
  const rows: Row[] = [];
  let failed = 0;
  for (const name of chosen) {
    if (!json) console.error(`running ${name} …`);
    try {
      rows.push(...(await runBench(name)));
    } catch (error) {
      failed += 1;
      console.error(`${name}: ${errorMessage(error)}`);
    }
  }
  const machine = `${cpus().length} × ${cpus()[0]?.model ?? 'unknown processor'}, ${platform()} ${release()}, Node ${process.version}`;
  console.log(json ? JSON.stringify({ machine, rows }, null, 2) : `${table(rows)}\n${machine}`);
  return failed === 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.slice(2));
