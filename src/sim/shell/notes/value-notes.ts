/** Explains IDs, revisions, files and keys that exist only in a tutorial's own cluster. */

import { prefixEnd, utf8 } from '#base/bytes.ts';
import type { TerminalNote } from '#base/notes/terminal-note.ts';
import { quoteWords } from '#base/text/shell-quote.ts';
import { formatId } from '#etcd/server/contract/ids.ts';
import type { JobWait } from '#sim/conditions/waits.ts';
import { inspectMember } from '#sim/shell/inspect-member.ts';
import { membersAt, unreachableNote } from '#sim/shell/notes/address-notes.ts';
import { CONNECTION_FLAG, flagText, type ClientLine } from '#sim/shell/notes/client-line.ts';
import { membersKnownTo, mostCurrent, witnessIn } from '#sim/shell/notes/cluster-facts.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import type { SimState } from '#sim/state/sim-state.ts';
import { parseGoInt } from '#terminal/etcdctl/flags.ts';
import type { Task } from '#terminal/shell/task.ts';

type NoteTask = Task<TerminalNote | undefined, JobWait>;

/** A finished command, with the members that it was sent to and their cluster. */
interface Result {
  readonly core: SimState;
  readonly line: ClientLine;
  readonly output: string;
  readonly targets: readonly SimMember[];
  readonly cluster: readonly SimMember[];
}

const REGISTRY = utf8('/registry');

export const missingFolderNote = (path: string): TerminalNote => ({
  id: 'missing-directory',
  values: { path },
  lines: [quoteWords(['mkdir', '-p', path])],
});

/** Returns an etcdctl command that connects as the user's command did. */
function etcdctl({ flags, isHttp }: ClientLine, ...words: readonly string[]): string {
  const connection = flags.filter(({ name }) => !isHttp && CONNECTION_FLAG.test(name));
  return quoteWords(['etcdctl', ...connection.map(flagText), ...words]);
}

/** Returns the number in a flag or the last operand, or in a field of an HTTP request's body. */
function numberIn(
  { isHttp, argv, flags, words }: ClientLine,
  { flag, fields, base }: { flag?: string; fields: string; base: 10 | 16 },
): bigint | undefined {
  const text = isHttp
    ? new RegExp(`\\b(?:${fields})"?\\s*[:=]+\\s*"?(\\d+)`).exec(argv.join(' '))?.[1]
    : (flags.findLast(({ name }) => name === flag)?.value ?? words.at(-1));
  const number = parseGoInt(text ?? '', isHttp ? 10 : base, 'uint64');
  return number.type === 'ok' ? number.value : undefined;
}

/** Explains a response from the only target, if that member lacks entries that others have. */
function behindNote({ targets, cluster }: Result): TerminalNote | undefined {
  const [target, other] = targets;
  if (target === undefined || other !== undefined || mostCurrent(cluster).includes(target))
    return undefined;
  return { id: 'member-behind', values: { name: target.name }, lines: ['play status'] };
}

function* leaseNote(result: Result): NoteTask {
  const { core, line, output, cluster } = result;
  const unknown: TerminalNote = { id: 'unknown-lease', lines: [etcdctl(line, 'lease', 'list')] };
  // `lock` and `elect` use their own leases.
  if (!line.isHttp && !/^(?:lease|put|txn)$/.test(line.words[0] ?? '')) return undefined;
  const id = numberIn(line, { flag: '--lease', fields: 'ID|lease', base: 16 });
  // The ID came from standard input or a file, so only the response can be checked.
  if (id === undefined) return behindNote(result) === undefined ? unknown : undefined;
  const witness = witnessIn(cluster);
  const leases =
    witness && (yield* inspectMember(witness, { type: 'leases', sample: { ids: [id], limit: 1 } }));
  if (leases?.ids.includes(formatId(id)) === false) return unknown;
  if (!output.includes('expired or revoked')) return leases && behindNote(result);
  return leases === undefined ? unreachableNote(core, line) : { id: 'lease-not-renewed' };
}

