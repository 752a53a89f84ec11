/** A button that replaces the playground's cluster, after asking if anything would be lost. */

import { useEffect, useRef, useState, type JSX } from 'react';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

function Confirmation({ onAnswer }: { readonly onAnswer: (agreed: boolean) => void }): JSX.Element {
  const { replace, cancel } = useMessages(englishDiagnosis);
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    ref.current?.showModal();
  }, []);
  // Closing the dialog before it is removed returns the focus to the button.
  return (
    <dialog
      ref={ref}
      className="dialog tool-confirm"
      aria-label={replace.title}
      onClose={({ currentTarget }) => onAnswer(currentTarget.returnValue === 'replace')}
    >
      <div className="dialog-body">
        <h2>{replace.title}</h2>
        <p>{replace.summary}</p>
        <div className="tool-actions">
          <button type="button" className="button" onClick={() => ref.current?.close()}>
            {cancel}
          </button>
          <button
            type="button"
            className="button button-strong"
            onClick={() => ref.current?.close('replace')}
          >
            {replace.confirm}
          </button>
        </div>
      </div>
    </dialog>
  );
}

interface OpenClusterButtonProps {
  readonly label: string;
  /** Shown while `open` runs. */
  readonly busyText: string;
  readonly isPrimary?: boolean;
  /** Whether to ask even if the user has done nothing in the current cluster. */
  readonly alwaysAsks?: boolean;
  /** Opens the cluster. Resolves to a message if that fails. */
  readonly open: () => Promise<string | undefined>;
}

export function OpenClusterButton({
  label,
  busyText,
  isPrimary = false,
  alwaysAsks = false,
  open,
}: OpenClusterButtonProps): JSX.Element {
  const { isClusterTouched, setLoadFailed } = useActions();
  const [phase, setPhase] = useState<'idle' | 'asking' | 'opening'>('idle');
  const [failure, setFailure] = useState<string>();
  const run = async (mayAsk: boolean): Promise<void> => {
    setFailure(undefined);
    setPhase('opening');
    try {
      if (mayAsk && (alwaysAsks || (await isClusterTouched()))) return setPhase('asking');
      setFailure(await open());
    } catch {
      // The simulation worker or its code is unavailable, and only a reload helps.
      setLoadFailed(true);
    }
    setPhase('idle');
  };
  return (
    <>
      <button
        type="button"
        className={isPrimary ? 'button button-strong' : 'button'}
        aria-disabled={phase === 'opening'}
        onClick={() => {
          if (phase === 'idle') void run(true);
        }}
      >
        {label}
      </button>
      <span className="tool-said" role="status">
        {phase === 'opening' ? busyText : failure}
      </span>
      {phase === 'asking' && (
        <Confirmation onAnswer={(agreed) => (agreed ? void run(false) : setPhase('idle'))} />
      )}
    </>
  );
}
