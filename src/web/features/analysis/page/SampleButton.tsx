/** Opens a tool with its sample. */

import type { JSX } from 'react';
import { EXAMPLES, sketchFromText } from '#analysis/reachability/examples.ts';
import { englishAnalyze } from '#i18n/en/analyze.ts';
import { Button } from '#web/shared/components/Button.tsx';
import type { AnalyzeTool } from '#web/store/navigation/analyze-route.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';
import {
  loadSampleHistory,
  loadSampleLogs,
} from '#web/features/analysis/page/samples/sample-files.ts';

type SampleTool = Exclude<AnalyzeTool, 'connect'>;

export function SampleButton({ tool }: { readonly tool: SampleTool }): JSX.Element {
  const actions = useActions();
  const onLoadFailure = (): void => actions.setLoadFailed(true);
  const open: Readonly<Record<SampleTool, () => void>> = {
    logs: () => void loadSampleLogs().then(actions.diagnoseSample, onLoadFailure),
    history: () =>
      void loadSampleHistory().then((files) => actions.openFile(...files), onLoadFailure),
    reachability: () => {
      const sketch = sketchFromText(EXAMPLES['figure-8']);
      actions.openSketch(sketch);
      void actions.checkSketchReachability(sketch);
    },
  };
  return <Button onClick={open[tool]}>{useMessages(englishAnalyze).tools[tool].sample}</Button>;
}
