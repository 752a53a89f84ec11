/**
 * Hooks for the data views: queries that track the run, the target member, and the commands behind
 * the buttons.
 */

import { useEffect, useRef, useState } from 'react';
import { byteId } from '#protocol/data/byte-text.ts';
import type { ResponseFor, DataFlags, DataQuery } from '#protocol/data/data.ts';
import type { DataView } from '#protocol/data/data-view.ts';
import { compareAndSwapLine, putLine } from '#protocol/data/key-commands.ts';
import type { MemberView } from '#protocol/frame.ts';
import { selectedMember } from '#protocol/selection.ts';
import { etcdctlLine } from '#web/store/command-lines.ts';
import {
  lastShownRun,
  type RemotePut,
  type RunPurpose,
  type RunState,
} from '#web/store/data-state.ts';
import { failoverOrder } from '#web/store/requests/request-target.ts';
import { loginOf } from '#web/store/run-as.ts';
import { historyId } from '#web/store/shown-moment.ts';
import { useActions, usePage, useAppState } from '#web/shared/hooks/playground-context.ts';
import { dataMemberOf } from '#web/store/data-member.ts';

/** Minimum interval between queries. */
const REFETCH_MS = 200;

/** Serializes a query as an ID. Queries with the same ID have the same result. */
const queryId = (query: DataQuery | undefined): string =>
  query === undefined
    ? ''
    : Object.entries(query)
        .map(
          ([name, value]) =>
            `${name}=${value instanceof Uint8Array ? byteId(value) : String(value)}`,
        )
        .join('\n');

/** Returns a number that changes when a different run or real cluster is shown. */
export const useGeneration = (): number | undefined =>
  useAppState(({ frame }) => frame?.run.generation);

/**
 * When a read is repeated: `store` when any member's store changes, `time` as time passes, and a
 * number when that number changes. It is always repeated when a member restarts or compacts, and
 * on a jump to another branch or time.
 */
type Follows = 'store' | 'time' | number;

/**
 * Returns the newest result of `read`, which runs again as the cluster changes, one call at a time.
 * @param subject results for a different subject or cluster are not returned
 * @param detail repeats the read when it changes, but keeps the previous result meanwhile
 */
export function useLive<T>(
  subject: string,
  read: (() => Promise<T>) | undefined,
  follows: Follows,
  detail: number | string = 0,
): T | undefined {
  const { source } = usePage().playground;
  const id = `${useGeneration()} ${subject}`;
  const [result, setResult] = useState<{ readonly id: string; readonly value: T }>();
  const isActive = read !== undefined;
  const version = useAppState((state) => {
    const { frame } = state;
    if (frame === undefined || !isActive) return '';
    const members = frame.members
      .map((m) => `${m.compactRevision}.${m.life}.${m.incarnation}`)
      .join(' ');
    const changes =
      typeof follows === 'number'
        ? follows
        : frame.members.map((m) => `${m.revision}.${m.role}`).join(' ');
    return `${historyId(state)} ${members} ${changes} ${follows === 'time' ? frame.now : ''}`;
  });
  const latest = useRef({ id, read, wanted: '', busy: false, askedAt: 0 });
  useEffect(() => {
    latest.current.id = id;
    latest.current.read = read;
  });
  useEffect(() => {
    const state = latest.current;
    state.wanted = `${id} ${version} ${detail} ${isActive}`;
    const ask = (): void => {
      if (state.read === undefined || state.busy) return;
      const { id: asked, wanted } = state;
      state.busy = true;
      state.askedAt = performance.now();
      state
        .read()
        .then((value) => {
          setResult({ id: asked, value });
        })
        .catch(() => undefined) // Engine failures have their own banner.
        .finally(() => {
          state.busy = false;
          if (state.wanted !== wanted)
            setTimeout(ask, Math.max(0, state.askedAt + REFETCH_MS - performance.now()));
        });
    };
    const timer = setTimeout(ask, Math.max(0, state.askedAt + REFETCH_MS - performance.now()));
    return () => {
      clearTimeout(timer);
    };
  }, [source, id, version, detail, isActive]);
  return isActive && result?.id === id ? result.value : undefined;
}

