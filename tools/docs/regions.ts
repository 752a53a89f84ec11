/** The parts of the reference that are generated from the source. */

import { CRASH_POINT_NAMES, type CrashPoint } from '#etcd/server/contract/crash-points.ts';
import { USAGE } from '#node/cli/playground/arguments.ts';
import { SUBCOMMANDS } from '#node/cli/subcommand-table.ts';
import { TUTORIAL_SECTIONS } from '#node/tutorials/examples.ts';
import { EVENT_KINDS } from '#sim/conditions/moment-events.ts';
import { SHELL_HELP } from '#terminal/shell/commands/shell-help.ts';
import { english } from '#i18n/en/page.ts';
import { commandLabel, COMMANDS, PAGE_COMMANDS } from '#web/shared/commands/page-commands.ts';

import type { Regions } from './pages.ts';

/** Kept out of the engine so that the text does not count toward the workers' bundle size. */
const CRASH_POINT_PLACES: Readonly<Record<CrashPoint, string>> = {
  raftBeforeSave: 'Before writing entries and hard state',
  walBeforeSync: 'After the write, before the fsync',
  walAfterSync: 'After the fsync',
  raftAfterSave: 'After the save, before acknowledging it',
  raftBeforeLeaderSend: 'Before a leader sends messages, which precedes its save',
  raftBeforeFollowerSend: 'Before a follower responds, which follows its save',
  raftBeforeSaveSnap: 'Around saving a received snapshot',
  raftAfterSaveSnap: 'Around saving a received snapshot',
  raftBeforeApplySnap: 'Around applying the snapshot to the Raft log',
  raftAfterApplySnap: 'Around applying the snapshot to the Raft log',
  applyBeforeOpenSnapshot: 'Before the snapshot replaces the store',
  raftAfterWALRelease: 'After releasing old WAL segments',
  playBeforeApply: 'Around applying entries, before responding to the client',
  playAfterApply: 'Around applying entries, before responding to the client',
  beforeApplyOneConfChange: 'Around applying a membership change',
  playAfterApplyOneConfChange: 'Around applying a membership change',
  beforeCommit: 'Around a backend commit',
  afterCommit: 'Around a backend commit',
  compactBeforeCommitScheduledCompact: 'Before recording a scheduled compaction',
  compactBeforeCommitBatch: 'Around a compaction batch',
  compactAfterCommitBatch: 'Around a compaction batch',
  compactBeforeSetFinishedCompact: 'Around marking a compaction as finished',
  compactAfterSetFinishedCompact: 'Around marking a compaction as finished',
  defragBeforeCopy: 'Around copying the database during defragmentation',
  defragBeforeRename: 'Around copying the database during defragmentation',
};

const code = (text: string): string => `\`${text}\``;
const codeBlock = (text: string): string => `\`\`\`text\n${text.trimEnd()}\n\`\`\``;
const wrap = (text: string): string => text.replaceAll(/(.{1,100})(?: |$)/g, '$1\n').trimEnd();

type Row = readonly [string, string];

function table(head: Row, rows: readonly Row[]): string {
  const line = (row: Row): string => `| ${row.join(' | ')} |`;
  return [line(head), '|---|---|', ...rows.map(line)].join('\n');
}

/** Points with the same description share a row. */
function crashPoints(): string {
  const places = new Set(CRASH_POINT_NAMES.map((name) => CRASH_POINT_PLACES[name]));
  const rows = [...places].map((place): Row => {
    const names = CRASH_POINT_NAMES.filter((name) => CRASH_POINT_PLACES[name] === place);
    return [names.map(code).join(', '), place];
  });
  return table(['Point', 'Location'], rows);
}

function shortcuts(): string {
  const rows = PAGE_COMMANDS.flatMap((id): Row[] => {
    const { key } = COMMANDS[id];
    return key === undefined ? [] : [[code(key), commandLabel(id, english)]];
  });
  return table(['Key', 'Action'], rows);
}

function tutorialResults(): string {
  const examples = TUTORIAL_SECTIONS.flatMap((section) => section.examples);
  const working = examples.filter(({ outcome }) => outcome === 'works');
  const silent = working.filter(({ says }) => says.length === 0).length;
  return wrap(
    `Of the ${examples.length} examples, ${working.length - silent} print the expected text, and ` +
      `${silent} are setup steps with no output to check. ` +
      'The rest, such as downloads and builds, print an explanation.',
  );
}

const subcommandHelp = await Promise.all(
  SUBCOMMANDS.map(async ({ name, load }): Promise<Row> => [
    `${name}-help`,
    codeBlock((await load()).help),
  ]),
);

export const REGIONS: Regions = {
  'cli-help': codeBlock(USAGE),
  ...Object.fromEntries(subcommandHelp),
  'crash-points': crashPoints(),
  'event-kinds': wrap(EVENT_KINDS.map(code).join(', ')),
  'shell-help': codeBlock(SHELL_HELP),
  shortcuts: shortcuts(),
  'tutorial-results': tutorialResults(),
};
