import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { TUTORIAL_SECTIONS } from '#node/tutorials/examples.ts';
import { tutorialsTable } from '#node/tutorials/table.ts';
import { runSection } from '#node/tutorials/run-examples.ts';

describe('tutorial examples pasted verbatim', () => {
  it.each(TUTORIAL_SECTIONS.map((part) => [part.title, part] as const))('%s', (_, part) => {
    const wrong = runSection(part).filter(({ missing }) => missing.length > 0);
    expect(
      wrong.map(({ example, printed, missing }) => ({
        id: example.id,
        missing,
        printed: printed.slice(0, 600),
      })),
    ).toEqual([]);
  });

  it('match the table in docs/tutorials.md', () => {
    expect(readFileSync(new URL('../../../docs/tutorials.md', import.meta.url), 'utf8')).toBe(
      tutorialsTable(TUTORIAL_SECTIONS),
    );
  });
});
