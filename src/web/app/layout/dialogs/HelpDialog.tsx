/**
 * The help dialog: an introduction, the legend, keyboard shortcuts and a button to delete stored
 * data.
 */

import { useState, type JSX } from 'react';
import type { MemberView } from '#protocol/frame.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { CommandButton } from '#web/shared/commands/CommandButton.tsx';
import { commandLabel, COMMANDS, PAGE_COMMANDS } from '#web/shared/commands/page-commands.ts';
import { Dialog } from '#web/shared/components/Dialog.tsx';
import { LessonKeys } from '#web/features/course/LessonKeys.tsx';
import { Legend } from '#web/features/cluster/Legend.tsx';
import { DEFAULT_MEMBER_VIEW } from '#protocol/default-member-view.ts';
import { GlossaryList } from '#web/shared/glossary/GlossaryList.tsx';
import { useActions, useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { MemberSample } from '#web/features/cluster/drawing/MemberSample.tsx';

type SampleName = 'leader' | 'follower' | 'candidate' | 'frozen' | 'dead' | 'stale';

const SAMPLES: readonly (readonly [SampleName, MemberView])[] = [
  ['leader', { ...DEFAULT_MEMBER_VIEW, role: 'leader' }],
  ['follower', { ...DEFAULT_MEMBER_VIEW, timer: { startedAt: 0, firesAt: 100, ticks: 10 } }],
  [
    'candidate',
    {
      ...DEFAULT_MEMBER_VIEW,
      role: 'candidate',
      term: 3,
      votes: [
        { name: 'a', vote: 'granted' },
        { name: 'b', vote: 'refused' },
        { name: 'c', vote: 'pending' },
      ],
    },
  ],
  ['stale', { ...DEFAULT_MEMBER_VIEW, role: 'leader', leadsWithoutQuorum: true, term: 1 }],
  ['frozen', { ...DEFAULT_MEMBER_VIEW, life: 'frozen' }],
  ['dead', { ...DEFAULT_MEMBER_VIEW, life: 'dead' }],
];

function Samples(): JSX.Element {
  const messages = useMessages();
  return (
    <Row as="ul" gap={16} lineGap={6} align="stretch" wrap className="samples">
      {SAMPLES.map(([name, member]) => (
        <li key={name}>
          <svg width={76} height={94} viewBox="-38 -56 76 94" aria-hidden>
            <MemberSample member={member} radius={24} messages={messages} now={30} />
          </svg>
          {messages.legend[name]}
        </li>
      ))}
    </Row>
  );
}

function DeleteStored(): JSX.Element {
  const messages = useMessages();
  const { deleteStored } = useActions();
  const storage = useAppState((state) => state.frame?.run.storage);
  const [sure, setSure] = useState(false);
  return (
    <p className="delete-stored">
      <Button
        variant="danger"
        onClick={() => {
          if (sure) deleteStored();
          else setSure(true);
        }}
      >
        {sure ? messages.help.deleteConfirm : messages.help.deleteStored}
      </Button>
      <span className="quiet">
        {messages.help.deleteExplained} {storage !== undefined && messages.help.storage[storage]}
      </span>
    </p>
  );
}

export function HelpDialog(): JSX.Element {
  const messages = useMessages();
  return (
    <Dialog title={messages.help.title}>
      {messages.help.about.map((paragraph) => (
        <p key={paragraph}>{paragraph}</p>
      ))}
      <Row wrap>
        <CommandButton id="scenarios" variant="outline">
          {messages.controls.commands.scenarios}
        </CommandButton>
        <CommandButton id="defects" variant="outline">
          {messages.controls.commands.defects}
        </CommandButton>
        <CommandButton id="possible" variant="outline">
          {messages.controls.commands.possible}
        </CommandButton>
      </Row>
      <h3>{messages.help.legend}</h3>
      <Samples />
      <Legend />
      <h3>{messages.glossary.title}</h3>
      <GlossaryList />
      <h3>{messages.help.keysTitle}</h3>
      <dl className="key-list">
        {PAGE_COMMANDS.map((id) => {
          const { key } = COMMANDS[id];
          return key === undefined ? undefined : (
            <div key={id}>
              <dt>
                <kbd>{key}</kbd>
              </dt>
              <dd>{commandLabel(id, messages)}</dd>
            </div>
          );
        })}
      </dl>
      <LessonKeys />
      <p>
        <a
          className="help-notices"
          href="./third-party-notices.txt"
          target="_blank"
          rel="noreferrer"
        >
          {messages.help.notices}
        </a>
      </p>
      <DeleteStored />
    </Dialog>
  );
}
