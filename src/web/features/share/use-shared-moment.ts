/** Exports the moment at which the Share dialog opened, again after each change of a choice. */

import { useEffect, useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { errorMessage } from '#base/error-message.ts';
import { useActions, useAppState } from '#web/shared/hooks/playground-context.ts';
import type { ExportedRun } from '#web/store/actions/action-context.ts';
import { outgoingNote } from '#web/store/run-note.ts';

interface SharedMoment {
  /** The last export that succeeded. */
  readonly shared: (ExportedRun & { readonly isHandout: boolean }) | undefined;
  /** Whether `shared` lacks one of the choices. */
  readonly isStale: boolean;
  readonly failure: string | undefined;
}

export function useSharedMoment(playing: boolean, isHandout: boolean): SharedMoment {
  const { sharedMoment, sharedFrame } = useActions();
  const frame = useAppState(sharedFrame);
  const wanted = { playing, isHandout, frame, note: useAppState(outgoingNote) };
  const [request, setRequest] = useState(wanted);
  const [shared, setShared] = useState<SharedMoment['shared']>();
  const [done, setDone] = useState<{ readonly request: object; readonly failure?: string }>();
  const isDone = done?.request === request;
  // Exporting a long run is slow, so typing starts the next export only after the previous one.
  if (isDone && !shallow(request, wanted)) setRequest(wanted);
  useEffect(() => {
    sharedMoment(request.playing, request.isHandout).then(
      (found) => {
        setShared({ ...found, isHandout: request.isHandout });
        setDone({ request });
      },
      (error: unknown) => setDone({ request, failure: errorMessage(error) }),
    );
  }, [sharedMoment, request]);
  const failure = isDone ? done.failure : undefined;
  return { shared, isStale: !isDone || failure !== undefined, failure };
}
