import { readFileSync } from 'node:fs';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { english } from '#i18n/en/page.ts';
import { LogLegendItems } from '#web/features/log/LogLegendItems.tsx';

it('shows every mark of an entry, except for those that only direct attention', () => {
  const styles = readFileSync(new URL('drawing/log-drawing.css', import.meta.url), 'utf8');
  const legend = renderToStaticMarkup(<LogLegendItems messages={english} />);
  const missing = styles.match(/cell-\w+/g)?.filter((name) => !legend.includes(name));
  expect(missing).toEqual(['cell-dimmed', 'cell-selected']);
});
