import { stripVTControlCharacters } from 'node:util';

const CLEAR_LINE = '\r\u001B[K';

/** Creates a status line that lists the running stages. It appears only on a terminal. */
export function createProgress() {
  /** The number of finished tests or files of each running stage. */
  const finished = new Map();

  function draw() {
    if (!process.stdout.isTTY || finished.size === 0) return;
    const running = [...finished]
      .map(([name, count]) => (count === 0 ? name : `${name}: ${count} done`))
      .join(', ');
    process.stdout.write(CLEAR_LINE + `… ${running}`.slice(0, (process.stdout.columns || 80) - 1));
  }

  return {
    /** Counts the results in a stage's output. Both test runners start such lines with a mark. */
    update(name, output = '') {
      const count = stripVTControlCharacters(output).match(/^ *[✓✔✗✘×❯]/gmu)?.length ?? 0;
      finished.set(name, (finished.get(name) ?? 0) + count);
      draw();
    },
    remove(name) {
      finished.delete(name);
    },
    /** Prints a message above the status line. */
    log(message) {
      if (process.stdout.isTTY) process.stdout.write(CLEAR_LINE);
      console.log(message);
      draw();
    },
  };
}
