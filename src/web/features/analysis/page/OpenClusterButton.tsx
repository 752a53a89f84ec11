/** A button that replaces the playground's cluster, after asking if anything would be lost. */

import { useState, type JSX } from 'react';
import { englishDiagnosis } from '#i18n/en/diagnosis.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { ConfirmDialog } from '#web/shared/components/ConfirmDialog.tsx';
import { useActions, useMessages } from '#web/shared/hooks/playground-context.ts';

function Confirmation({ onAnswer }: { readonly onAnswer: (agreed: boolean) => void }): JSX.Element {
  const { replace, cancel } = useMessages(englishDiagnosis);
  return (
    <ConfirmDialog
      title={replace.title}
      cancelText={cancel}
      confirmText={replace.confirm}
      onAnswer={onAnswer}
    >
      <p>{replace.summary}</p>
    </ConfirmDialog>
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
      <Button
        variant={isPrimary ? 'primary' : 'outline'}
        aria-disabled={phase === 'opening'}
        onClick={() => {
          if (phase === 'idle') void run(true);
        }}
      >
        {label}
      </Button>
      <span className="tool-said" role="status">
        {phase === 'opening' ? busyText : failure}
      </span>
      {phase === 'asking' && (
        <Confirmation onAnswer={(agreed) => (agreed ? void run(false) : setPhase('idle'))} />
      )}
    </>
  );
}
