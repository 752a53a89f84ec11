/** Context menus for links, in-flight messages and clients. */

import type { Frame, MessageView } from '#protocol/frame.ts';
import { linkLine } from '#web/store/command-lines.ts';
import type { LocaleMessages } from '#i18n/en/page.ts';
import { clientName } from '#web/shared/text/client-name.ts';
import {
  commandMenuItem,
  millis,
  submenuItem,
  shellMenuItem,
  whyMenuItem,
  type LineEntry,
  type MenuEntry,
  type MenuGroups,
} from '#web/shared/menu/menu-entry.ts';

export function linkGroups(from: string, to: string, messages: LocaleMessages): MenuGroups {
  const { entries } = messages.controls;
  const [a, b] = [clientName(from, messages), clientName(to, messages)];
  return [
    [
      shellMenuItem('cut', entries.cutBoth, linkLine(from, to, 'both', '--cut')),
      shellMenuItem('cut-there', entries.cutOne(a, b), linkLine(from, to, 'one', '--cut')),
      shellMenuItem('cut-back', entries.cutOne(b, a), linkLine(to, from, 'one', '--cut')),
      shellMenuItem('join', entries.joinBoth, linkLine(from, to, 'both', '--cut=false')),
    ],
    [
      ...[50_000, 300_000].map((micros) =>
        shellMenuItem(
          `latency-${micros}`,
          entries.latency(micros),
          linkLine(from, to, 'both', `--latency ${millis(micros)}`),
        ),
      ),
      ...[10, 50, 0].map((percent) =>
        shellMenuItem(
          `loss-${percent}`,
          entries.loss(percent),
          linkLine(from, to, 'both', `--loss ${percent}%`),
        ),
      ),
      shellMenuItem(
        'duplicate',
        entries.duplicate(10),
        linkLine(from, to, 'both', '--duplicate 10%'),
      ),
      shellMenuItem('bandwidth', entries.bandwidth, linkLine(from, to, 'both', '--bandwidth 10KB')),
      shellMenuItem('reorder', entries.reorder(10), linkLine(from, to, 'both', '--reorder 10%')),
    ],
    [whyMenuItem({ type: 'link', from, to }, messages)],
  ];
}

/** Client traffic. Faults can only be injected into peer messages. */
const CLIENT_KINDS: ReadonlySet<MessageView['kind']> = new Set(['call', 'reply', 'watch-event']);

/** Returns the faults that can be injected into an in-flight message. */
export function messageFaults(
  { id, kind, lost }: MessageView,
  messages: LocaleMessages,
): readonly LineEntry[] {
  if (CLIENT_KINDS.has(kind) || lost !== undefined) return [];
  const { entries } = messages.controls;
  const line = (action: string): string => `play message ${id} --${action}`;
  return [
    shellMenuItem('drop', entries.drop, line('drop')),
    shellMenuItem('deliver', entries.deliver, line('deliver')),
    shellMenuItem('double', entries.double, line('duplicate')),
    shellMenuItem('delay-50', entries.delay(50_000), line('delay 50ms')),
    shellMenuItem('delay-500', entries.delay(500_000), line('delay 500ms')),
  ];
}

export function messageGroups(message: MessageView, messages: LocaleMessages): MenuGroups {
  return [
    messageFaults(message, messages),
    [
      whyMenuItem({ type: 'message', id: message.id }, messages),
      submenuItem(
        'link',
        messages.controls.menuOf.link(
          clientName(message.from, messages),
          clientName(message.to, messages),
        ),
        {
          type: 'link',
          from: message.from,
          to: message.to,
        },
      ),
    ],
  ].filter((group) => group.length > 0);
}

export function clientGroups(name: string, frame: Frame, messages: LocaleMessages): MenuGroups {
  const { entries } = messages.controls;
  const client = frame.clients.find((each) => each.name === name);
  const process: readonly MenuEntry[] =
    client === undefined
      ? []
      : [
          client.frozen
            ? shellMenuItem('thaw', entries.thaw, `play thaw ${name}`)
            : shellMenuItem('freeze', entries.freeze, `play freeze ${name}`),
          shellMenuItem('kill', entries.kill, `play kill ${name}`),
        ];
  const links =
    client === undefined
      ? []
      : frame.members.map((member) =>
          submenuItem(member.name, entries.linkTo(member.name), {
            type: 'link',
            from: name,
            to: member.name,
          }),
        );
  return [
    process,
    links,
    [commandMenuItem('request', messages), whyMenuItem({ type: 'client', name }, messages)],
  ].filter((group) => group.length > 0);
}
