/** A table version of the cluster view, with the same actions. */

import type { JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import type { MenuTarget } from '#web/store/state.ts';
import { formatTime } from '#i18n/measure.ts';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import {
  useActions,
  useAppState,
  useLayout,
  useMessages,
} from '#web/shared/hooks/playground-context.ts';
import { boxInWindow } from '#web/shared/hooks/pointer-position.ts';
import { clientName } from '#web/shared/text/client-name.ts';
import { memberStatus } from '#i18n/member-status.ts';
import { placeholderName } from '#web/features/cluster/drawing/member-label.ts';
import { withUnstarted } from '#web/features/cluster/drawing/membership.ts';
import { tableFaults } from '#web/features/cluster/table-faults.ts';
import { NonBreakingNames } from '#web/shared/components/NonBreakingNames.tsx';
import { TableHead } from '#web/shared/components/TableHead.tsx';

/** Maximum number of messages listed. */
const MESSAGES_MAX = 40;

function ActionsOf({
  target,
  name,
}: {
  readonly target: MenuTarget;
  readonly name: string;
}): JSX.Element {
  const messages = useMessages();
  const { openMenu } = useActions();
  return (
    <Button
      variant="link"
      aria-haspopup="menu"
      aria-label={messages.controls.table.actionsOf(name)}
      onClick={(event) => {
        const box = boxInWindow(event.currentTarget);
        openMenu(target, box.left, box.bottom);
      }}
    >
      {messages.controls.actions}…
    </Button>
  );
}

function Members(): JSX.Element {
  const messages = useMessages();
  const { table } = messages.controls;
  const frame = useAppState((state) => state.frame);
  return (
    <table className="table">
      <caption>{table.members}</caption>
      <TableHead
        columns={[
          table.member,
          table.state,
          table.term,
          table.commit,
          table.faults,
          messages.controls.actions,
        ]}
      />
      <tbody>
        {frame &&
          withUnstarted(frame).map((member) => (
            <tr key={member.name}>
              <th scope="row">
                <NonBreakingNames text={placeholderName(member, frame, messages) ?? member.name} />
              </th>
              <td>
                <NonBreakingNames text={memberStatus(member, messages)} />
              </td>
              <td className="mono">{member.term}</td>
              <td className="mono">{member.commit}</td>
              <td>
                <NonBreakingNames text={tableFaults(member, frame, messages)} />
              </td>
              <td>
                {frame.members.includes(member) ? (
                  <ActionsOf target={{ type: 'member', name: member.name }} name={member.name} />
                ) : (
                  // A member without a process has no menu.
                  <CommandButton id="members" variant="link">
                    {table.members}…
                  </CommandButton>
                )}
              </td>
            </tr>
          ))}
      </tbody>
    </table>
  );
}

function Links(): JSX.Element {
  const messages = useMessages();
  const { table } = messages.controls;
  const links = useAppState((state) => state.frame?.links) ?? [];
  const partition = useAppState((state) => state.frame?.partition) ?? [];
  return (
    <>
      {partition.length > 1 && (
        <p>
          <NonBreakingNames
            text={`${messages.stage.cut}: ${partition.map((side) => messages.names(side)).join(' | ')}`}
          />
        </p>
      )}
      {links.length === 0 ? (
        partition.length < 2 && <p className="quiet">{table.noLinks}</p>
      ) : (
        <table className="table">
          <caption>{table.links}</caption>
          <TableHead columns={[table.from, table.to, table.setting, messages.controls.actions]} />
          <tbody>
            {links.map(({ from, to, cut, note }) => (
              <tr key={`${from}>${to}`}>
                <th scope="row">
                  <NonBreakingNames text={clientName(from, messages)} />
                </th>
                <td>
                  <NonBreakingNames text={clientName(to, messages)} />
                </td>
                <td>
                  {messages.clauses([...(cut ? [table.cut] : []), ...(note === '' ? [] : [note])])}
                </td>
                <td>
                  <ActionsOf target={{ type: 'link', from, to }} name={`${from} – ${to}`} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}

function Messages(): JSX.Element {
  const messages = useMessages();
  const { table } = messages.controls;
  const inFlight = useAppState((state) => state.frame?.messages) ?? [];
  if (inFlight.length === 0) return <p className="quiet">{table.noMessages}</p>;
  return (
    <>
      <table className="table">
        <caption>{table.messages}</caption>
        <TableHead
          columns={[table.kind, table.from, table.to, table.arrives, messages.controls.actions]}
        />
        <tbody>
          {inFlight.slice(0, MESSAGES_MAX).map(({ id, kind, from, to, arrivesAt, lost }) => (
            <tr key={`${id}${lost === undefined ? '' : '-lost'}`}>
              <th scope="row">{messages.kinds[kind]}</th>
              <td>
                <NonBreakingNames text={clientName(from, messages)} />
              </td>
              <td>
                <NonBreakingNames text={clientName(to, messages)} />
              </td>
              <td className="mono">
                {lost === undefined ? `${formatTime(arrivesAt)} s` : messages.legend.lost}
              </td>
              <td>
                <ActionsOf
                  target={{ type: 'message', id }}
                  name={messages.stage.message(messages.kinds[kind], from, to)}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {inFlight.length > MESSAGES_MAX && (
        <p className="quiet">{table.more(inFlight.length - MESSAGES_MAX)}</p>
      )}
    </>
  );
}

export function RingTable(): JSX.Element {
  const { hasAudience } = useLayout();
  const messages = useMessages();
  return (
    <div
      className="ring-table scroll"
      role="region"
      tabIndex={0}
      aria-label={messages.controls.table.title}
    >
      <Members />
      <Links />
      <Messages />
      {/* Presentation mode has no view switch. */}
      {hasAudience && (
        <CommandButton id="table" variant="outline" className="ring-table-close">
          {messages.controls.table.close}
        </CommandButton>
      )}
    </div>
  );
}
