/** Manages users, roles and permissions, and toggles authentication. */

import { useState, type Dispatch, type JSX, type SetStateAction, type SubmitEvent } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { isPrefix, shellWord } from '#protocol/data/byte-text.ts';
import type { AuthQueryResult, AuthQuery, KeyRange, RoleView } from '#protocol/data/data.ts';
import { isOpenEnd } from '#protocol/data/key-range.ts';
import { decodeLossless, encodeLossless } from '#base/bytes.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { MemberSelect } from '#web/features/data/parts/MemberSelect.tsx';
import { formatKeyRange } from '#web/features/data/parts/format-key-range.ts';
import { Pager, useCursors } from '#web/features/data/parts/Pager.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { CheckField, ChoiceField, TextField } from '#web/shared/components/TextField.tsx';
import {
  useData,
  useDataMember,
  useFlags,
  useIsRealCluster,
  useViewCommands,
} from '#web/features/data/parts/use-data.ts';
import { statusOf } from '#web/store/data-state.ts';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { ReadError } from '#web/features/data/parts/ReadError.tsx';

const word = (text: string): string => shellWord(encodeLossless(text));
/** Quotes positional arguments, with `--` before them if one would be read as a flag. */
const operands = (...texts: readonly string[]): readonly string[] => [
  ...(texts.some((text) => text.startsWith('-')) ? ['--'] : []),
  ...texts.map(word),
];

/** etcdctl splits `name:password` at the first colon. */
const newUserWords = (name: string, password: string): readonly string[] =>
  name.includes(':')
    ? [`--new-user-password=${word(password)}`, ...operands(name)]
    : operands(`${name}:${password}`);

/** Returns the flags and arguments that name a role's permission for a range. */
function permissionWords(role: string, { key, rangeEnd }: KeyRange): readonly string[] {
  // etcdctl sends an empty key as a zero byte.
  const start = decodeLossless(key).replace(/^\0$/, '');
  if (rangeEnd.length === 0) return operands(role, start);
  if (isOpenEnd(rangeEnd)) return ['--from-key=true', ...operands(role, start)];
  if (start !== '' && isPrefix(key, rangeEnd)) return ['--prefix=true', ...operands(role, start)];
  return operands(role, start, decodeLossless(rangeEnd));
}

function useAuthLines(): { readonly run: (...words: readonly string[]) => number } {
  const { etcdctl, run } = useViewCommands('users');
  return {
    run: (...words) => run(etcdctl(...words)),
  };
}

interface GrantProps {
  readonly text: string;
  /** The accessible name of the button that revokes it. */
  readonly label: string;
  /** The etcdctl command that revokes it. */
  readonly words: readonly string[];
}

/** A user's role or a role's permission. */
function Grant({ text, label, words }: GrantProps): JSX.Element {
  const { users } = useMessages(englishData);
  const { writes } = useFlags();
  const { run } = useAuthLines();
  return (
    <li>
      <span>{text}</span>{' '}
      {writes && (
        <Button variant="link" size="inline" aria-label={label} onClick={() => void run(...words)}>
          {users.revoke}
        </Button>
      )}
    </li>
  );
}

