import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { PARTS } from '#node/tutorials/examples.ts';
import { tutorialsTable } from '#node/tutorials/table.ts';
import { tryPart } from '#node/tutorials/try.ts';

describe('tutorial examples pasted verbatim', () => {
  it.each(PARTS.map((part) => [part.title, part] as const))('%s', (_, part) => {
    const wrong = tryPart(part).filter(({ missing }) => missing.length > 0);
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
      tutorialsTable(PARTS),
    );
  });
});
