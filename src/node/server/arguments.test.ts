import { describe, expect, it } from 'vitest';

import { readArguments } from '#node/server/arguments.ts';

describe('readArguments', () => {
  it.each([
    [
      [],
      {
        type: 'site',
        host: '127.0.0.1',
        port: undefined,
        clientPort: undefined,
        open: true,
        write: false,
      },
    ],
    [
      ['--port', '8080', '--host=0.0.0.0', '--no-open', '--client-port', '1'],
      { type: 'site', host: '0.0.0.0', port: 8080, clientPort: 1, open: false, write: false },
    ],
    [['--help', '--headless'], { type: 'help' }],
    [['--version'], { type: 'version' }],
    [
      ['--headless'],
      {
        type: 'headless',
        file: undefined,
        cluster: {},
        trace: undefined,
        save: undefined,
        command: [],
      },
    ],
    [
      ['--headless', '--seed', '7', 'a.play', '--client-port=0', '--', 'npm', 'test', '--', '--x'],
      {
        type: 'headless',
        file: 'a.play',
        cluster: { seed: 7, clientPort: 0 },
        trace: undefined,
        save: undefined,
        command: ['npm', 'test', '--', '--x'],
      },
    ],
  ])('%j', (args, read) => {
    expect(readArguments(args)).toEqual(read);
  });

  it.each([
    [['--port', 'x'], '--port: a whole number from 0 to 65535, not "x"'],
    [['--headless', '--nodes', '10'], '--nodes: a whole number from 1 to 9, not "10"'],
    [['--headless', '--profile', '3.7'], '--profile: 3.4.23, 3.5 or 3.6, not "3.7"'],
    [['--seed', '7'], '--seed needs --headless'],
    [['--headless', '--port', '1'], '--port is nothing for --headless'],
    [['a.play'], '"a.play": files and commands need --headless'],
    [['--headless', 'a', 'b'], 'one scenario file, not "b" too'],
    [['--headless', '--'], 'a command must follow --'],
    [['--nothing'], "Unknown option '--nothing'"],
  ])('rejects %j with an explanation', (args, message) => {
    expect(readArguments(args)).toMatchObject({
      type: 'error',
      message: expect.stringContaining(message),
    });
  });
});
