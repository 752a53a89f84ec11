export type Files = Readonly<Record<string, string>>;

/** Returns every selection of at least one file. */
export function subsetsOf(files: Files): Files[] {
  const all = Object.entries(files);
  return Array.from({ length: 2 ** all.length - 1 }, (_, index) =>
    Object.fromEntries(all.filter((_file, at) => ((index + 1) >> at) % 2 === 1)),
  );
}
