/**
 * The state of a member's process. `crashed` means stopped by a failed assertion, a disk error or a
 * failed start. `dead` means killed, not started yet, or removed from the cluster.
 */
export type ProcessStatus = 'up' | 'frozen' | 'dead' | 'crashed';

interface HasProcess {
  readonly life: ProcessStatus;
}

export const isDown = ({ life }: HasProcess): boolean => life === 'dead' || life === 'crashed';

/** A frozen process counts as running, because it keeps its memory and its connections. */
export const isRunning = (member: HasProcess): boolean => !isDown(member);

/** Why a stopped member cannot run on its disk. */
export type DiskProblem = 'wiped' | 'corrupt' | 'full' | 'fsync';

/** An event between two processes of a member. `forced` stands for `--force-new-cluster`. */
export type Disruption = 'crash' | 'power-loss' | 'wiped' | 'restored' | 'forced';
