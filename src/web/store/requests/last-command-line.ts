import { requestLine } from '#web/store/command-lines.ts';
import type { PlaygroundState } from '#web/store/state.ts';

/** Returns the last click's command. One that waited for a leader names it once it is sent. */
export function lastCommandLine({ lastCommand, frame }: PlaygroundState): string | undefined {
  if (lastCommand?.held === undefined) return lastCommand?.line;
  const { terminal, after, input } = lastCommand.held;
  const sent = frame?.requests?.list.find((one) => one.terminal === terminal && one.id > after);
  const member = frame?.members.find(({ name }) => name === sent?.progress?.member);
  return member === undefined ? lastCommand.line : requestLine(input, member.clientUrl);
}
