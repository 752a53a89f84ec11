/** Checks that the gallery renders every sample drawing without invalid numbers. */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { Gallery } from '#web/app/gallery/Gallery.tsx';
import { SAMPLE_DRAWINGS } from '#web/app/gallery/drawings.tsx';

const figures = renderToStaticMarkup(<Gallery />)
  .split('<figure ')
  .slice(1);

describe('Gallery', () => {
  it('renders one uniquely named figure per drawing', () => {
    expect(figures).toHaveLength(SAMPLE_DRAWINGS.length);
    expect(new Set(SAMPLE_DRAWINGS.map(({ name }) => name)).size).toBe(SAMPLE_DRAWINGS.length);
  });

  it.each(SAMPLE_DRAWINGS.map(({ name }, at) => [name, at] as const))('renders %s', (name, at) => {
    const figure = figures[at] ?? '';
    expect(figure).toContain(`>${name}</figcaption>`);
    expect(figure).toMatch(/<svg [^>]*width="[\d.]+" height="[\d.]+"/);
    expect(figure).toMatch(/<(path|circle|rect|line)/);
    expect(figure).not.toMatch(/NaN|undefined|Infinity/);
  });
});
