/** Benchmark result rows and aggregation of repeated measurements. */

/**
 * One row of the benchmark table. `low` and `high` are the minimum and maximum across repetitions.
 */
export interface Row {
  readonly name: string;
  /** Unit of `median`, `low` and `high`, such as `puts/s`, `ms` or `virtual s / s`. */
  readonly unit: string;
  readonly median: number;
  readonly low: number;
  readonly high: number;
  readonly note?: string;
}

/** Exports of a benchmark module in src/node/bench. */
export interface BenchModule {
  /** @param name the name or alias by which it is run */
  readonly rows: (name: string) => Promise<readonly Row[]> | readonly Row[];
}

/**
 * Summarizes repeated measurements as one row.
 * @throws RangeError if there are no samples
 */
export function rowOf(name: string, unit: string, samples: readonly number[], note?: string): Row {
  const sorted = samples.toSorted((a, b) => a - b);
  const low = sorted[0];
  const high = sorted.at(-1);
  if (low === undefined || high === undefined) throw new RangeError(`${name}: no measurement`);
  const middle = sorted.length / 2;
  const upper = sorted[Math.floor(middle)] ?? high;
  const lower = sorted[Math.ceil(middle) - 1] ?? low;
  return {
    name,
    unit,
    median: (lower + upper) / 2,
    low,
    high,
    ...(note === undefined ? {} : { note }),
  };
}

/** One measurement. Those with the same name make up a row. */
export interface Sample extends Pick<Row, 'name' | 'unit' | 'note'> {
  readonly value: number;
}

/** Measures several times, one after another. */
export async function repeat(
  times: number,
  measure: (index: number) => Promise<readonly Sample[]>,
): Promise<Sample[]> {
  const samples: Sample[] = [];
  for (let index = 0; index < times; index++) samples.push(...(await measure(index)));
  return samples;
}

/** Returns one row for each name among the samples, in the order of their first appearance. */
export function summarize(prefix: string, samples: readonly Sample[]): Row[] {
  const byName = new Map(samples.map((sample) => [sample.name, sample]));
  return [...byName.values()].map(({ name, unit, note }) => {
    const values = samples.filter((sample) => sample.name === name).map(({ value }) => value);
    return rowOf(`${prefix}: ${name}`, unit, values, note);
  });
}

/**
 * Compares a row with the same measurement of a baseline. `low` and `high` are the most extreme
 * ratios between any two repetitions.
 */
export function ratioRow(name: string, row: Row, baseline: Row): Row {
  return {
    name,
    unit: '×',
    median: row.median / baseline.median,
    low: row.low / baseline.high,
    high: row.high / baseline.low,
  };
}
