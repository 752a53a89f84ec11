import { use } from 'react';
import type { AdviceCatalog } from '#analysis/findings/advice.ts';
import { ENGLISH_ADVICE } from '#analysis/findings/advice/en/catalog.ts';
import { useTranslation } from '#web/shared/hooks/playground-context.ts';

/** React needs the same promise in every render. */
const loading = new WeakMap<object, Promise<AdviceCatalog>>();

function withEnglishFallback(load: () => Promise<AdviceCatalog>): Promise<AdviceCatalog> {
  const advice =
    loading.get(load) ??
    load().then(
      (translated) => ({ ...translated, rules: { ...ENGLISH_ADVICE.rules, ...translated.rules } }),
      () => ENGLISH_ADVICE,
    );
  loading.set(load, advice);
  return advice;
}

/** Returns the advice in the current language, and suspends while it loads. */
export function useAdvice(): AdviceCatalog {
  const load = useTranslation()?.loadAdvice;
  return load === undefined ? ENGLISH_ADVICE : use(withEnglishFallback(load));
}
