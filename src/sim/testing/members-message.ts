import { DEFAULT_PORT_LIMITS } from '#sim/external-clients/port-limits.ts';
import { textFromTab } from '#sim/external-clients/wire.ts';

/** Returns the message in which a tab reports one running member on each port. */
export const membersMessage = (...ports: readonly number[]): string =>
  textFromTab([
    {
      tell: 'members',
      places: ports.map((port, at) => ({
        port,
        isFrozen: false,
        process: { id: at + 1, gateway: '3.5' },
        limits: DEFAULT_PORT_LIMITS,
      })),
      addresses: [],
      terminated: [],
      silent: [],
    },
  ]);
