/** The parts that the `keys` and `history` panels share. */

import type { JSX, ReactNode } from 'react';
import { humanBytes } from '#base/text/human-bytes.ts';
import { englishLessonPanels } from '#i18n/en/lesson-panels.ts';
import { showLine } from '#protocol/data/byte-text.ts';
import type { DataResponseBase, StoredKey } from '#protocol/data/data.ts';
import type { PictureView } from '#protocol/lesson-picture.ts';
import { useSourceMember } from '#web/features/course/panels/members.ts';
import { PanelCard } from '#web/features/course/panels/PanelCard.tsx';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import '#web/features/course/panels/store/store-panels.css';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Larger values are shown as their size. */
const VALUE_BYTES_MAX = 200;

/** Returns the number of rows that the table has room for. */
export const rowLimit = ({ picture }: PictureView): number => (picture.hasCluster ? 5 : 7);

/** A key that is shortened at its start, because keys with a common prefix differ at the end. */
export function KeyName({ name }: { readonly name: string }): JSX.Element {
  return (
    <span className="panel-key" title={name} translate="no">
      <bdi dir="ltr">{name}</bdi>
    </span>
  );
}

export function ValueCell({ stored }: { readonly stored: StoredKey }): JSX.Element {
  const text =
    stored.size > VALUE_BYTES_MAX ? `(${humanBytes(stored.size)})` : showLine(stored.value);
  return (
    <td className="panel-value" title={text} translate="no">
      {text}
    </td>
  );
}

interface StoreCardProps {
  readonly guided: PictureView;
  readonly title: string;
  /** Undefined while it is being read. */
  readonly response: (DataResponseBase & { readonly revision: number }) | undefined;
  /** The number of rows that did not fit. */
  readonly hidden: number;
  readonly columns: readonly string[];
  readonly template: string;
  /** Whether each key has a line to itself, above the rest of its row. */
  readonly isStacked?: boolean;
  readonly emptyText: string;
  readonly children: readonly ReactNode[];
}

export function StoreCard(props: StoreCardProps): JSX.Element {
  const { guided, title, response, hidden, columns, template, isStacked, children } = props;
  const messages = useMessages(englishLessonPanels).store;
  const isAvailable = useSourceMember() !== undefined;
  const note = response && (
    <>
      {hidden > 0 && <span>{messages.hidden(hidden)} ·</span>}
      <strong>{messages.summary(response.revision, response.member)}</strong>
    </>
  );
  return (
    <PanelCard guided={guided} title={title} note={note}>
      <div
        className="panel-grid panel-store"
        data-stacked={isStacked === true || undefined}
        style={{ gridTemplateColumns: template }}
      >
        <table>
          <TableHead columns={columns} />
          <tbody>{children}</tbody>
        </table>
        {!isAvailable && <p>{messages.unavailable}</p>}
        {response !== undefined && children.length === 0 && <p>{props.emptyText}</p>}
      </div>
    </PanelCard>
  );
}
