/** Builds a transaction, previews its etcdctl input, runs it, and highlights the branch taken. */

import type { JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { gatewayLine, needsGateway, parseGatewayTxn } from '#protocol/data/txn-json.ts';
import { parseTxnResult, txnInput, txnLine, type Txn } from '#protocol/data/txn-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { outputText } from '#web/store/terminal/terminal-history.ts';
import { MemberSelect } from '#web/features/data/parts/MemberSelect.tsx';
import { TxnLists } from '#web/features/data/TxnLists.tsx';
import { useDataMember, useViewCommands } from '#web/features/data/parts/use-data.ts';
import { createPageStateHook } from '#web/features/data/parts/page-state.ts';
import { useRevealResult } from '#web/features/data/parts/use-reveal-result.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import { maskLine } from '#base/text/mask-passwords.ts';

const PRESETS: Readonly<Record<'create' | 'cas' | 'guard', Txn>> = {
  create: {
    compares: [{ target: 'create', key: 'lock', relation: '=', operand: '0' }],
    success: [{ type: 'put', key: 'lock', value: 'me', prefix: false }],
    failure: [{ type: 'get', key: 'lock', value: '', prefix: false }],
  },
  cas: {
    compares: [{ target: 'value', key: 'foo', relation: '=', operand: 'bar' }],
    success: [{ type: 'put', key: 'foo', value: 'baz', prefix: false }],
    failure: [{ type: 'get', key: 'foo', value: '', prefix: false }],
  },
  guard: {
    compares: [{ target: 'version', key: 'foo', relation: '=', operand: '1' }],
    success: [{ type: 'del', key: 'foo', value: '', prefix: false }],
    failure: [{ type: 'get', key: 'foo', value: '', prefix: false }],
  },
};

const useTxn = createPageStateHook(PRESETS.create);

export function TxnView(): JSX.Element {
  const messages = useMessages(englishData);
  const { clearRuns } = useActions();
  const { etcdctl, login, run, last: latest, isCurrent } = useViewCommands('txn');
  const last = latest !== undefined && isCurrent(latest) ? latest : undefined;
  const [txn, setTxnState] = useTxn();
  const setTxn = (next: Txn): void => {
    setTxnState(next);
    // The previous result does not apply to the edited transaction.
    clearRuns('txn');
  };
  const output = last === undefined || last.output.busy ? '' : outputText(last.output);
  const result = parseTxnResult(output) ?? parseGatewayTxn(output);
  // A response is shown in the branch that was taken.
  const status = useRevealResult<HTMLParagraphElement>(result === undefined ? last : undefined);
  const url = useDataMember()?.clientUrl ?? '';
  const throughGateway = needsGateway(txn);
  const line = throughGateway ? gatewayLine(url, txn, login) : txnLine(etcdctl('txn'), txn);
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.txn.explained}</p>
      <Row wrap align="end" className="fields">
        <MemberSelect />
        <div className="field">
          <span>{messages.txn.presets}</span>
          <Row gap={6} wrap>
            {(['create', 'cas', 'guard'] as const).map((preset) => (
              <Button
                key={preset}
                onClick={() => {
                  setTxn(PRESETS[preset]);
                }}
              >
                {messages.txn.presetNames[preset]}
              </Button>
            ))}
          </Row>
        </div>
      </Row>
      <Stack
        as="form"
        aria-label={messages.views.txn}
        onSubmit={(event) => {
          event.preventDefault();
          run(line);
        }}
      >
        <TxnLists txn={txn} result={result} depth={1} onChange={setTxn} />
        <Row align="end" className="fields">
          <Button type="submit" variant="primary">
            {messages.txn.run}
          </Button>
          <p ref={status} role="status" className="txn-said">
            {last?.output.busy === true && messages.txn.waiting}
            {result !== undefined &&
              (result.branch === 'success' ? messages.txn.succeeded : messages.txn.failed)}
            {result === undefined && output !== '' && (
              <span className="data-error">
                {messages.txn.refused} {output}
              </span>
            )}
          </p>
        </Row>
      </Stack>
      <h3>{throughGateway ? messages.txn.gateway : messages.txn.input}</h3>
      {throughGateway && <p className="quiet">{messages.txn.gatewayExplained}</p>}
      <pre
        className="value"
        tabIndex={0}
        aria-label={throughGateway ? messages.txn.gateway : messages.txn.input}
      >
        {throughGateway ? maskLine(line) : `${maskLine(etcdctl('txn'))}\n${txnInput(txn)}`}
      </pre>
    </div>
  );
}
