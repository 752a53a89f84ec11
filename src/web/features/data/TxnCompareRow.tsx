/** Editor for one comparison in a transaction. */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { TXN_RELATIONS, TXN_TARGETS, type TxnCompare } from '#protocol/data/txn-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { CheckField, ChoiceField, TextField } from '#web/shared/components/TextField.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface TxnCompareRowProps {
  readonly compare: TxnCompare;
  readonly number: number;
  readonly onChange: (compare: TxnCompare) => void;
  readonly onRemove: () => void;
}

/**
 * Edits a comparison's target, operator and operand.
 * @param number 1-based position.
 */
export function TxnCompareRow({
  compare,
  number,
  onChange,
  onRemove,
}: TxnCompareRowProps): JSX.Element {
  const messages = useMessages(englishData);
  return (
    <Row as="li" gap={6} align="end" wrap className="txn-row">
      <ChoiceField
        label={messages.txn.target}
        value={compare.target}
        choices={TXN_TARGETS.map((target) => [target, messages.txn.targets[target]] as const)}
        onChange={(target) => {
          onChange({ ...compare, target });
        }}
      />
      <TextField
        label={messages.txn.key}
        value={compare.key}
        onChange={(key) => {
          onChange({ ...compare, key });
        }}
      />
      <CheckField
        label={messages.txn.prefix}
        checked={compare.prefix === true}
        onChange={(prefix) => onChange({ ...compare, prefix })}
      />
      <ChoiceField
        label={messages.txn.relation}
        value={compare.relation}
        choices={TXN_RELATIONS.map((relation) => [relation, relation] as const)}
        onChange={(relation) => {
          onChange({ ...compare, relation });
        }}
      />
      <TextField
        label={messages.txn.operand}
        value={compare.operand}
        multiline
        onChange={(operand) => {
          onChange({ ...compare, operand });
        }}
      />
      <Button
        actsOnce
        variant="icon"
        aria-label={messages.txn.removeCompare(number)}
        onClick={onRemove}
      >
        ×
      </Button>
    </Row>
  );
}
