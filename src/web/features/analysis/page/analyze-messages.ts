import { englishAnalyze } from '#web/i18n/en/page/analyze.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export const useAnalyzeMessages = (): typeof englishAnalyze =>
  useNamespace('analyze', englishAnalyze);
