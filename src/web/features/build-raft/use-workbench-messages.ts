import { englishWorkbench, type WorkbenchMessages } from '#i18n/en/workbench.ts';
import { useTranslation } from '#web/shared/hooks/playground-context.ts';
import { useLazyMessages } from '#web/features/build-raft/use-lazy-messages.ts';

export const useWorkbenchMessages = (): WorkbenchMessages =>
  useLazyMessages(useTranslation()?.loadWorkbench, englishWorkbench);
