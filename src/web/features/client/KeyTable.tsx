/** A table of each member's copy of the most recent keys, in which outdated values stand out. */

import { useEffect, type JSX } from 'react';
import { COPIED_KEYS_MAX, type KeyCopies, type KeyCopy } from '#protocol/data/key-copies.ts';
import { summarizeCluster } from '#i18n/cluster-summary.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import {
  useActions,
  useAppState,
  useMessages,
  useQueries,
} from '#web/shared/hooks/playground-context.ts';
import { isAuthEnabled } from '#web/store/run-as.ts';
import { isPutting } from '#web/store/requests/shown-requests.ts';
import { charactersOf } from '#base/text/shorten.ts';

/** A larger cluster scrolls anyway, so its columns keep their full width. */
const FITTED_MEMBERS_MAX = 5;
/** A longer value is cut off anyway, so it may get shorter still to make room. */
const SHORT_VALUE_MAX = 10;

const isOutdated = ({ type }: KeyCopy): boolean => type === 'stale' || type === 'missing';

/** Shortens a key to its end, because long keys usually share a prefix. */
const keyEnd = (key: string): string => {
  const characters = charactersOf(key);
  return characters.length > 10 ? `…${characters.slice(-9).join('')}` : key;
};

function Value({ text }: { readonly text: string }): JSX.Element {
  return (
    <code title={text} className={text.length > SHORT_VALUE_MAX ? 'key-value-long' : undefined}>
      <span>{text}</span>
    </code>
  );
}

interface CellProps {
  readonly copy: KeyCopy;
  readonly keyName: string;
  readonly member: KeyCopies['members'][number] | undefined;
}

/** A key that was shortened or escaped for display cannot be used in a request. */
const canRead = ({ copy, keyName, member }: CellProps): boolean =>
  isOutdated(copy) && member?.isDown === false && !/[…\\]/u.test(keyName);

function Cell(props: CellProps): JSX.Element {
  const { copy, keyName, member } = props;
  const { editRequest, setEndpoint, request } = useActions();
  const { copies, emptyValue } = useMessages().client;
  // Other copies are outdated only for a moment after each write.
  const isCutOff = useAppState(({ frame }) => {
    if (!isOutdated(copy) || frame === undefined || member === undefined) return false;
    const { cutOff, unlinked, frozen } = summarizeCluster(frame);
    return [...cutOff, ...unlinked, ...frozen].includes(member.name);
  });
  const outdated = isCutOff ? 'key-outdated key-left-behind' : 'key-outdated';
  const content =
    'value' in copy ? (
      <>
        {copy.value === '' ? emptyValue : <Value text={copy.value} />}
        {copy.type === 'stale' && <span> {copies.stale}</span>}
      </>
    ) : (
      copies[copy.type]
    );
  // Also fills in the form, which shows how to send such a read.
  const read = (name: string): void => {
    const input = { method: 'get', key: keyName, prefix: false, serializable: true } as const;
    editRequest(input);
    setEndpoint(name);
    request(input, name);
  };
  return (
    <td className={isOutdated(copy) ? outdated : 'value' in copy ? undefined : 'quiet'}>
      {member !== undefined && canRead(props) ? (
        <Button variant="plain" title={copies.read(member.name)} onClick={() => read(member.name)}>
          {content}
        </Button>
      ) : (
        <div>{content}</div>
      )}
    </td>
  );
}

/** Has the table sent with each frame while it is shown. */
function useKeyCopies(): KeyCopies | undefined {
  const { followKeys } = useQueries();
  const member = useAppState(({ endpoint }) => endpoint);
  const key = useAppState(({ requestDraft }) => requestDraft.key);
  // Engine failures are reported by their own banner.
  useEffect(
    () => void followKeys({ member, key }).catch(() => undefined),
    [followKeys, member, key],
  );
  useEffect(() => () => void followKeys(undefined).catch(() => undefined), [followKeys]);
  return useAppState(({ stored }) => stored.table);
}

export function KeyTable(): JSX.Element | undefined {
  const { client, stage } = useMessages();
  const { showData } = useActions();
  const table = useKeyCopies();
  const hasData = useAppState(({ frame }) => frame?.members.some(({ revision }) => revision > 1));
  const hasAuth = useAppState(isAuthEnabled);
  const removed = useAppState(({ frame }) => frame?.membership?.removed);
  const hasPendingPut = useAppState(isPutting);
  // A put to a leader in the minority would not commit, so no copy would become stale.
  const canLeaveBehind = useAppState(({ frame }) => {
    if (frame?.headline.type !== 'leader' || frame.partition.length < 2) return false;
    const { cutOff } = summarizeCluster(frame);
    return cutOff.length > 0 && !cutOff.includes(frame.headline.leader);
  });
  const isLoading = useAppState(
    ({ frame }) => frame?.members.some(({ isStarting }) => isStarting === true) ?? true,
  );
  if (table === undefined && hasData === true) return undefined;
  const { members = [], rows = [] } = table ?? {};
  if (rows.length === 0) {
    if (isLoading) return <p className="key-table quiet">{client.copies.loading}</p>;
    const isAllDown = members.length > 0 && members.every(({ isDown }) => isDown);
    return (
      <p className="key-table quiet">
        {client.copies[isAllDown ? 'allDown' : hasPendingPut ? 'pending' : 'empty']}
      </p>
    );
  }
  const hasOutdated = rows.some(({ copies }) => copies.some(isOutdated));
  const hasReadable = rows.some(({ key, copies }) =>
    copies.some((copy, at) => canRead({ copy, keyName: key, member: members[at] })),
  );
  const caption = canLeaveBehind ? 'putHint' : 'caption';
  return (
    <div className="key-table">
      <div className="key-table-scroll" role="group" aria-label={client.copies.title} tabIndex={0}>
        <table
          aria-label={client.copies.title}
          className={members.length <= FITTED_MEMBERS_MAX ? 'key-table-fitted' : undefined}
          data-members={members.length}
        >
          <thead>
            <tr>
              <th scope="col">{client.key}</th>
              {members.map(({ name, isDown }) => (
                <th key={name} scope="col">
                  {name}
                  {isDown && (
                    <span className="client-warning">
                      {' '}
                      {removed?.includes(name) ? stage.removed : client.copies.down}
                    </span>
                  )}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ key, copies }, row) => (
              <tr key={row}>
                <th scope="row" title={key}>
                  <code>{keyEnd(key)}</code>
                </th>
                {copies.map((copy, column) => (
                  <Cell key={column} copy={copy} keyName={key} member={members[column]} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Row align="baseline" className="client-item">
        <p className="quiet">
          {client.copies[hasReadable ? 'readHint' : hasOutdated ? 'legend' : caption]}
        </p>
        {rows.length === COPIED_KEYS_MAX && (
          <Button variant="link" size="inline" onClick={() => showData('keys')}>
            {client.copies.more}
          </Button>
        )}
      </Row>
      {hasAuth && <p className="quiet">{client.copies.unchecked}</p>}
    </div>
  );
}