function Role({ role }: { readonly role: RoleView }): JSX.Element {
  const messages = useMessages(englishData);
  const { writes } = useFlags();
  const { run } = useAuthLines();
  const [key, setKey] = useState('');
  const [kind, setKind] = useState<'read' | 'write' | 'readwrite'>('readwrite');
  const [prefix, setPrefix] = useState(true);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(
      'role',
      'grant-permission',
      ...(prefix ? ['--prefix=true'] : []),
      ...operands(role.name, kind, key),
    );
  };
  return (
    <Card as="li" padding="compact" gap={6} className="member-row" aria-label={role.name}>
      <Row lineGap={4} wrap className="watcher-head">
        <strong>{role.name}</strong>
        {writes && (
          <Button
            variant="link"
            aria-label={messages.users.removeRole(role.name)}
            onClick={() => {
              run('role', 'delete', ...operands(role.name));
            }}
          >
            {messages.keys.remove}
          </Button>
        )}
      </Row>
      {/* etcd ignores the permissions that are granted to this role. */}
      {role.name === 'root' ? (
        <p className="quiet">{messages.users.mayEverything}</p>
      ) : (
        role.permissions.length === 0 && <p className="quiet">{messages.users.mayNothing}</p>
      )}
      {role.permissions.length > 0 && (
        <Stack as="ul" className="changes">
          {role.permissions.map((permission, i) => {
            const range = formatKeyRange(permission.key, permission.rangeEnd, messages);
            return (
              <Grant
                key={i}
                text={messages.users.may(messages.users.kinds[permission.kind], range)}
                label={messages.users.revokePermission(range, role.name)}
                words={['role', 'revoke-permission', ...permissionWords(role.name, permission)]}
              />
            );
          })}
        </Stack>
      )}
      {writes && (
        <Row
          wrap
          as="form"
          align="end"
          className="fields"
          onSubmit={submit}
          aria-label={`${messages.users.grant} ${role.name}`}
        >
          <ChoiceField
            label={messages.users.kind}
            value={kind}
            choices={(['read', 'write', 'readwrite'] as const).map(
              (each) => [each, messages.users.kinds[each]] as const,
            )}
            onChange={setKind}
            small
          />
          <TextField label={messages.users.key} value={key} onChange={setKey} required />
          <CheckField label={messages.users.prefix} checked={prefix} onChange={setPrefix} />
          <Button type="submit">{messages.users.grant}</Button>
        </Row>
      )}
    </Card>
  );
}

const NOTHING_TYPED = { name: '', password: '', role: '' };
type Typed = typeof NOTHING_TYPED;

interface UsersProps {
  readonly auth: AuthQueryResult;
  /** The forms' text, which outlives a reload of the users. */
  readonly typed: Typed;
  readonly setTyped: Dispatch<SetStateAction<Typed>>;
}

function Users({ auth, typed, setTyped }: UsersProps): JSX.Element {
  const messages = useMessages(englishData);
  const { writes } = useFlags();
  const { run } = useAuthLines();
  const { name, password, role } = typed;
  const setField = (field: keyof Typed) => (text: string) => setTyped({ ...typed, [field]: text });
  const { onRunSuccess } = useActions();
  const clearAfter = (id: number, ...fields: readonly (keyof Typed)[]): void => {
    // The user may have typed something else by then.
    const clear = (): void => {
      for (const field of fields)
        setTyped((now) => (now[field] === typed[field] ? { ...now, [field]: '' } : now));
    };
    onRunSuccess(id, clear);
  };
  return (
    <>
      <h3>{messages.users.users}</h3>
      {auth.users.length === 0 && <p className="empty">{messages.users.noUsers}</p>}
      <Stack as="ul" aria-label={messages.users.users}>
        {auth.users.map((user) => (
          <Card
            key={user.name}
            as="li"
            padding="compact"
            gap={6}
            className="member-row"
            aria-label={user.name}
          >
            <Row lineGap={4} wrap className="watcher-head">
              <strong>{user.name}</strong>{' '}
              {user.roles.length === 0 && <span className="quiet">{messages.users.noRole}</span>}
              {writes && (
                <Button
                  variant="link"
                  aria-label={messages.users.removeUser(user.name)}
                  onClick={() => {
                    run('user', 'delete', ...operands(user.name));
                  }}
                >
                  {messages.keys.remove}
                </Button>
              )}
            </Row>
            {user.roles.length > 0 && (
              <Stack as="ul" className="changes">
                {user.roles.map((each) => (
                  <Grant
                    key={each}
                    text={messages.users.hasRole(each)}
                    label={messages.users.revokeRole(each, user.name)}
                    words={['user', 'revoke-role', ...operands(user.name, each)]}
                  />
                ))}
              </Stack>
            )}
            {writes && (
              <Row gap={6} wrap role="group" aria-label={`${messages.users.giveRole} ${user.name}`}>
                {auth.roles
                  .map((each) => each.name)
                  .concat(
                    user.name === 'root' && !auth.roles.some((each) => each.name === 'root')
                      ? ['root']
                      : [],
                  )
                  .filter((each) => !user.roles.includes(each))
                  .map((each) => (
                    <Button
                      key={each}
                      onClick={() => {
                        run('user', 'grant-role', ...operands(user.name, each));
                      }}
                    >
                      + {each}
                    </Button>
                  ))}
              </Row>
            )}
          </Card>
        ))}
      </Stack>
      {writes && (
        <Row
          wrap
          as="form"
          align="end"
          className="fields"
          aria-label={messages.users.addUser}
          onSubmit={(event) => {
            event.preventDefault();
            clearAfter(run('user', 'add', ...newUserWords(name, password)), 'name', 'password');
          }}
        >
          <TextField
            label={messages.users.name}
            value={name}
            onChange={setField('name')}
            required
          />
          <TextField
            label={messages.users.password}
            value={password}
            onChange={setField('password')}
            required
          />
          <Button type="submit">{messages.users.addUser}</Button>
        </Row>
      )}
      <h3>{messages.users.roles}</h3>
      {auth.roles.length === 0 && <p className="empty">{messages.users.noRoles}</p>}
      <Stack as="ul" aria-label={messages.users.roles}>
        {auth.roles.map((each) => (
          <Role key={each.name} role={each} />
        ))}
      </Stack>
      {writes && (
        <Row
          wrap
          as="form"
          align="end"
          className="fields"
          aria-label={messages.users.addRole}
          onSubmit={(event) => {
            event.preventDefault();
            clearAfter(run('role', 'add', ...operands(role)), 'role');
          }}
        >
          <TextField
            label={messages.users.role}
            value={role}
            onChange={setField('role')}
            required
          />
          <Button type="submit">{messages.users.addRole}</Button>
        </Row>
      )}
    </>
  );
}

