/**
 * The conductor: owns the run that the page shows, plays it as wall time passes, and answers the page. Its calls stand
 * by group in `host/conductor`.
 */

import type { Calls } from '#runtime/calls.ts';
import { Session } from '#runtime/controller/session.ts';
import type { Environment } from '#runtime/workers/environment.ts';
import type { SimController } from '#protocol/controller.ts';

type Call = (...args: readonly unknown[]) => unknown;

/**
 * A conductor of its own for each tab. It begins with what shows a cluster; all that can be asked of it is loaded after
 * the first picture, and what is asked before that waits.
 */
export function createController(
  environment: Environment,
  onLost: (error: unknown) => void = () => undefined,
): SimController {
  const session = new Session(environment);
  let begin = (): void => undefined;
  const begun = new Promise<void>((resolve) => (begin = resolve));
  const calls = begun.then(async (): Promise<Calls> => {
    const [{ callsOf }] = await Promise.all([
      import('#runtime/calls.ts'),
      environment.loadCommands(),
    ]);
    return callsOf(session);
  });
  calls.catch(onLost);
  const boot: SimController['boot'] = (options, onUpdate) =>
    session.boot(options, onUpdate).finally(begin);
  const later = (name: string): Call => {
    return async (...args) =>
      ((await calls) as unknown as Readonly<Record<string, Call>>)[name]?.(...args); // all that it has are calls
  };
  // An object with a `then` would be waited for.
  const get = (own: object, name: string | symbol): unknown =>
    name in own || typeof name !== 'string' || name === 'then'
      ? Reflect.get(own, name)
      : later(name);
  return new Proxy<object>({ boot }, { get }) as SimController; // `boot` and all of `Calls`
}
