import { expect, it } from 'vitest';

import { defineSubcommand } from '#node/cli/subcommand.ts';

it('accepts a value that starts with a dash', async () => {
  let seen: unknown;
  const command = defineSubcommand({
    name: 'scenario',
    options: { trace: { type: 'string' }, hash: { type: 'boolean' } },
    help: '',
    run: ({ values, positionals }) => {
      seen = { ...values, positionals };
      return 0;
    },
  });
  expect(await command(['--trace', '-x', '--hash', 'a.play'])).toBe(0);
  expect(seen).toEqual({ trace: '-x', hash: true, positionals: ['a.play'] });
});
