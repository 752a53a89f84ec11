/** The load generator's settings form, with a preview of the resulting command. */

import type { JSX, SubmitEvent } from 'react';
import { quoteWord } from '#base/text/shell-quote.ts';
import { englishData } from '#i18n/en/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { ChoiceField, TextField } from '#web/shared/components/TextField.tsx';
import { useAppState, useMessages } from '#web/shared/hooks/playground-context.ts';
import { loginOf } from '#web/store/run-as.ts';
import { ShortCommand } from '#web/features/data/parts/ShortCommand.tsx';

const ALL_MEMBERS = 'all';

/** Raw field values, as typed. */
export interface LoadFormValues {
  readonly clients: string;
  readonly rate: string;
  readonly mix: string;
  readonly keys: string;
  readonly size: string;
  readonly through: string;
}

export const LOAD_PRESETS: Readonly<Record<'gentle' | 'mixed' | 'heavy', LoadFormValues>> = {
  gentle: {
    clients: '2',
    rate: '10',
    mix: 'put:50,get:50',
    keys: '20',
    size: '16',
    through: ALL_MEMBERS,
  },
  mixed: {
    clients: '4',
    rate: '100',
    mix: 'put:40,get:40,txn:10,list:5,del:5',
    keys: '100',
    size: '64',
    through: ALL_MEMBERS,
  },
  heavy: {
    clients: '16',
    rate: '1000',
    mix: 'put',
    keys: '1000',
    size: '128',
    through: ALL_MEMBERS,
  },
};

/** Returns the command that starts the load. */
export const loadLine = (
  { clients, rate, mix, keys, size, through }: LoadFormValues,
  login: string,
): string =>
  `play traffic start --clients ${clients} --rate ${rate} --mix ${mix} --keys ${keys} --size ${size}${through === ALL_MEMBERS ? '' : ` --through ${through}`}${login === '' ? '' : ` --user ${quoteWord(login)}`}`;

interface LoadFormProps {
  readonly settings: LoadFormValues;
  readonly onChange: (changed: Partial<LoadFormValues>) => void;
  readonly onSubmit: (event: SubmitEvent) => void;
}

/** The form has the ID `load-form` because its submit button is outside it. */
export function LoadForm({ settings, onChange, onSubmit }: LoadFormProps): JSX.Element {
  const messages = useMessages(englishData);
  const login = useAppState(loginOf);
  const members = useAppState((state) => state.frame?.members) ?? [];
  return (
    <Card
      as="form"
      padding="compact"
      gap={8}
      id="load-form"
      onSubmit={onSubmit}
      aria-label={messages.views.load}
    >
      <Row
        gap={6}
        wrap

        role="group"
        aria-label={messages.load.preset}
      >
        {(['gentle', 'mixed', 'heavy'] as const).map((preset) => (
          <Button
            key={preset}
            onClick={() => {
              onChange(LOAD_PRESETS[preset]);
            }}
          >
            {messages.load.presets[preset]}
          </Button>
        ))}
      </Row>
      <Row wrap align="end" className="fields">
        <TextField
          label={messages.load.clients}
          value={settings.clients}
          onChange={(clients) => {
            onChange({ clients });
          }}
          numeric
          required
          small
        />
        <TextField
          label={messages.load.rate}
          value={settings.rate}
          onChange={(rate) => {
            onChange({ rate });
          }}
          numeric
          required
          small
        />
        <TextField
          label={messages.load.keys}
          value={settings.keys}
          onChange={(keys) => {
            onChange({ keys });
          }}
          numeric
          required
          small
        />
        <TextField
          label={messages.load.size}
          value={settings.size}
          onChange={(size) => {
            onChange({ size });
          }}
          numeric
          required
          small
        />
        <ChoiceField
          label={messages.load.through}
          value={settings.through}
          choices={[
            [ALL_MEMBERS, messages.load.everybody] as const,
            ...members.map(({ name }) => [name, name] as const),
          ]}
          onChange={(through) => {
            onChange({ through });
          }}
        />
        <TextField
          label={messages.load.mix}
          value={settings.mix}
          onChange={(mix) => {
            onChange({ mix });
          }}
          required
        />
      </Row>
      <ShortCommand className="line-preview" line={loadLine(settings, login)} />
    </Card>
  );
}
