/**
 * A form that adds a member to be started elsewhere, with a name and peer URL that the user
 * chooses.
 */

import { useState, type JSX, type SubmitEvent } from 'react';
import { utf8 } from '#base/bytes.ts';
import { majorityOf } from '#base/majority.ts';
import { englishData } from '#i18n/en/data.ts';
import { shellWord } from '#protocol/data/byte-text.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { TextField } from '#web/shared/components/TextField.tsx';
import { useViewCommands } from '#web/features/data/parts/use-data.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const isVoter = ({ submitter }: globalThis.SubmitEvent): boolean =>
  submitter instanceof HTMLButtonElement && submitter.value === 'voter';

export function AddMember({ voters }: { readonly voters: number }): JSX.Element {
  const { members: messages } = useMessages(englishData);
  const { etcdctl, run } = useViewCommands('members');
  const [name, setName] = useState('');
  const [url, setUrl] = useState('http://');
  const line = (...flags: readonly string[]): string =>
    etcdctl(
      'member',
      'add',
      shellWord(utf8(name)),
      ...flags,
      `--peer-urls=${shellWord(utf8(url))}`,
    );
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(line(...(isVoter(event.nativeEvent) ? [] : ['--learner'])));
  };
  return (
    <Card
      as="form"
      padding="compact"
      gap={6}
      className="wizard"
      onSubmit={submit}
      aria-label={messages.steps}
    >
      <Row wrap align="end" className="fields">
        <TextField label={messages.newName} value={name} onChange={setName} required />
        <TextField label={messages.newPeer} value={url} onChange={setUrl} required />
      </Row>
      <p className="quiet">{messages.addExplained}</p>
      <Button type="submit" variant="primary" value="learner">
        {messages.asLearner}
      </Button>
      <p className="quiet">{messages.addVoterExplained(majorityOf(voters + 1))}</p>
      <Button type="submit" value="voter">
        {messages.asVoter}
      </Button>
    </Card>
  );
}
