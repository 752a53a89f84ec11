/** Order and distance of cluster and storage versions, such as `3.6.0`. The patch is ignored. */

const majorOf = (version: string): number => Number(version.split('.')[0]);
export const minorOf = (version: string): number => Number(version.split('.')[1] ?? 0);

export const isOlder = (version: string, than: string): boolean =>
  (majorOf(version) - majorOf(than) || minorOf(version) - minorOf(than)) < 0;

/**
 * Returns the versions that a storage migration passes through, ending with `to`. etcd migrates
 * one minor version at a time.
 */
export function migrationSteps(from: string, to: string): readonly string[] {
  const distance = minorOf(to) - minorOf(from);
  return Array.from(
    { length: Math.abs(distance) },
    (_, i) => `3.${minorOf(from) + Math.sign(distance) * (i + 1)}.0`,
  );
}
