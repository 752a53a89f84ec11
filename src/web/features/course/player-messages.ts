import { englishPlayer } from '#web/i18n/en/learning/player.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export const usePlayerMessages = (): typeof englishPlayer => useNamespace('player', englishPlayer);
