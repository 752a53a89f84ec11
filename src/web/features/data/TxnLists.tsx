/** Editors for a transaction's comparisons and branches, also used for nested transactions. */

import { useEffect, useRef, type JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import type { Txn, TxnOp, TxnResult } from '#protocol/data/txn-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { ChoiceField } from '#web/shared/components/TextField.tsx';
import { TxnCompareRow } from '#web/features/data/TxnCompareRow.tsx';
import { asKind, EMPTY_OP, SimpleFields } from '#web/features/data/TxnOpFields.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { revealElement } from '#web/shared/hooks/host-page.ts';
import { openFields } from '#web/features/data/parts/open-fields.ts';

/** etcd's default limit on operations per transaction. */
const OPS_MAX = 128;
/** Maximum nesting depth that the form supports. */
const DEPTH_MAX = 2;

/** Adds a row to the list below a button, and focuses it. */
const addRow = (button: Element, add: () => void): void =>
  openFields(add, () => button.closest('.txn-branch')?.querySelector('ol')?.lastElementChild);

interface OpRowProps {
  readonly op: TxnOp;
  readonly number: number;
  readonly branch: string;
  /** 1 for the outermost transaction. */
  readonly depth: number;
  readonly onChange: (op: TxnOp) => void;
  readonly onRemove: () => void;
}

function OpRow({ op, number, branch, depth, onChange, onRemove }: OpRowProps): JSX.Element {
  const messages = useMessages(englishData);
  const kinds =
    depth < DEPTH_MAX ? (['put', 'get', 'del', 'txn'] as const) : (['put', 'get', 'del'] as const);
  return (
    <Row as="li" gap={6} align="end" wrap className="txn-row">
      <ChoiceField<TxnOp['type']>
        label={messages.txn.op}
        value={op.type}
        choices={kinds.map((type) => [type, messages.txn.ops[type]] as const)}
        onChange={(type) => {
          onChange(asKind(op, type));
        }}
      />
      {op.type !== 'txn' && <SimpleFields op={op} onChange={onChange} />}
      <Button
        actsOnce
        variant="icon"
        aria-label={messages.txn.removeOp(branch, number)}
        onClick={onRemove}
      >
        ×
      </Button>
      {op.type === 'txn' && (
        <Stack className="txn-nested" role="group" aria-label={messages.txn.nested(branch, number)}>
          <TxnLists
            txn={op.txn}
            result={undefined}
            depth={depth + 1}
            onChange={(txn) => {
              onChange({ type: 'txn', txn });
            }}
          />
        </Stack>
      )}
    </Row>
  );
}

interface BranchProps {
  readonly title: string;
  readonly ops: readonly TxnOp[];
  /** Undefined until the response arrives. */
  readonly taken: boolean | undefined;
  readonly answer: string;
  readonly depth: number;
  readonly onChange: (ops: readonly TxnOp[]) => void;
}

function Branch({ title, ops, taken, answer, depth, onChange }: BranchProps): JSX.Element {
  const messages = useMessages(englishData);
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (taken === true) revealElement(section.current);
  }, [taken]);
  const mark = taken === undefined ? '' : taken ? messages.txn.taken : messages.txn.notTaken;
  return (
    <Card
      ref={section}
      as="section"
      padding="compact"
      gap={6}
      className={`txn-branch${taken === true ? ' txn-taken' : taken === false ? ' txn-not-taken' : ''}`}
      aria-label={mark === '' ? title : `${title}, ${mark}`}
    >
      <Row lineGap={4} wrap className="watcher-head">
        <h3>{title}</h3>
        {mark !== '' && (
          <span className="txn-mark">
            {taken === true ? '✓ ' : ''}
            {mark}
          </span>
        )}
        <Button
          variant="link"
          disabled={ops.length >= OPS_MAX}
          aria-label={`${title}: + ${messages.txn.addOp}`}
          onClick={({ currentTarget }) => addRow(currentTarget, () => onChange([...ops, EMPTY_OP]))}
        >
          + {messages.txn.addOp}
        </Button>
      </Row>
      {ops.length === 0 && <p className="empty">{messages.txn.noOps}</p>}
      <ol>
        {ops.map((op, i) => (
          <OpRow
            key={i}
            op={op}
            number={i + 1}
            branch={title}
            depth={depth}
            onChange={(next) => {
              onChange(ops.with(i, next));
            }}
            onRemove={() => {
              onChange(ops.toSpliced(i, 1));
            }}
          />
        ))}
      </ol>
      {taken === true && answer !== '' && <pre className="value">{answer}</pre>}
    </Card>
  );
}

interface TxnListsProps {
  readonly txn: Txn;
  /** Undefined until the response arrives. */
  readonly result: TxnResult | undefined;
  /** 1 for the outermost transaction. */
  readonly depth: number;
  readonly onChange: (txn: Txn) => void;
}

/** Renders the If, Then and Else sections. */
export function TxnLists({ txn, result, depth, onChange }: TxnListsProps): JSX.Element {
  const messages = useMessages(englishData);
  return (
    <>
      <Card
        as="section"
        padding="compact"
        gap={6}
        className="txn-branch"
        aria-label={messages.txn.ifTitle}
      >
        <Row lineGap={4} wrap className="watcher-head">
          <h3>{messages.txn.ifTitle}</h3>
          <Button
            variant="link"
            onClick={({ currentTarget }) =>
              addRow(currentTarget, () =>
                onChange({
                  ...txn,
                  compares: [
                    ...txn.compares,
                    { target: 'value', key: '', relation: '=', operand: '' },
                  ],
                }),
              )
            }
          >
            + {messages.txn.addCompare}
          </Button>
        </Row>
        {txn.compares.length === 0 && <p className="empty">{messages.txn.noCompare}</p>}
        <ol>
          {txn.compares.map((compare, i) => (
            <TxnCompareRow
              key={i}
              compare={compare}
              number={i + 1}
              onChange={(next) => {
                onChange({ ...txn, compares: txn.compares.with(i, next) });
              }}
              onRemove={() => {
                onChange({ ...txn, compares: txn.compares.toSpliced(i, 1) });
              }}
            />
          ))}
        </ol>
      </Card>
      <Branch
        title={messages.txn.thenTitle}
        depth={depth}
        ops={txn.success}
        taken={result === undefined ? undefined : result.branch === 'success'}
        answer={result?.text ?? ''}
        onChange={(ops) => {
          onChange({ ...txn, success: ops });
        }}
      />
      <Branch
        title={messages.txn.elseTitle}
        depth={depth}
        ops={txn.failure}
        taken={result === undefined ? undefined : result.branch === 'failure'}
        answer={result?.text ?? ''}
        onChange={(ops) => {
          onChange({ ...txn, failure: ops });
        }}
      />
    </>
  );
}
