/** The addresses of the tools on the Analyze page. */

import type { Route } from '#web/store/navigation/route.ts';

export const ANALYZE_TOOLS = ['logs', 'history', 'reachability', 'connect'] as const;
export type AnalyzeTool = (typeof ANALYZE_TOOLS)[number];

export const toolRoute = (tool: AnalyzeTool): Route => ({ page: 'analyze', path: tool });

/** Returns the tool that a route selects, if any. */
export const toolOf = ({ page, path }: Route): AnalyzeTool | undefined =>
  page === 'analyze' ? ANALYZE_TOOLS.find((tool) => tool === path) : undefined;

/** Returns the state changes that bring a tool into view. */
export const showTool = (tool: AnalyzeTool) =>
  ({ route: toolRoute(tool), dialog: undefined }) as const;
