/** SVG snapshot tests for the gallery's drawings (`?gallery` on the dev server). */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { messages as chinese } from '#i18n/zh-CN/page.ts';
import { english } from '#i18n/en/page.ts';
import { SAMPLE_DRAWINGS } from '#web/app/gallery/drawings.tsx';
import { messages as chineseIncident } from '#i18n/zh-CN/incident.ts';

describe('the drawing of', () => {
  it.each(SAMPLE_DRAWINGS.map(({ name, draw }) => [name, draw] as const))('%s', (_, draw) => {
    expect(renderToStaticMarkup(draw(english)).replaceAll('><', '>\n<')).toMatchSnapshot();
  });

  it.each(SAMPLE_DRAWINGS.map(({ name, draw }) => [name, draw] as const))(
    '%s contains no invalid numbers in Chinese',
    (_, draw) => {
      expect(renderToStaticMarkup(draw(chinese, chineseIncident))).not.toMatch(
        /NaN|undefined|Infinity/,
      );
    },
  );
});
