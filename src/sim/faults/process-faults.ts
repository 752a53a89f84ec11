/** Faults in member and client processes. */

import * as v from 'valibot';

import type { EventId } from '#base/brand.ts';
import type { FaultMenuEntry } from '#base/fault-menu-entry.ts';
import { PROFILE_CHOICES_TEXT, profileOfVersion } from '#base/etcd-version.ts';
import { goQuote } from '#base/text/go-quote.ts';
import {
  CRASH_POINT_NAMES,
  isCrashPoint,
  type CrashPoint,
} from '#etcd/server/contract/crash-points.ts';
import { flagText } from '#terminal/play/play-flags.ts';
import { readNodes } from '#terminal/play/play-nodes.ts';
import { profileSchema } from '#sim/run/options.ts';
import { killClient } from '#sim/clients/process.ts';
import {
  defineFault,
  flag,
  nodeRef,
  nodes,
  on,
  onMembers,
  onMembersOrClients,
  syntaxError,
} from '#sim/faults/definition.ts';
import {
  armMember,
  disarmMember,
  freezeClient,
  freezeMember,
  killMember,
  terminateMember,
  thawClient,
  thawMember,
} from '#sim/faults/process-control.ts';
import {
  isFrozen,
  isRunning,
  mustBeUp,
  planEach,
  planMembers,
  refuseClient,
} from '#sim/faults/targets.ts';
import { formatFaultSettings } from '#sim/run/format-settings.ts';
import { hasCorrection } from '#base/compatibility-level.ts';
import { checkRestart, restartSimMember } from '#sim/faults/launch.ts';
import type { NamedActor } from '#sim/state/names.ts';
import { ok, planError } from '#sim/state/plan.ts';
import { getOrCreateClient, nowOf, type SimState } from '#sim/state/sim-state.ts';
import { clientsInGroup } from '#sim/state/client-groups.ts';

/** Maximum length of a crash reason, in UTF-16 code units. */
const CRASH_REASON_MAX = 300;
const CRASH_POINT_NAME = /^\w{1,64}$/;

/** The crash points in the menu, in the order a log entry passes through them. */
const MENU_CRASH_POINTS: readonly CrashPoint[] = [
  'raftBeforeSave',
  'walBeforeSync',
  'raftAfterSave',
  'raftBeforeLeaderSend',
  'raftBeforeFollowerSend',
  'playBeforeApply',
  'playAfterApply',
  'beforeCommit',
  'afterCommit',
  'raftBeforeApplySnap',
];

