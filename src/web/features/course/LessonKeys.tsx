import type { JSX } from 'react';
import { englishPlayer } from '#i18n/en/player.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

/** Lists the keyboard shortcuts of lessons, for the help dialog. */
export function LessonKeys(): JSX.Element {
  const { keysTitle, keys } = useMessages(englishPlayer);
  const rows = [
    ['1 – 9', keys.choose],
    ['Enter', keys.next],
    ['→', keys.forward],
    ['←', keys.back],
    ['Space', keys.pause],
    ['R', keys.replay],
    ['n', keys.notes],
  ];
  return (
    <>
      <h3>{keysTitle}</h3>
      <dl className="key-list">
        {rows.map(([key, action]) => (
          <div key={key}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{action}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
