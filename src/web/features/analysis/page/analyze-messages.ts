import { englishAnalyze } from '#i18n/en/analyze.ts';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export const useAnalyzeMessages = (): typeof englishAnalyze =>
  useNamespace('analyze', englishAnalyze);

export const useDiagnosisMessages = (): typeof englishDiagnosis =>
  useNamespace('diagnosis', englishDiagnosis);
