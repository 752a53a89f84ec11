/** Shows log lines verbatim, with their file names and line numbers. */

import type { JSX } from 'react';
import type { Incident } from '#analysis/incident/incident.ts';
import { lineKey, type Quotes } from '#analysis/incident/log/quote-lines.ts';
import type { LineRef } from '#analysis/logs/log-file.ts';

interface QuotedLinesProps {
  readonly lines: readonly LineRef[];
  readonly incident: Incident;
  readonly quotes: Quotes;
}

export function QuotedLines({ lines, incident, quotes }: QuotedLinesProps): JSX.Element {
  return (
    <ol className="incident-quotes">
      {lines.map((ref) => (
        <li key={lineKey(ref)}>
          <b>
            {incident.files[ref.file]?.name}:{ref.line}
          </b>{' '}
          <code>{quotes[lineKey(ref)]}</code>
        </li>
      ))}
    </ol>
  );
}
