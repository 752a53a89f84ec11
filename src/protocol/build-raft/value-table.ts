/**
 * Stores each distinct array or object of some plain data once. A run repeats every member's log in
 * every event, which would be tens of megabytes of ordinary JSON.
 *
 * In a row of the table, `[n]` stands for the earlier row n. The last row is the whole value.
 */

/** A small table can stand for a huge value, which its readers would then walk. */
const WEIGHT_MAX = 50_000_000;
const CHARACTERS_PER_WEIGHT = 20;
const DEPTH_MAX = 1000;

const isContainer = (value: unknown): value is object =>
  typeof value === 'object' && value !== null;

const mapFields = (container: object, map: (field: unknown) => unknown): object =>
  Array.isArray(container)
    ? container.map(map)
    : Object.fromEntries(Object.entries(container).map(([key, field]) => [key, map(field)]));

export function toValueTable(root: object): object[] {
  const rows: object[] = [];
  const byIdentity = new Map<object, number>();
  const byText = new Map<string, number>();
  const add = (value: unknown): unknown => {
    if (!isContainer(value)) return value;
    let index = byIdentity.get(value);
    if (index === undefined) {
      const row = mapFields(value, add);
      const text = JSON.stringify(row);
      index = byText.get(text) ?? rows.push(row) - 1;
      byText.set(text, index);
      byIdentity.set(value, index);
    }
    return [index];
  };
  add(root);
  return rows;
}

/** Returns undefined if the table is invalid, or its value is too large. */
export function fromValueTable(rows: readonly unknown[]): object | undefined {
  const built: { readonly value: object; readonly weight: number; readonly depth: number }[] = [];
  for (const row of rows) {
    if (!isContainer(row)) return undefined;
    let [weight, depth] = [1, 1];
    const value = mapFields(row, (field) => {
      if (!isContainer(field)) {
        weight += 1 + String(field).length / CHARACTERS_PER_WEIGHT;
        return field;
      }
      const index: unknown = Array.isArray(field) ? field[0] : undefined;
      const part = typeof index === 'number' ? built[index] : undefined;
      weight += part?.weight ?? Infinity;
      depth = Math.max(depth, 1 + (part?.depth ?? 0));
      return part?.value;
    });
    if (weight > WEIGHT_MAX || depth > DEPTH_MAX) return undefined;
    built.push({ value, weight, depth });
  }
  return built.at(-1)?.value;
}
