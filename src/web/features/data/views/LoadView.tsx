/** The load generator's settings and client-side statistics. */

import type { JSX, SubmitEvent } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Collapsible } from '#web/features/data/parts/Collapsible.tsx';
import { LoadCharts, LoadErrors, LoadTotals } from '#web/features/data/LoadFigures.tsx';
import {
  LOAD_PRESETS,
  LoadForm,
  loadLine,
  type LoadFormValues,
} from '#web/features/data/LoadSettings.tsx';
import { RunLine } from '#web/features/data/parts/RunLine.tsx';
import { useData, useViewCommands } from '#web/features/data/parts/use-data.ts';
import { createPageStateHook } from '#web/features/data/parts/page-state.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

const useSettings = createPageStateHook<LoadFormValues>(LOAD_PRESETS.mixed);

export function LoadView(): JSX.Element {
  const messages = useMessages(englishData);
  const { login, run, last } = useViewCommands('load');
  const [settings, setSettings] = useSettings();
  const set = (changed: Partial<LoadFormValues>): void => setSettings({ ...settings, ...changed });
  const traffic = useData({ type: 'traffic' }, 'time');
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    run(loadLine(settings, login));
  };
  return (
    <div className="data-view scroll">
      <p className="quiet">{messages.load.explained}</p>
      <Row gap={6} wrap>
        <Button type="submit" form="load-form" variant="primary">
          {traffic?.state === 'running' ? messages.load.restart : messages.load.start}
        </Button>
        <Button
          disabled={traffic?.state !== 'running'}
          onClick={() => {
            run('play traffic stop');
          }}
        >
          {messages.load.stop}
        </Button>
        <span role="status" className="quiet">
          {traffic?.state === 'running'
            ? messages.load.running
            : traffic?.state === 'stopped'
              ? messages.load.stopped
              : ''}
        </span>
      </Row>
      {last !== undefined && last.output.code !== 0 && <RunLine run={last} />}
      {traffic === undefined || traffic.state === 'none' ? (
        <p className="empty">{messages.load.none}</p>
      ) : (
        <>
          <LoadErrors errors={traffic.errors} />
          <LoadCharts traffic={traffic} />
          <LoadTotals traffic={traffic} />
        </>
      )}
      <Collapsible title={messages.load.settings} open={traffic?.state === 'none'} kept>
        <LoadForm settings={settings} onChange={set} onSubmit={submit} />
      </Collapsible>
    </div>
  );
}
