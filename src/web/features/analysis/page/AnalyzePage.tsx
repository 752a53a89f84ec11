/** The Analyze page. Shows the tool that the address selects, or else the overview. */

import { useEffect, type JSX } from 'react';
import { toolOf, type AnalyzeTool } from '#web/store/navigation/analyze-route.ts';
import { useActions, useAppState } from '#web/shared/hooks/playground-context.ts';
import { HistoryReport } from '#web/features/analysis/history/HistoryReport.tsx';
import { IncidentReport } from '#web/features/analysis/incident/IncidentReport.tsx';
import { useAnalyzeMessages } from '#web/features/analysis/page/analyze-messages.ts';
import { FileTool } from '#web/features/analysis/page/FileTool.tsx';
import { Overview } from '#web/features/analysis/page/Overview.tsx';
import { SampleButton } from '#web/features/analysis/page/SampleButton.tsx';
import { ToolLayout } from '#web/features/analysis/page/ToolLayout.tsx';
import { SketchEditor } from '#web/features/analysis/reachability/SketchEditor.tsx';
import { AttachPanel } from '#web/features/remote/AttachPanel.tsx';
import '#web/features/analysis/page/analyze.css';

function LogsTool(): JSX.Element {
  const { drop, dropMore } = useAnalyzeMessages().logs;
  const incident = useAppState((state) => state.incident);
  const { clearLogs } = useActions();
  return (
    <FileTool
      tool="logs"
      prompt={incident?.isSample === false ? dropMore : drop}
      names={incident?.files.map(({ name }) => name) ?? []}
      onClear={clearLogs}
    >
      {incident !== undefined && <IncidentReport incident={incident} />}
    </FileTool>
  );
}

function HistoryTool(): JSX.Element {
  const { drop } = useAnalyzeMessages().history;
  const history = useAppState((state) => state.history);
  const { clearHistory } = useActions();
  return (
    <FileTool
      tool="history"
      prompt={drop}
      names={history === undefined ? [] : [history.name]}
      onClear={clearHistory}
    >
      {history !== undefined && <HistoryReport history={history} />}
    </FileTool>
  );
}

const TOOLS: Readonly<Record<AnalyzeTool, JSX.Element>> = {
  logs: <LogsTool />,
  history: <HistoryTool />,
  reachability: (
    <ToolLayout key="reachability" tool="reachability" input={<SampleButton tool="reachability" />}>
      <SketchEditor />
    </ToolLayout>
  ),
  connect: (
    <ToolLayout key="connect" tool="connect">
      <AttachPanel />
    </ToolLayout>
  ),
};

export function AnalyzePage(): JSX.Element {
  const route = useAppState((state) => state.route);
  const tool = toolOf(route);
  // The links to the other tools are at the bottom of a narrow page.
  useEffect(() => () => window.scrollTo(0, 0), [tool]);
  return tool === undefined ? <Overview unknownPath={route.path} /> : TOOLS[tool];
}
