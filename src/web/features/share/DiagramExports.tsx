/** The Share dialog's exports of the recent history, as diagrams or text. */

import type { JSX } from 'react';
import { englishShareDialog } from '#i18n/en/share-dialog.ts';
import type { SpaceTimeData } from '#protocol/space-time.ts';
import { historyUpTo } from '#web/features/share/drawing/history-up-to.ts';
import { formatMermaid } from '#web/features/share/drawing/mermaid-text.ts';
import { formatShiviz } from '#web/features/share/drawing/shiviz-text.ts';
import { selectionFilter } from '#web/features/space-time/drawing/flights-of-selection.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import {
  useAppState,
  useMessages,
  usePage,
  useQueries,
} from '#web/shared/hooks/playground-context.ts';
import { saveFile } from '#web/shared/save-file.ts';
import { clientName } from '#web/shared/text/client-name.ts';

/** Virtual time covered by an exported diagram, ending at the displayed time, in µs. */
const EXPORT_RANGE_MICROS = 30_000_000;
/** Span of the diagram excluding idle periods, in µs. */
const BUSY = 200_000;

export function DiagramExports({
  until,
  copy,
  act,
}: {
  /** The moment of a handout, in virtual µs. */
  readonly until: number | undefined;
  readonly copy: (text: Promise<string>) => Promise<void>;
  readonly act: (work: () => Promise<void>) => void;
}): JSX.Element {
  const messages = useMessages();
  const labels = useMessages(englishShareDialog);
  const { history } = useQueries();
  const { playground } = usePage();
  const nameOf = (lane: string): string => clientName(lane, messages);
  const selected = useAppState((state) => state.selected);
  const related = useAppState((state) => state.related);
  const only = selectionFilter(selected, related);
  const known = async (): Promise<{ readonly found: SpaceTimeData; readonly now: number }> => {
    const now = until ?? playground.store.getState().frame?.now ?? 0;
    const found = await history({
      from: Math.max(0, now - EXPORT_RANGE_MICROS),
      to: now,
      heartbeats: false,
    });
    if (found.members.length === 0) throw new Error(labels.noHistory);
    return { found: until === undefined ? found : historyUpTo(found, until), now };
  };
  const svg = async (): Promise<string> => {
    const { found, now } = await known();
    const { diagramSvg } = await import('#web/features/export/diagram-picture.tsx');
    const { timeline } = playground.store.getState();
    return diagramSvg({ history: found, timeline, now, busy: BUSY, messages, nameOf });
  };
  const mermaid = async (): Promise<string> => {
    const { found, now } = await known();
    const from = Math.max(0, now - EXPORT_RANGE_MICROS);
    return formatMermaid(found, { from, to: now, only, messages, nameOf });
  };
  const exports: readonly (readonly [string, () => Promise<void>])[] = [
    [labels.svg, async () => saveFile('space-time.svg', await svg(), 'image/svg+xml')],
    [
      labels.png,
      async () => {
        const { svgToPng } = await import('#web/features/export/standalone-svg.ts');
        saveFile('space-time.png', await svgToPng(await svg()));
      },
    ],
    [only === undefined ? labels.mermaid : labels.mermaidOfSelection, () => copy(mermaid())],
    [
      labels.shiviz,
      async () => saveFile('shiviz.log', formatShiviz((await known()).found, messages)),
    ],
  ];
  return (
    <section>
      <h3>{labels.tools}</h3>
      <p>{labels.stretch}</p>
      <Row wrap>
        {exports.map(([name, work]) => (
          <Button key={name} onClick={() => act(work)}>
            {name}
          </Button>
        ))}
      </Row>
    </section>
  );
}
