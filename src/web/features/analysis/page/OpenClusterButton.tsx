/** A button that opens a cluster in the playground, and reports a failure beside itself. */

import { useState, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { useActions } from '#web/shared/hooks/playground-context.ts';

interface OpenClusterButtonProps {
  readonly label: string;
  /** Shown while `open` runs. */
  readonly busyText: string;
  readonly isPrimary?: boolean;
  /** Opens the cluster. Resolves to a message if that fails. */
  readonly open: () => Promise<string | undefined>;
}

export function OpenClusterButton({
  label,
  busyText,
  isPrimary = false,
  open,
}: OpenClusterButtonProps): JSX.Element {
  const { setLoadFailed } = useActions();
  const [phase, setPhase] = useState<'idle' | 'opening'>('idle');
  const [failure, setFailure] = useState<string>();
  const run = async (): Promise<void> => {
    setFailure(undefined);
    setPhase('opening');
    try {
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
          if (phase === 'idle') void run();
        }}
      >
        {label}
      </Button>
      <span className="tool-said" role="status">
        {phase === 'opening' ? busyText : failure}
      </span>
    </>
  );
}
