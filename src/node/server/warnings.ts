/** Prints a headless cluster's warnings. */

const DISTINCT_MAX = 100;

/** Returns a function that prints each warning once, since clients retry and overload persists. */
export function createWarner(): (message: string) => void {
  const printed = new Set<string>();
  return (message) => {
    if (printed.has(message) || printed.size >= DISTINCT_MAX) return;
    printed.add(message);
    process.stderr.write(`etcd-playground: ${message}\n`);
  };
}
