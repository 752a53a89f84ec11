import { useLayoutEffect, useState } from 'react';
import { useActions } from '#web/shared/hooks/playground-context.ts';
import type { Route } from '#web/store/navigation/route.ts';

/**
 * Puts a random seed in the address at once, so that a reload or Back shows the same problems.
 * @param name the name in the address
 * @param isLinked whether that name selects the problems
 * @param shown the route of the problems that are shown
 * @returns the invalid name of a link, for as long as its substitute is shown
 */
export function useSeededAddress(
  name: string,
  isLinked: boolean,
  shown: Route,
): string | undefined {
  const { replaceRoute } = useActions();
  const [replaced, setReplaced] = useState<{ name: string; by: Route }>();
  if (!isLinked && replaced?.name !== name) setReplaced({ name, by: shown });
  useLayoutEffect(() => {
    if (!isLinked) replaceRoute(shown);
  }, [isLinked, replaceRoute, shown]);
  return replaced?.name && replaced.by.path === shown.path ? replaced.name : undefined;
}