const kill = defineFault({
  type: 'kill',
  help: [
    'play kill NODE… [--power-loss]                 kill the process; --power-loss also drops unsynced writes',
    'play kill NODE… --term                         graceful shutdown',
    'play kill NODE… --at POINT [--power-loss]      die at a crash point: raftBeforeSave, walBeforeSync, raftAfterSave,',
    '         raftBeforeLeaderSend, raftBeforeFollowerSend, playBeforeApply, beforeCommit … (docs/reference/play.md has all)',
  ],
  menu: [
    { id: 'kill', when: ['running'] },
    { id: 'power-loss', label: 'powerLoss', flags: '--power-loss', when: ['running'] },
    ...MENU_CRASH_POINTS.map((point): FaultMenuEntry => ({
      id: point,
      verbatim: true,
      flags: `--at ${point}`,
      submenu: 'crash',
      group: 1,
    })),
  ],
  fields: {
    nodes,
    /** Whether unsynced writes are lost. Otherwise only the process dies. */
    powerLoss: v.boolean(),
    /** Defers the kill until the member next reaches this crash point. */
    at: flag('at', 'text', v.pipe(v.string(), v.regex(CRASH_POINT_NAME, 'not a name'))),
    /** Sends SIGTERM, so a leader transfers leadership first. */
    term: flag('term', 'switch', on),
  },
  flags: { 'power-loss': 'switch' },
  parse: ({ words, flags }, head, context) => {
    const read = readNodes(words, head, context, flags.has('at') ? [] : context?.clients);
    return read.type === 'error' ? read : { ...read, powerLoss: flags.get('power-loss') === true };
  },
  checkFlags({ powerLoss, at, term }) {
    if (at !== undefined && !CRASH_POINT_NAME.test(at))
      return `${goQuote(at)} is not a valid name for a crash point`;
    return term === true && (powerLoss || at !== undefined)
      ? '--term cannot be combined with --power-loss or --at'
      : undefined;
  },
  format: (command, flags) => [
    ...command.nodes,
    ...flags,
    ...(command.powerLoss ? ['--power-loss'] : []),
  ],
  plan(core, { nodes: refs, powerLoss, at, term }) {
    if (at === undefined)
      return planEach(core, refs, 'kill', isRunning, 'is not running', (target, cause) => {
        if (target.type === 'client') killClient(core, target.client, cause);
        else if (term === true) terminateMember(target.slot, cause);
        else killMember(core, target.slot, powerLoss, cause);
      });
    if (!isCrashPoint(at))
      return planError(
        `no crash point ${JSON.stringify(at)}: choose from ${CRASH_POINT_NAMES.join(', ')}`,
      );

    return planMembers(core, refs, 'kill', mustBeUp, (slot, cause) =>
      armMember(core, slot, at, powerLoss, cause),
    );
  },
  active(_, target) {
    const armed = target.type === 'member' ? target.slot.armed : undefined;
    return armed === undefined
      ? []
      : [`kill at ${armed.point}${armed.powerLoss ? ' power-loss' : ''}`];
  },
  heal(core, target, cause) {
    if (target.type === 'member' && target.slot.life === 'up')
      disarmMember(core, target.slot, cause);
  },
  healsLast: true,
});

/**
 * Crashes each member with a failed assertion, as a bug would, or for a `reason` outside the run,
 * such as losing its worker.
 */
const crash = defineFault({
  type: 'crash',
  help: ['play crash NODE… [--reason TEXT]               fail an assertion in the process'],
  menu: [{ id: 'assertion', label: 'failAssertion', submenu: 'crash' }],
  fields: {
    nodes,
    reason: flag(
      'reason',
      'text',
      v.pipe(v.string(), v.minLength(1), v.maxLength(CRASH_REASON_MAX)),
    ),
  },
  ...onMembers,
  plan: (core, command) =>
    planMembers(core, command.nodes, 'crash', mustBeUp, (slot, cause) =>
      slot.inbox.push({ type: 'fail-assertion', reason: command.reason, cause }),
    ),
});

/** `etcd` restarts with a different release, stopping the member first if it is running. */
const restart = defineFault({
  type: 'restart',
  help: [
    'play restart|freeze|thaw|wipe NODE…            start again, suspend, resume, erase the disk; NODE: etcd-1, 1, leader, followers, all',
    'play restart NODE… --etcd 3.6                  change the etcd version',
    'play restart NODE… --stable-flags              replace the --experimental-* flags, which etcd 3.7 rejects',
  ],
  menu: [{ id: 'restart', when: ['stopped'] }],
  fields: {
    nodes,
    etcd: flag('etcd', 'text', profileSchema),
    stableFlags: flag('stable-flags', 'switch', on),
  },
  ...onMembers,
  parse({ words, flags }, head, context) {
    const read = readNodes(words, head, context);
    const version = flagText(flags, 'etcd');
    if (read.type === 'error' || version === undefined) return read;
    const etcd = profileOfVersion(version);
    return etcd === undefined
      ? syntaxError(
          `--etcd: the value must be ${PROFILE_CHOICES_TEXT}, not ${goQuote(version)}`,
          head.column,
        )
      : { ...read, etcd };
  },
  plan: (core, command) =>
    planMembers(
      core,
      command.nodes,
      'restart',
      (slot) => checkRestart(slot, command),
      (slot, cause) => {
        // To real clients, an upgrade is a graceful stop.
        if (slot.life === 'up') slot.terminatedAs = slot.startedAs;
        if (slot.life === 'up' || slot.life === 'frozen') killMember(core, slot, false, cause);
        restartSimMember(core, slot, cause, command);
      },
    ),
  disrupts: () => false,
});

