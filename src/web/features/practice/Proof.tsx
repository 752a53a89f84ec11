/** Plays the runs that gave a problem's answer. */

import { useRef, useState, type JSX } from 'react';
import { assertDefined } from '#base/assert.ts';
import { englishPractice } from '#i18n/en/practice.ts';
import type { ProvenProblem } from '#protocol/practice.ts';
import { ReplayPlayer } from '#web/features/manual/ReplayPlayer.tsx';
import { Button } from '#web/shared/components/Button.tsx';
import { Modal } from '#web/shared/components/Modal.tsx';
import { Segmented } from '#web/shared/components/Segmented.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';

interface ProofProps extends ProvenProblem {
  readonly first: string;
  readonly onClose: () => void;
}

export function Proof({ problem, proofs, first, onClose }: ProofProps): JSX.Element {
  const words = useMessages(englishPractice);
  const { help } = useMessages();
  const [shown, show] = useState(first);
  const ref = useRef<HTMLDialogElement>(null);
  const titleOf = (name: string): string =>
    problem.type === 'repair'
      ? words.repair.proof(problem.leader, name)
      : words['anchor' in problem ? 'reply' : problem.type].proof(name);
  const names = Object.keys(proofs);
  return (
    <Modal ref={ref} className="dialog practice-proof" label={titleOf(shown)} onClose={onClose}>
      <div className="dialog-body">
        <header>
          <h2>{titleOf(shown)}</h2>
          {names.length > 1 && (
            <Segmented
              aria-label={words.showMe}
              value={shown}
              options={names.map((name) => [name, name, titleOf(name)])}
              onChange={show}
            />
          )}
          <Button variant="icon" aria-label={help.close} onClick={() => ref.current?.close()}>
            ×
          </Button>
        </header>
        <ReplayPlayer key={shown} replay={assertDefined(proofs[shown], shown)} isSquare />
      </div>
    </Modal>
  );
}
