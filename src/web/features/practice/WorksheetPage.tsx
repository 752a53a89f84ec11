/** A worksheet and its settings, at `?page=course/worksheet`. Its name may follow after a slash. */

import { useState, type JSX } from 'react';
import { englishPractice } from '#i18n/en/practice.ts';
import {
  linkTo,
  parseSeed,
  parseSheetName,
  randomSeed,
  SHEET_COUNTS,
  SHEET_LEVELS,
  SHEET_TOPICS,
  sheetName,
  sheetProblems,
  sheetRoute,
  type SheetId,
} from '#web/features/practice/addresses.ts';
import { Generated } from '#web/features/practice/Generated.tsx';
import { useSeededAddress } from '#web/features/practice/use-seeded-address.ts';
import { Worksheet } from '#web/features/practice/Worksheet.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { CopyButton } from '#web/shared/components/CopyButton.tsx';
import { Row, Stack } from '#web/shared/components/Flex.tsx';
import { PageHeading } from '#web/shared/components/PageHeading.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { TextField } from '#web/shared/components/TextField.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import '#web/features/practice/practice.css';
import '#web/features/practice/worksheet.css';

function Settings({ id }: { readonly id: SheetId }): JSX.Element {
  const { worksheet, topics, levels, ...words } = useMessages(englishPractice);
  const { replaceRoute } = useActions();
  const [badSeed, setBadSeed] = useState<string>();
  const topicNames = { ...topics, all: topics.mixed, mixed: worksheet.firstTopics };
  const change = (part: Partial<SheetId>): void => {
    setBadSeed(undefined);
    replaceRoute(sheetRoute({ ...id, ...part }));
  };
  return (
    <Row wrap align="end" className="worksheet-settings" data-keeps-focus>
      <label className="field">
        <span>{words.topic}</span>
        <Select
          value={id.topic}
          options={SHEET_TOPICS.map((each) => [each, topicNames[each]])}
          onChange={(topic) => change({ topic })}
        />
      </label>
      <label className="field">
        <span>{words.difficulty}</span>
        <Select
          value={id.level}
          options={SHEET_LEVELS.map((each) => [each, levels[each]])}
          onChange={(level) => change({ level })}
        />
      </label>
      <label className="field">
        <span>{worksheet.count}</span>
        <Select
          value={id.count}
          options={SHEET_COUNTS.map((each) => [each, `${each}`])}
          onChange={(count) => change({ count })}
        />
      </label>
      <TextField
        small
        numeric
        label={worksheet.seed}
        value={badSeed ?? `${id.seed}`}
        onChange={(text) => {
          const seed = parseSeed(text.trim());
          if (seed === undefined) setBadSeed(text);
          else change({ seed });
        }}
      />
      <Button onClick={() => change({ seed: randomSeed() })}>{worksheet.newSeed}</Button>
      {badSeed && <p role="alert">{worksheet.badSeed(badSeed)}</p>}
    </Row>
  );
}

export function WorksheetPage({ name }: { readonly name: string }): JSX.Element {
  const { worksheet, badLink, copyLink } = useMessages(englishPractice);
  const [seed] = useState(randomSeed);
  const linked = parseSheetName(name);
  const id: SheetId = linked ?? { topic: 'all', level: 'rising', count: 8, seed };
  const badName = useSeededAddress(name, linked !== undefined, sheetRoute(id));
  return (
    <Stack gap={12} className="practice">
      <PageHeading title={worksheet.title} summary={worksheet.about} />
      {badName !== undefined && <p role="alert">{badLink(badName)}</p>}
      <Settings id={id} />
      <Generated key={sheetName(id)} start={(jobs) => jobs.worksheet(sheetProblems(id))}>
        {(problems) => (
          <>
            <Row wrap>
              <Button variant="primary" onClick={() => window.print()}>
                {worksheet.print}
              </Button>
              <CopyButton label={copyLink} text={linkTo(sheetRoute(id))} />
            </Row>
            <Worksheet {...{ id, problems }} />
          </>
        )}
      </Generated>
    </Stack>
  );
}
