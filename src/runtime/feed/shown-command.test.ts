import { expect, it } from 'vitest';
import { formatShownCommand } from '#runtime/feed/shown-command.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';

it.each(['ETCDCTL_USER=root:hunter2', 'ETCDCTL_PASSWORD=hunter2'])('masks %s', (variable) => {
  const { sim } = runScenarioLines('play new --nodes 1', `${variable} etcdctl version || true`);
  const [line] = sim.spec().commands.map(({ command }) => formatShownCommand(command));
  expect(line).toContain(variable.replace('hunter2', '***'));
});
