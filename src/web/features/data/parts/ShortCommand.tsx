import type { ComponentProps, JSX } from 'react';
import { englishData } from '#i18n/en/data.ts';
import { CommandLine } from '#web/shared/glossary/CommandLine.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { textStart } from '#base/text/shorten.ts';
import { maskLine } from '#base/text/mask-passwords.ts';

export const COMMAND_CHARACTERS_MAX = 500;
const LINES_MAX = 16;

/**
 * Shows the start of a command, without its passwords. Each word is an element, so a whole value
 * would slow typing.
 */
export function ShortCommand({
  line,
  ...rest
}: { readonly line: string } & ComponentProps<'code'>): JSX.Element {
  const messages = useMessages(englishData);
  const start = textStart(line, COMMAND_CHARACTERS_MAX).split('\n', LINES_MAX).join('\n');
  return (
    <>
      <code {...rest}>
        <CommandLine line={`${maskLine(start)}${start === line ? '' : '…'}`} />
      </code>
      {start !== line && <span className="quiet">{messages.shortened}</span>}
    </>
  );
}
