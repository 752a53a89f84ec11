import * as fc from 'fast-check';
import { expect, it } from 'vitest';

import { parsePlay } from '#sim/commands/play-command.ts';
import { parseScenarioLine } from '#terminal/scenario-line.ts';
import { playWords } from '#terminal/shell/play-words.ts';
import { anySimCommand } from '#sim/testing/any-sim-command.ts';
import { formatScriptLine } from '#sim/commands/sim-command-line.ts';

it('round-trips every command through its script line', async () => {
  await fc.assert(
    fc.property(anySimCommand, (given) => {
      const line = parseScenarioLine(`@1500001us ${formatScriptLine(given)}`);
      if (line.type !== 'line' || line.body.type !== 'command')
        throw new Error(`no command: ${formatScriptLine(given)}`);
      expect(line.atMicros).toBe(1_500_001);
      const words = playWords(line.body.line);
      if (words === undefined || 'type' in words)
        throw new Error(`no play line: ${formatScriptLine(given)}`);
      const read = parsePlay(words);
      expect(read).toEqual({ type: 'ok', command: { type: 'world', command: given } });
    }),
    { numRuns: 2000 },
  );
});
