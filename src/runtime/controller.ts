/**
 * The controller owns the displayed run, advances it in real time and serves the page. Its methods
 * are grouped in the `controller` folder.
 */

import type { ControllerMethods } from '#runtime/calls.ts';
import { Session } from '#runtime/controller/session.ts';
import type { WorkerEnvironment } from '#runtime/workers/environment.ts';
import type { SimController } from '#protocol/controller.ts';

type Call = (...args: readonly unknown[]) => unknown;

/**
 * Creates a tab's controller. Only the code needed to show a cluster loads up front. The methods
 * load after the first frame, and earlier calls wait for them.
 */
export function createController(
  environment: WorkerEnvironment,
  onLost: (error: unknown) => void = () => undefined,
): SimController {
  const session = new Session(environment, onLost);
  let begin = (): void => undefined;
  const begun = new Promise<void>((resolve) => (begin = resolve));
  const loadMethods = () => Promise.all([import('#runtime/calls.ts'), environment.loadCommands()]);
  const calls = begun.then(async (): Promise<ControllerMethods> => {
    const [{ createControllerMethods }] = await loadMethods();
    return createControllerMethods(session);
  });
  calls.catch(onLost);
  const boot: SimController['boot'] = (options, onUpdate) => {
    // A failure is reported when the code is needed.
    if (options.expectsLesson === true)
      Promise.all([loadMethods(), import('#runtime/course/open-lesson.ts')]).catch(() => undefined);
    return session.boot(options, onUpdate).finally(begin);
  };
  const later = (name: string): Call => {
    // Every property of `ControllerMethods` is a method.
    return async (...args) => ((await calls) as Readonly<Record<string, Call>>)[name]?.(...args);
  };
  // Hide `then`, or the proxy would be awaited as a promise.
  const get = (own: object, name: string | symbol): unknown =>
    name in own || typeof name !== 'string' || name === 'then'
      ? Reflect.get(own, name)
      : later(name);
  // The proxy provides `boot` and every method of `ControllerMethods`.
  return new Proxy<object>({ boot }, { get }) as SimController;
}
