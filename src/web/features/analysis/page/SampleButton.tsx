/** Opens a tool with its sample. */

import type { JSX } from 'react';
import { EXAMPLES } from '#analysis/reachability/examples.ts';
import { toolRoute, type AnalyzeTool } from '#web/store/navigation/analyze-route.ts';
import { useActions } from '#web/shared/hooks/playground-context.ts';
import { useAnalyzeMessages } from '#web/features/analysis/page/analyze-messages.ts';
import {
  loadSampleHistory,
  loadSampleLogs,
} from '#web/features/analysis/page/samples/sample-files.ts';

export function SampleButton({ tool }: { readonly tool: AnalyzeTool }): JSX.Element {
  const actions = useActions();
  const onLoadFailure = (): void => actions.setLoadFailed(true);
  const open: Readonly<Record<AnalyzeTool, () => void>> = {
    logs: () => void loadSampleLogs().then(actions.openSampleLogs, onLoadFailure),
    history: () =>
      void loadSampleHistory().then((files) => actions.openFile(...files), onLoadFailure),
    reachability: () => {
      actions.drawText(EXAMPLES['figure-8']);
      actions.checkSketchReachability();
    },
    connect: () => actions.navigate(toolRoute('connect')),
  };
  return (
    <button type="button" className="button" onClick={open[tool]}>
      {useAnalyzeMessages().tools[tool].sample}
    </button>
  );
}
