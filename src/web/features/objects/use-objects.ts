import type { ObjectChoice, ObjectView } from '#protocol/data/objects.ts';
import { useLiveQuery } from '#web/shared/hooks/use-live-query.ts';
import { useAppState, useQueries } from '#web/shared/hooks/playground-context.ts';

/** Countdowns advance in steps of this many virtual µs, so that most frames render nothing. */
const TICK_MICROS = 100_000;
const NONE: readonly ObjectView[] = [];

/** Returns the chosen objects, and the displayed time in virtual µs. */
export function useObjects(choices: readonly ObjectChoice[]): {
  readonly objects: readonly ObjectView[];
  readonly now: number;
} {
  const queries = useQueries();
  const objects = useLiveQuery(JSON.stringify(choices), () => queries.objects(choices)) ?? NONE;
  const now = useAppState(({ frame }) => Math.ceil((frame?.now ?? 0) / TICK_MICROS) * TICK_MICROS);
  return { objects, now };
}
