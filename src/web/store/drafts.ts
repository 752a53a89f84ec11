/** Unsent text, which outlives its panel. It can contain passwords, so never store or share it. */

/** A terminal's input line. */
export interface LineDraft {
  readonly text: string;
  /** The index of the history entry that is shown, or `new` for the line after them. */
  readonly position: number | 'new';
  /** The text that was left at other positions. As in bash, the arrow keys bring it back. */
  readonly others: Readonly<Record<string, string>>;
  /** The line that a paste left waiting for Enter, if that paste ended with a line break. */
  readonly pasted?: string | undefined;
}

interface PutFields {
  /** Empty in an edit, which has no field for the key. */
  readonly key: string;
  readonly value: string;
  readonly lease: string;
}

/** An open form that puts a key. */
export interface PutDraft extends PutFields {
  readonly ttl: string;
  /** The version that the user started from. Its mod revision is 0 if the key did not exist. */
  readonly base: PutFields & { readonly modRevision: number };
  /** Set once a real cluster has shown a different version at the base's mod revision. */
  readonly isRevisionRepeated?: true;
  /** The form's latest command. */
  readonly runId?: number | undefined;
}

/** An edit is identified by its key, in hex. */
export type PutFormId = 'new' | 'lease' | `edit-${string}`;

export interface Drafts {
  /** By terminal name. */
  readonly lines: Readonly<Record<string, LineDraft>>;
  readonly puts: Readonly<Partial<Record<PutFormId, PutDraft | undefined>>>;
  /** The text of "Run commands as". */
  readonly runAs: string;
}

export const NO_DRAFTS: Drafts = { lines: {}, puts: {}, runAs: '' };
export const EMPTY_LINE: LineDraft = { text: '', position: 'new', others: {} };

export const lineOf = ({ lines }: Drafts, terminal: string): LineDraft =>
  lines[terminal] ?? EMPTY_LINE;

/** Shows the text of a position in the history, and keeps the text that it replaces. */
export const withShown = (
  line: LineDraft,
  position: LineDraft['position'],
  text: string,
): LineDraft => ({
  ...line,
  position,
  text,
  others: { ...line.others, [line.position]: line.text },
});

/** Moves one entry back or forward in the history, and stops at either end. */
export function withRecalled(line: LineDraft, history: readonly string[], step: -1 | 1): LineDraft {
  // Clearing a recalled line starts over, and leaves that entry as it was.
  const isCleared = line.text === '' && step < 0;
  const index = (line.position === 'new' || isCleared ? history.length : line.position) + step;
  if (index < 0 || index > history.length) return line;
  const position = index === history.length ? 'new' : index;
  return withShown(line, position, line.others[position] || (history[index] ?? ''));
}

export const newPutDraft = (value = '', lease = '', modRevision = 0): PutDraft => ({
  key: '',
  value,
  lease,
  ttl: '60',
  base: { key: '', value, lease, modRevision },
});

/** Returns the draft only if it differs from the version that it started from. */
export function ifEdited(draft: PutDraft | undefined): PutDraft | undefined {
  if (draft === undefined) return undefined;
  const { key, value, lease, base } = draft;
  return key === base.key && value === base.value && lease === base.lease ? undefined : draft;
}

/** Unlinks the forms from all commands except `runs`, because a new command can reuse an ID. */
export const withOnlyRuns = (
  puts: Drafts['puts'],
  runs: readonly { readonly id: number }[],
): Drafts['puts'] =>
  Object.fromEntries(
    Object.entries(puts).map(([form, draft]) => [
      form,
      draft && { ...draft, runId: runs.find(({ id }) => id === draft.runId)?.id },
    ]),
  );

/** Returns the draft that remains once `sent` is stored: none, unless the user has kept typing. */
export const afterStored = (
  draft: PutDraft,
  sent: PutFields,
  modRevision: number,
): PutDraft | undefined =>
  ifEdited({
    key: draft.key,
    value: draft.value,
    lease: draft.lease,
    ttl: draft.ttl,
    base: { key: sent.key, value: sent.value, lease: sent.lease, modRevision },
  });