/** Returns the newest answer to a query, or undefined before the first. */
export function useData<Q extends DataQuery>(
  query: Q | undefined,
  follows: Follows = 'store',
  detail = 0,
): ResponseFor<Q> | undefined {
  const { source } = usePage().playground;
  return useLive(
    queryId(query),
    query === undefined ? undefined : () => source.ask(query),
    follows,
    detail,
  );
}

/** Returns the data source's capabilities beyond etcd's API. */
export function useFlags(): DataFlags {
  return usePage().playground.source.flags;
}

/** Returns whether changes go to a real cluster, where rewinding cannot undo them. */
export const useIsRealCluster = (): boolean => !useFlags().internals;

export const useDataMember = (): MemberView | undefined => useAppState(dataMemberOf);

export interface ViewCommands {
  /** Builds an etcdctl command for the target member. */
  readonly etcdctl: (...words: readonly string[]) => string;
  /** Builds an etcdctl command for a different member. */
  readonly etcdctlAt: (clientUrl: string, ...words: readonly string[]) => string;
  /** `NAME:PASSWORD` for a command other than etcdctl, or empty for no user. */
  readonly login: string;
  /** Runs a command and echoes it. */
  readonly run: (line: string, purpose?: RunPurpose) => number;
  /** Puts a key. On a real cluster, that is a compare-and-swap unless the user overwrites. */
  readonly put: (put: RemotePut) => number;
  readonly last: RunState | undefined;
  /**
   * Returns whether a command ran with the user and the endpoint that are selected now. A result
   * that is shown without its command would otherwise seem to be theirs.
   */
  readonly isCurrent: (run: RunState) => boolean;
}

/**
 * Returns a builder for commands that run until they are stopped. They get every endpoint, so that
 * they outlast the member that the views happen to read.
 * @param chosen the only member to connect to, if the user asked for one
 */
export function useStreamEtcdctl(chosen = ''): ViewCommands['etcdctl'] {
  // A string keeps the component from rendering with every frame.
  const urls = useAppState(({ frame }) => {
    if (frame === undefined) return '';
    const only = frame.members.find(({ name }) => name === chosen);
    const members = only === undefined ? failoverOrder(frame) : [only];
    return members.flatMap(({ clientUrl }) => clientUrl || []).join(' ');
  });
  const login = useAppState(loginOf);
  return (...words) => etcdctlLine(urls.split(' '), words, login);
}

/** Returns helpers to build and run a view's commands. */
export function useViewCommands(view: DataView): ViewCommands {
  const member = useDataMember();
  const { runLine } = useActions();
  const last = useAppState((state) =>
    lastShownRun(state, (each) => each.view === view && each.listsKeys !== true),
  );
  const url = member?.clientUrl ?? '';
  const isReal = useIsRealCluster();
  const { store } = usePage().playground;
  const login = useAppState(loginOf);
  const etcdctlAt: ViewCommands['etcdctlAt'] = (at, ...words) => etcdctlLine([at], words, login);
  const etcdctl: ViewCommands['etcdctl'] = (...words) => etcdctlAt(url, ...words);
  const chosen = useAppState(({ data, selected }) => data.member ?? selectedMember(selected));
  const run: ViewCommands['run'] = (line, purpose) => {
    // Pressing a button again before its result arrives must not send the change twice.
    const state = store.getState();
    const recent = isReal ? state.data.runs : [lastShownRun(state, (one) => one.view === view)];
    const pending = recent.find(
      (one) => one?.output.busy === true && one.line === line && one.listsKeys !== true,
    );
    const sender = { login, member: member?.name, chosen };
    return pending?.id ?? runLine(view, line, { ...purpose, sender });
  };
  return {
    etcdctl,
    etcdctlAt,
    login,
    run,
    put: (put) =>
      run(
        isReal && put.isOverwrite !== true
          ? compareAndSwapLine(etcdctl, put)
          : putLine(etcdctl, put.key, put.value, put.lease),
        isReal ? { put } : undefined,
      ),
    last,
    // The default member follows the leader, and an election must not hide a result.
    isCurrent: ({ sender }) =>
      sender?.login === login && (sender.member === member?.name || sender.chosen === chosen),
  };
}
