import { englishCompare } from '#i18n/en/compare.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export const useCompareMessages = (): typeof englishCompare =>
  useNamespace('compare', englishCompare);
