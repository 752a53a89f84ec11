import { englishSteps, type StepMessages } from '#i18n/en/build-raft-steps.ts';
import { useTranslation } from '#web/shared/hooks/playground-context.ts';
import { useLazyMessages } from '#web/features/build-raft/use-lazy-messages.ts';

/** Returns the messages in the current language, and suspends while they load. */
export const useStepMessages = (): StepMessages =>
  useLazyMessages(useTranslation()?.loadBuildRaftSteps, englishSteps);
