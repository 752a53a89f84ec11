import type { WaitingMessage } from '#protocol/manual-run.ts';

/** Deliver all can handle hundreds of messages, and the eye follows only the first few. */
const LIMITS = { waves: 4, perWave: 12 } as const;

/** Groups the messages that travel together, so that no reply leaves before its request arrives. */
export function deliveryWaves(
  handled: readonly WaitingMessage[],
  waiting: readonly WaitingMessage[],
): readonly (readonly WaitingMessage[])[] {
  const waves: WaitingMessage[][] = [];
  for (const message of handled.filter(({ lost }) => lost === undefined)) {
    const wave = waves.at(-1);
    const wasWaiting = waiting.some(({ id }) => id === message.id);
    if (wave && (wasWaiting || wave.every(({ to }) => to !== message.from))) wave.push(message);
    else waves.push([message]);
  }
  return waves.slice(0, LIMITS.waves).map((wave) => wave.slice(0, LIMITS.perWave));
}
