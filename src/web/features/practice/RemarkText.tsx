import type { JSX } from 'react';
import { englishPractice } from '#i18n/en/practice.ts';
import type { Remark } from '#web/features/practice/remark.ts';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

export function RemarkText({ remark }: { readonly remark: Remark }): JSX.Element {
  const { paragraph } = useMessages(englishPractice);
  return (
    <>
      <p>{paragraph(remark.sentences)}</p>
      {remark.steps && (
        <ul className="practice-steps">
          {remark.steps.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ul>
      )}
    </>
  );
}