const freeze = defineFault({
  type: 'freeze',
  // The help for `restart` covers this fault.
  help: [],
  menu: [{ id: 'freeze', when: ['up'] }],
  fields: { nodes },
  ...onMembersOrClients,
  plan: (core, command) =>
    planEach(
      core,
      command.nodes,
      'freeze',
      (t) => isRunning(t) && !isFrozen(t),
      'is stopped or already frozen',
      (target, cause) =>
        target.type === 'member'
          ? freezeMember(core, target.slot, cause)
          : freezeClient(core, target.client, cause),
    ),
  heal(core, target, cause) {
    if (isFrozen(target)) thawTarget(core, target, cause);
  },
  healsLast: true,
});

const thaw = defineFault({
  type: 'thaw',
  // The help for `restart` covers this fault.
  help: [],
  menu: [{ id: 'thaw', when: ['frozen'] }],
  fields: { nodes },
  ...onMembersOrClients,
  plan: (core, command) =>
    planEach(core, command.nodes, 'thaw', isFrozen, 'is not frozen', (target, cause) =>
      thawTarget(core, target, cause),
    ),
  disrupts: () => false,
});

function thawTarget(core: SimState, target: NamedActor, cause: EventId): void {
  if (target.type === 'member') thawMember(core, target.slot, cause);
  else thawClient(core, target.client, cause);
}

/** Takes a Raft snapshot now and frees the log behind it. */
const trim = defineFault({
  type: 'trim',
  help: [
    'play trim NODE…                                take a Raft snapshot now and delete the log behind it',
  ],
  fields: { nodes },
  ...onMembers,
  plan: (core, command) =>
    planMembers(core, command.nodes, 'trim', mustBeUp, (slot, cause) =>
      slot.inbox.push({ type: 'trim', cause }),
    ),
  disrupts: () => false,
});

/** Sets how a client handles unanswered requests. The client is created if needed. */
const client = defineFault({
  type: 'client',
  help: [
    'play client CLIENT --retry none|blind          blind also retries unknown outcomes; kill, freeze, thaw, isolate,',
    '         link and clock take clients too',
  ],
  fields: { client: nodeRef, retry: v.picklist(['none', 'blind']) },
  flags: { retry: 'text' },
  parse({ words, flags }, head, context) {
    const [name, extra] = words;
    if (name === undefined)
      return syntaxError('play client needs a client: play client you --retry blind', head.column);
    if (extra !== undefined)
      return syntaxError(
        `play client takes one client, so remove ${goQuote(extra.text)} from the command`,
        extra.column,
      );
    if (!/^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/.test(name.text))
      return syntaxError(`${goQuote(name.text)} is not a valid name for a client`, name.column);
    if (context?.members.includes(name.text) === true)
      return syntaxError(`${name.text} is a member, not a client`, name.column);
    const retry = flagText(flags, 'retry');
    if (retry !== 'none' && retry !== 'blind')
      return syntaxError(
        `play client needs --retry none or --retry blind${retry === undefined ? '' : `, not ${goQuote(retry)}`}`,
        head.column,
      );
    return { type: 'ok', client: name.text, retry } as const;
  },
  format: (command) => [command.client, '--retry', command.retry],
  plan(core, { client: name, retry }) {
    const refusal = refuseClient(core, name);
    if (refusal !== undefined) return planError(refusal);
    return ok((cause) => {
      const changed = getOrCreateClient(core, name);
      if (hasCorrection(core.options, 'declaredGroups')) changed.namesGroup = true;
      for (const each of [changed, ...clientsInGroup(core, name)]) each.retry = retry;
      core.events.emit('client-changed', nowOf(core), cause, {
        client: changed.actor,
        setting: formatFaultSettings({ retry }),
      });
    });
  },
  disrupts: () => false,
});

// A frozen member is thawed before its crash point is disarmed, so `freeze` precedes `kill`.
export const PROCESS_FAULTS = [freeze, thaw, kill, crash, restart, trim, client];
