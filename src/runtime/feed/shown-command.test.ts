import { expect, it } from 'vitest';
import { formatShownCommand } from '#runtime/feed/shown-command.ts';
import { runScenarioLines } from '#sim/testing/play-lines.ts';

it.each(['ETCDCTL_USER=root:hunter2', 'ETCDCTL_PASSWORD=hunter2'])('masks %s', (variable) => {
  const { sim } = runScenarioLines('play new --nodes 1', `${variable} etcdctl version || true`);
  const [line] = sim.spec().commands.map(({ command }) => formatShownCommand(command));
  expect(line).toContain(variable.replace('hunter2', '***'));
});

it.each([
  'play traffic start --user root:hunter2',
  'ETCDCTL_API=2 ETCDCTL_USERNAME=root:hunter2 etcdctl ls || true',
  'etcdctl make-mirror --dest-user root:hunter2 || true',
  'curl -suroot:hunter2 http://root:hunter2@127.0.0.1:2379/version',
])('shows no password of %s', (line) => {
  const { sim } = runScenarioLines('play new --nodes 1', line);
  const shown = sim
    .spec()
    .commands.map(({ command }) => formatShownCommand(command))
    .join('\n');
  expect(shown).toContain('root:***');
  expect(shown).not.toContain('hunter2');
});
