import type { SpaceTimeData } from '#protocol/space-time.ts';

/**
 * Returns a history as it was at its end. After a rewind, a history also has later lanes, and the
 * outcome of the messages and writes that were pending.
 */
export function historyUpTo(history: SpaceTimeData, end: number): SpaceTimeData {
  const { members, clients, flights, roles, lives, saves } = history;
  const used = new Set([
    ...flights.flatMap(({ from, to }) => [from, to]),
    ...[...roles, ...lives].map(({ lane }) => lane),
  ]);
  return {
    ...history,
    members: members.filter((lane) => used.has(lane)),
    clients: clients.filter((lane) => used.has(lane)),
    flights: flights.map((flight) =>
      (flight.endedAt ?? end) > end ? { ...flight, endedAt: undefined, lost: false } : flight,
    ),
    saves: saves.map((save) => ((save.to ?? end) > end ? { ...save, to: undefined } : save)),
  };
}
