/** Helpers and fields for editing one transaction operation. */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import type { SimpleOp, Txn, TxnOp } from '#protocol/data/txn-text.ts';
import { CheckField, TextField } from '#web/shared/components/TextField.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Initial value of a new row. */
export const EMPTY_OP: SimpleOp = { type: 'put', key: '', value: '', prefix: false };
/** Initial value of a nested transaction. */
const EMPTY_TXN: Txn = { compares: [], success: [], failure: [] };

/** Changes an operation's type, keeping the fields that both types share. */
export function asKind(op: TxnOp, type: TxnOp['type']): TxnOp {
  if (type === 'txn') return op.type === 'txn' ? op : { type, txn: EMPTY_TXN };
  return op.type === 'txn' ? { ...EMPTY_OP, type } : { ...op, type };
}

/** Edits an operation's key, and its value or prefix flag. */
export function SimpleFields({
  op,
  onChange,
}: {
  readonly op: SimpleOp;
  readonly onChange: (op: SimpleOp) => void;
}): JSX.Element {
  const messages = useMessages(englishData);
  return (
    <>
      <TextField
        label={messages.txn.key}
        value={op.key}
        onChange={(key) => {
          onChange({ ...op, key });
        }}
      />
      {op.type === 'put' ? (
        <TextField
          label={messages.keys.value}
          value={op.value}
          multiline
          onChange={(value) => {
            onChange({ ...op, value });
          }}
        />
      ) : (
        <CheckField
          label={messages.txn.prefix}
          checked={op.prefix}
          onChange={(prefix) => onChange({ ...op, prefix })}
        />
      )}
    </>
  );
}