/**
 * Returns the auth query. It runs automatically with access to internals, where it is free.
 * Otherwise it runs on request and after each command that may have changed something.
 */
function useQuery(): {
  readonly query: AuthQuery | undefined;
  readonly again: (() => void) | undefined;
} {
  const { internals } = useFlags();
  const member = useDataMember()?.name;
  const [times, setTimes] = useState(0);
  const done = useAppState(
    ({ data }) =>
      data.runs.filter((run) => run.view === 'users' && ['ok', 'unknown'].includes(statusOf(run)))
        .length,
  );
  if (internals)
    return { query: member === undefined ? undefined : { type: 'auth', member }, again: undefined };
  return {
    query:
      member === undefined || times === 0
        ? undefined
        : { type: 'auth', member, asked: times + done },
    again: () => setTimes(times + 1),
  };
}

export function UsersView(): JSX.Element {
  const messages = useMessages(englishData);
  const { writes } = useFlags();
  const isReal = useIsRealCluster();
  const query = useQuery();
  const [typed, setTyped] = useState(NOTHING_TYPED);
  const { run } = useAuthLines();
  const { last } = useViewCommands('users');
  const cursors = useCursors<number>();
  const auth = useData(query.query && { ...query.query, offset: cursors.current ?? 0 }, 'time');
  const isLoaded = auth !== undefined && auth.error === undefined;
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.users.explained}</p>
      <Row wrap align="end" className="fields">
        <MemberSelect />
      </Row>
      {query.again !== undefined && (
        <Card padding="compact" tone="muted" gap={6} className="data-note">
          <p>{messages.users.logged}</p>
          <Button onClick={query.again}>
            {auth === undefined ? messages.users.askNow : messages.users.askAgain}
          </Button>
        </Card>
      )}
      {auth?.error !== undefined && <ReadError error={auth.error} />}
      {isLoaded && (
        <Card padding="compact" tone="muted">
          <Row lineGap={4} wrap className="watcher-head">
            <strong role="status">{auth.enabled ? messages.users.on : messages.users.off}</strong>
            {writes && (
              <Button
                onClick={() => {
                  run('auth', auth.enabled ? 'disable' : 'enable');
                }}
              >
                {auth.enabled ? messages.users.disable : messages.users.enable}
              </Button>
            )}
          </Row>
        </Card>
      )}
      {(isLoaded || isReal) && <RunLine run={last} />}
      {isLoaded && (
        <>
          <Pager cursors={cursors} next={auth.next} />
          <Users auth={auth} typed={typed} setTyped={setTyped} />
        </>
      )}
    </div>
  );
}
