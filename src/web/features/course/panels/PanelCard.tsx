import type { JSX, ReactNode } from 'react';
import type { PictureView } from '#protocol/lesson-picture.ts';
import { Card } from '#web/shared/components/Card.tsx';
import { highlightProps } from '#web/shared/drawing/highlight.ts';
import '#web/features/course/panels/panels.css';

interface PanelCardProps {
  readonly guided: PictureView;
  readonly title: string;
  /** A legend or summary, shown opposite the title. */
  readonly note?: ReactNode;
  readonly children: ReactNode;
}

/** The frame and heading that all panels share. */
export function PanelCard({ guided, title, note, children }: PanelCardProps): JSX.Element {
  return (
    <Card
      as="section"
      className="picture-panel"
      data-panel={guided.picture.panel}
      aria-label={title}
      {...highlightProps(guided.highlights, ({ kind }) => kind === 'panel')}
    >
      <header>
        <h2>{title}</h2>
        <p>{note}</p>
      </header>
      {children}
    </Card>
  );
}
