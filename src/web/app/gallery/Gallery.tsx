/** Shows all sample drawings side by side, at `?gallery` under `npm start` or `npm run dev`. */

import type { JSX } from 'react';
import { english } from '#i18n/en/page.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { SAMPLE_DRAWINGS } from '#web/app/gallery/drawings.tsx';
import '#web/features/analysis/incident/incident.css';

export function Gallery(): JSX.Element {
  return (
    <Row as="main" gap={12} align="stretch" wrap className="gallery">
      {SAMPLE_DRAWINGS.map(({ name, draw }) => (
        <Card key={name} as="figure">
          {draw(english)}
          <figcaption className="quiet">{name}</figcaption>
        </Card>
      ))}
    </Row>
  );
}
