/** Shows the v2 key tree, if the cluster has the v2 API enabled. */

import { useState, type JSX, type SubmitEvent } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { shellWord } from '#protocol/data/byte-text.ts';
import { utf8 } from '#base/bytes.ts';
import { encodeUriBytes } from '#base/text/byte-escapes.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { MemberSelect } from '#web/features/data/parts/MemberSelect.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { TextField } from '#web/shared/components/TextField.tsx';
import {
  useData,
  useDataMember,
  useViewCommands,
  useFlags,
} from '#web/features/data/parts/use-data.ts';
import { ShortCommand } from '#web/features/data/parts/ShortCommand.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { ReadError } from '#web/features/data/parts/ReadError.tsx';

const word = (text: string): string => shellWord(utf8(text));
const INDENT_PX = 16;

export function V2View(): JSX.Element {
  const messages = useMessages(englishData);
  const member = useDataMember();
  const { login, run, last } = useViewCommands('v2');
  const [path, setPath] = useState('/message');
  const [value, setValue] = useState('hello');
  const { faults } = useFlags();
  const answer = useData(
    member === undefined ? undefined : { type: 'v2', member: member.name },
    'time',
  );
  const url = (member?.clientUrl ?? '').replace(/\/$/, '');
  const at = (key: string): string =>
    word(
      `${url}/v2/keys${key.startsWith('/') ? '' : '/'}${key.split('/').map(encodeUriBytes).join('/')}`,
    );
  const curl = login === '' ? 'curl' : `curl -u ${word(login)}`;
  const line = `${curl} ${at(path)} -XPUT --data-urlencode ${word(`value=${value}`)}`;
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(line);
  };
  if (answer !== undefined && answer.error === undefined && !answer.enabled) {
    return (
      <div className="data-view scroll">
        <p className="quiet">{messages.v2.explained}</p>
        <p className="empty">{messages.v2.off}</p>
        {faults && (
          <div>
            <Button
              variant="primary"
              title="play new --nodes 3 --enable-v2"
              onClick={() => {
                run('play new --nodes 3 --enable-v2');
              }}
            >
              {messages.v2.newRun}
            </Button>
          </div>
        )}
      </div>
    );
  }
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.v2.explained}</p>
      <Card as="form" padding="compact" gap={8} onSubmit={submit} aria-label={messages.v2.put}>
        <Row wrap align="end" className="fields">
          <MemberSelect />
          <TextField label={messages.v2.key} value={path} onChange={setPath} required />
          <TextField label={messages.v2.value} value={value} onChange={setValue} />
          <Button type="submit" variant="primary">
            {messages.v2.put}
          </Button>
        </Row>
        <ShortCommand className="line-preview" line={line} />
      </Card>
      {answer?.error !== undefined && <ReadError error={answer.error} />}
      {answer !== undefined && answer.error === undefined && (
        <>
          <p className="quiet" role="status">
            {messages.v2.index(answer.index)}
          </p>
          {answer.nodes.length === 0 && <p className="empty">{messages.v2.none}</p>}
          {answer.more && <p className="quiet">{messages.v2.truncated(answer.nodes.length)}</p>}
          <Stack as="ul" aria-label={messages.views.v2}>
            {answer.nodes.map((node) => (
              <Row
                key={node.key}
                as="li"
                align="baseline"
                className="v2-row"
                style={{ paddingInlineStart: (node.key.split('/').length - 2) * INDENT_PX }}
              >
                <strong className="mono">
                  {node.key.slice(node.key.lastIndexOf('/') + 1)}
                  {node.dir && '/'}
                </strong>
                <span className="mono key-value">{node.value}</span>
                {node.ttl > 0 && <span className="badge">{messages.v2.ttl(node.ttl)}</span>}
                <span className="quiet mono">{node.modifiedIndex}</span>
                <Button
                  variant="link"
                  aria-label={messages.v2.removeLabel(node.key)}
                  onClick={() => {
                    run(
                      `${curl} -XDELETE ${word(`${url}/v2/keys${node.key.split('/').map(encodeUriBytes).join('/')}${node.dir ? '?recursive=true' : ''}`)}`,
                    );
                  }}
                >
                  {messages.v2.remove}
                </Button>
              </Row>
            ))}
          </Stack>
        </>
      )}
      <RunLine run={last} />
    </div>
  );
}
