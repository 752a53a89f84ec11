/** The card with the student's code, the API and Figure 2. */

import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import {
  useId,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
  useEffect,
  type JSX,
  type KeyboardEvent,
  type ReactNode,
  type Ref,
} from 'react';
import { flushSync } from 'react-dom';
import { elementAt } from '#base/assert.ts';
import { englishWorkbench } from '#i18n/en/workbench.ts';
import type { LoadError } from '#protocol/build-raft/handler.ts';
import type { SyntaxChecker } from '#protocol/build-raft/job.ts';
import type { LanguageConnection } from '#protocol/build-raft/language.ts';
import { useSolutionRunner } from '#web/features/build-raft/use-solution-runner.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import {
  CodeView,
  type CodeProblem,
  type CodeViewHandle,
  type EditableHandle,
} from '#web/features/build-raft/editor/CodeView.tsx';
import { COMMON, EDITING, READ_ONLY } from '#web/features/build-raft/editor/extensions.ts';
import { FirstProblem } from '#web/features/build-raft/editor/FirstProblem.tsx';
import { languageFeatures } from '#web/features/build-raft/editor/language-features.ts';
import {
  PAUSE_MILLIS,
  useLanguageService,
  useTypeWarnings,
} from '#web/features/build-raft/editor/use-language-service.ts';
import { translateApi } from '#web/features/build-raft/editor/translate-api.ts';
import { useProblemText } from '#web/features/build-raft/use-problem-text.ts';
import { Figure2 } from '#web/features/build-raft/steps/Figure2.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import type { LineMarks } from '#web/features/build-raft/editor/marked-line.ts';

const API_FILES = import.meta.glob<string>('../../../../../content/build-raft/api.d.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const API = elementAt(Object.values(API_FILES), 0);

const TABS = ['code', 'api', 'figure2'] as const;
type Tab = (typeof TABS)[number];
const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

interface EditorCardProps {
  readonly code: string;
  readonly onChange: (code: string) => void;
  readonly marks: LineMarks | undefined;
  /** An error from running this version of the code. */
  readonly problem: CodeProblem | undefined;
  readonly isSaved: boolean;
  readonly menu: ReactNode;
  readonly ref: Ref<CodeViewHandle>;
}

function useExtensions(service: LanguageConnection | undefined) {
  const { editor, apiDocs } = useMessages(englishWorkbench);
  return useMemo(() => {
    const base = [COMMON, EditorState.phrases.of(editor.phrases)];
    const named = (name: string) =>
      EditorView.contentAttributes.of({ 'aria-label': name, tabindex: '0' });
    return {
      code: [EDITING, base, languageFeatures(service, apiDocs), named(editor.label)],
      api: [READ_ONLY, base, named(editor.apiLabel)],
    };
  }, [editor, apiDocs, service]);
}

/** Returns the code's first syntax error, once it is known. The code is parsed but not run. */
function useSyntaxError(code: string): LoadError | undefined {
  const runner = useSolutionRunner();
  const checker = useRef<SyntaxChecker>(undefined);
  const [checked, setChecked] = useState<{ code: string; error: LoadError | undefined }>();
  useEffect(() => {
    checker.current = runner.createSyntaxChecker();
    return checker.current.close;
  }, [runner]);
  useEffect(() => {
    const timer = setTimeout(
      () => void checker.current?.check(code).then((error) => setChecked({ code, error })),
      PAUSE_MILLIS,
    );
    return () => clearTimeout(timer);
  }, [code]);
  return checked?.code === code ? checked.error : undefined;
}

export function EditorCard(props: EditorCardProps): JSX.Element {
  const { code, onChange, marks, problem, isSaved, menu, ref } = props;
  const { editor, apiDocs } = useMessages(englishWorkbench);
  const api = useMemo(() => translateApi(API, apiDocs), [apiDocs]);
  const id = useId();
  const [tab, setTab] = useState<Tab>('code');
  // A tab stays mounted once it was opened, so that it keeps its scroll position.
  const [opened, setOpened] = useState<readonly Tab[]>([tab]);
  if (!opened.includes(tab)) setOpened([...opened, tab]);
  const view = useRef<EditableHandle>(null);
  const { service, isUnavailable, retry } = useLanguageService();
  const extensions = useExtensions(service);
  const warnings = useTypeWarnings(service, code);
  const translate = useProblemText();
  const syntaxError = useSyntaxError(code);
  const syntaxProblem = useMemo(
    () =>
      syntaxError && {
        ...syntaxError,
        line: syntaxError.line,
        message: translate(syntaxError.detail),
      },
    [syntaxError, translate],
  );
  const shownProblem = syntaxProblem ?? problem;
  const goToLine = (target: number): void => {
    flushSync(() => setTab('code'));
    view.current?.goToLine(target);
  };
  useImperativeHandle(ref, () => ({ goToLine }));
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const move = ARROWS[event.key];
    if (move === undefined) return;
    const at = (TABS.indexOf(tab) + move + TABS.length) % TABS.length;
    event.preventDefault();
    event.currentTarget.querySelectorAll('button')[at]?.focus();
    setTab(elementAt(TABS, at));
  };
  const panel = (name: Tab, children: ReactNode): JSX.Element => (
    <div
      className={name === tab ? 'raft-panel' : 'raft-panel raft-panel-hidden'}
      role="tabpanel"
      id={`${id}-${name}-panel`}
      aria-labelledby={`${id}-${name}`}
      tabIndex={name === 'figure2' ? 0 : undefined}
    >
      {opened.includes(name) && children}
    </div>
  );
  return (
    <Card className="raft-editor">
      <div className="raft-editor-header">
        <div className="tabs" role="tablist" aria-label={editor.tabs} onKeyDown={onKeyDown}>
          {TABS.map((each) => (
            <Button
              key={each}
              variant="tab"
              role="tab"
              id={`${id}-${each}`}
              aria-selected={each === tab}
              aria-controls={`${id}-${each}-panel`}
              tabIndex={each === tab ? 0 : -1}
              onClick={() => setTab(each)}
            >
              {each === 'code' ? 'raft.ts' : editor[each]}
            </Button>
          ))}
        </div>
        {tab === 'code' && (
          <Button
            variant="text"
            className="raft-format"
            title="Shift+Alt+F"
            aria-keyshortcuts="Shift+Alt+F"
            disabled={service === undefined || syntaxError !== undefined}
            onClick={() => service && view.current?.format(service)}
          >
            {editor.format}
          </Button>
        )}
        {menu}
      </div>
      {panel(
        'code',
        <CodeView
          ref={view}
          code={code}
          extensions={extensions.code}
          onChange={onChange}
          marks={marks}
          problem={shownProblem}
          warnings={warnings}
        />,
      )}
      {panel('api', <CodeView code={api} extensions={extensions.api} />)}
      {panel(
        'figure2',
        <div className="raft-reading">
          <Figure2 />
        </div>,
      )}
      <div className="raft-editor-status quiet">
        <span role="status">
          <FirstProblem problem={shownProblem} warnings={warnings} onGoToLine={goToLine} />
        </span>
        {isUnavailable === true && (
          <Button variant="link" size="inline" title={editor.noTypesReason} onClick={retry}>
            {editor.noTypes}
          </Button>
        )}
        <span className="raft-editor-keys">{editor.leave}</span>
        <span>{isSaved ? editor.saved : editor.notSaved}</span>
      </div>
    </Card>
  );
}
