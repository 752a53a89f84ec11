/** Connects the editor to the language service, which it can do without. */

import { useEffect, useState } from 'react';
import { localeOf } from '#i18n/registry/language.ts';
import type { LanguageConnection, TypeWarning } from '#protocol/build-raft/language.ts';
import { useSolutionRunner } from '#web/features/build-raft/use-solution-runner.ts';
import { useAppState } from '#web/shared/hooks/playground-context.ts';

/** Code is incomplete while the student types, so wait for a pause. */
export const PAUSE_MILLIS = 600;

interface ServiceState {
  /** Set once the service has loaded. */
  readonly service?: LanguageConnection;
  readonly isUnavailable?: boolean;
}

export function useLanguageService(): ServiceState & { readonly retry: () => void } {
  const runner = useSolutionRunner();
  const { tag } = localeOf(useAppState((state) => state.language));
  const [state, setState] = useState<ServiceState>({});
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    const service = runner.connectLanguageService(tag);
    let isCurrent = true;
    void service.ready.then(
      (isReady) => isCurrent && setState(isReady ? { service } : { isUnavailable: true }),
    );
    return () => {
      isCurrent = false;
      service.close();
      setState({});
    };
  }, [runner, tag, attempt]);
  // A new worker does not remember the failed download.
  return { ...state, retry: () => setAttempt(attempt + 1) };
}

const NONE: readonly TypeWarning[] = [];

/** Returns the warnings for this version of the code, or undefined until they are known. */
export function useTypeWarnings(
  service: LanguageConnection | undefined,
  code: string,
): readonly TypeWarning[] | undefined {
  const [checked, setChecked] = useState<{ code: string; warnings: readonly TypeWarning[] }>();
  useEffect(() => {
    let isCurrent = true;
    const check = async (): Promise<void> => {
      // The editor counts every line break as one character.
      const source = code.replaceAll(/\r\n?/g, '\n');
      const warnings = (await service?.request((remote) => remote.warnings(source))) ?? NONE;
      if (isCurrent) setChecked({ code, warnings });
    };
    const timer = setTimeout(() => void check(), PAUSE_MILLIS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [service, code]);
  return checked?.code === code ? checked.warnings : undefined;
}
