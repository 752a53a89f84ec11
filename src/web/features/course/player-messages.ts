import { englishPlayer } from '#i18n/en/player.ts';
import { useNamespace } from '#web/shared/hooks/playground-context.ts';

export const usePlayerMessages = (): typeof englishPlayer => useNamespace('player', englishPlayer);
