/** Links from a failure to the student's code. */

import { Fragment, type JSX } from 'react';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import type { Blame, StackFrame } from '#protocol/build-raft/trace.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface LinkProps {
  /** Undefined if the editor does not have the code that ran. */
  readonly onLine: ((line: number) => void) | undefined;
}

function LineLink({
  line,
  onLine,
  children,
}: LinkProps & { readonly line: number; readonly children: string }): JSX.Element {
  if (onLine === undefined) return <span>{children}</span>;
  return (
    <Button variant="link" onClick={() => onLine(line)}>
      {children}
    </Button>
  );
}

export function BlamedLines({ blame, onLine }: LinkProps & { readonly blame: Blame }): JSX.Element {
  const text = useMessages(englishWorkbench).blame;
  const others = blame.lines.filter(
    (line) => line !== blame.line && !(blame.lines.includes(line - 1) && line - 1 !== blame.line),
  );
  const endOf = (line: number): number =>
    line + 1 !== blame.line && blame.lines.includes(line + 1) ? endOf(line + 1) : line;
  return (
    <div className="raft-code-links">
      <p>{text.at(blame.line, text.notes[blame.action](blame))}</p>
      {others.length > 0 && (
        <Row wrap>
          {text.dependsOn}
          {others.map((line) => (
            <LineLink key={line} line={line} onLine={onLine}>
              {text.lines(line, endOf(line))}
            </LineLink>
          ))}
        </Row>
      )}
      <p className="quiet">{text.caution}</p>
    </div>
  );
}

export function CallStack({
  stack,
  onLine,
}: LinkProps & { readonly stack: readonly StackFrame[] | undefined }): JSX.Element | undefined {
  const text = useMessages(englishWorkbench).blame;
  if (stack === undefined || stack.length === 0) return undefined;
  return (
    <Row wrap className="raft-code-links">
      {text.stack}
      {stack.map(({ name, line }, at) => (
        <Fragment key={at}>
          {at > 0 && <span aria-hidden>←</span>}
          <LineLink line={line} onLine={onLine}>
            {text.frame(name, line)}
          </LineLink>
        </Fragment>
      ))}
    </Row>
  );
}
