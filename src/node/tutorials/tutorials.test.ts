import { describe, expect, it } from 'vitest';
import { TUTORIAL_SECTIONS } from '#node/tutorials/examples.ts';
import { tutorialsTable } from '#node/tutorials/table.ts';
import { runSection } from '#node/tutorials/run-examples.ts';

describe('examples in the style of tutorials', () => {
  it.each(TUTORIAL_SECTIONS.map((part) => [part.title, part] as const))('%s', async (_, part) => {
    const wrong = (await runSection(part)).filter(({ missing }) => missing.length > 0);
    expect(
      wrong.map(({ example, printed, missing }) => ({
        id: example.id,
        missing,
        printed: printed.slice(0, 600),
      })),
    ).toEqual([]);
  });

  it('each have a row in the report', () => {
    const rows = tutorialsTable(TUTORIAL_SECTIONS).matchAll(
      /^\| (\S[^|]*) \| .* \| (works|explained) \|/gm,
    );
    expect([...rows].map(([, id, outcome]) => ({ id, outcome }))).toEqual(
      TUTORIAL_SECTIONS.flatMap(({ examples }) =>
        examples.map(({ id, outcome }) => ({ id, outcome })),
      ),
    );
  });
});