function memberIdNote({ core, line, output, cluster }: Result): TerminalNote | undefined {
  const id = numberIn(line, { fields: 'ID|targetID', base: 16 });
  const view = mostCurrent(cluster)[0]?.cluster;
  const listed = view?.members.find((one) => id !== undefined && one.id === formatId(id));
  if (listed?.isLearner === true && output.includes('bad leader transferee'))
    return {
      id: 'learner-cannot-lead',
      lines: [etcdctl(line, 'member', 'promote', listed.id)],
    };
  const wasMember = core.slots.some(
    (slot) => id !== undefined && slot.status?.id === id && slot.cluster?.id === view?.id,
  );
  return listed !== undefined || wasMember
    ? undefined
    : { id: 'unknown-member-id', lines: [etcdctl(line, 'member', 'list')] };
}

function revisionNote(result: Result): TerminalNote | undefined {
  const { line, cluster } = result;
  const wanted = numberIn(line, { flag: '--rev', fields: 'revision', base: 10 });
  const reached = mostCurrent(cluster)[0]?.status?.revision;
  if (reached === undefined) return undefined;
  if (wanted !== undefined && wanted <= reached) return behindNote(result);
  if (wanted === undefined && behindNote(result) !== undefined) return undefined;
  return {
    id: 'future-revision',
    lines: [`${etcdctl(line, 'endpoint', 'status', '-w', 'fields')} | grep Revision`],
  };
}

/** etcd reports the same error for a request without a user and for adding a nameless user. */
function* credentialsNote({ line, cluster }: Result): NoteTask {
  const { isHttp, argv, flags, env } = line;
  const hasCredentials = isHttp
    ? argv.some((word) => /Authorization: *\S/i.test(word))
    : Boolean(flags.find(({ name }) => name === '--user')?.value ?? env['ETCDCTL_USER']);
  const witness = witnessIn(cluster);
  if (hasCredentials || witness === undefined) return undefined;
  if ((yield* inspectMember(witness, { type: 'auth' }))?.enabled !== true) return undefined;
  return isHttp
    ? { id: 'needs-token' }
    : { id: 'needs-user', lines: [quoteWords(argv.toSpliced(1, 0, '--user=root'))] };
}

function* registryNote({ line, cluster }: Result): NoteTask {
  const witness = witnessIn(cluster);
  const range = { key: REGISTRY, rangeEnd: prefixEnd(REGISTRY), revision: 0, limit: 1 };
  const stored = witness && (yield* inspectMember(witness, { type: 'keys', ...range }));
  return stored?.keys.length === 0
    ? { id: 'no-kubernetes-keys', lines: [etcdctl(line, 'get', '', '--prefix', '--keys-only')] }
    : undefined;
}

function fileNote(line: ClientLine, output: string): TerminalNote | undefined {
  const [command, operand, file] = line.words;
  if (command !== 'snapshot' || file === undefined) return undefined;
  const folder = /^(.+)\//.exec(file)?.[1];
  if (operand === 'save')
    return folder !== undefined && output.includes(`${file}.part: no such file`)
      ? missingFolderNote(folder)
      : undefined;
  if (!output.includes(`${file}: no such file`)) return undefined;
  const prepare = folder === undefined ? [] : [quoteWords(['mkdir', '-p', folder])];
  return {
    id: 'missing-snapshot',
    values: { file },
    lines: [...prepare, etcdctl(line, 'snapshot', 'save', file)],
  };
}

/** Selects a note by the command's output, and then checks it against the cluster. */
export function* valueNote(
  core: SimState,
  line: ClientLine,
  output: string,
  code: number,
): NoteTask {
  const [command, operand = ''] = line.words;
  const result = (): Result => {
    const targets = membersAt(core, line);
    const cluster = targets[0] === undefined ? [] : membersKnownTo(core, targets[0]);
    return { core, line, output, targets, cluster };
  };
  if (code === 0 && command === 'get' && /^\/registry(?:\/|$)/.test(operand) && output === '')
    return yield* registryNote(result());
  if (command === 'lease' && /^lease \w+ (?:already expired|expired or revoked)/.test(output))
    return yield* leaseNote(result());
  // The output of other successful commands is the user's data.
  if (code === 0 && !(line.isHttp && output.includes('"code"'))) return undefined;
  if (output.includes('requested lease not found')) return yield* leaseNote(result());
  if (/member not found|bad leader transferee|bad member ID/.test(output))
    return memberIdNote(result());
  if (output.includes('is a future revision')) return revisionNote(result());
  if (output.includes('user name is empty')) return yield* credentialsNote(result());
  return fileNote(line, output);
}
