/** A live cluster on the student's code. */

import { useMemo, useState, useEffect, useReducer, useRef, type JSX } from 'react';
import { elementAt } from '#base/assert.ts';
import { englishRunViewer } from '#i18n/en/run-viewer.ts';
import type {
  LiveConnection,
  LiveAnswer,
  LoadFailure,
  WorkerFailure,
} from '#protocol/build-raft/job.ts';
import type { LiveCommand, LiveOptions, LiveUpdate } from '#protocol/build-raft/live.ts';
import type { Step } from '#protocol/build-raft/run.ts';
import type { TimelineItem } from '#protocol/feed.ts';
import {
  indexRun,
  type MemberRecord,
  type RunIndex,
} from '#web/features/build-raft/replay/drawing/run-index.ts';
import { useSolutionRunner } from '#web/features/build-raft/use-solution-runner.ts';
import type { ClusterViewScene } from '#web/features/cluster/drawing/cluster-view-scene.ts';
import { Button } from '#web/shared/components/Button.tsx';
import { Card } from '#web/shared/components/Card.tsx';
import { Row } from '#web/shared/components/Flex.tsx';
import { Select } from '#web/shared/components/Select.tsx';
import { FailureNotice, RunNotice } from '#web/features/build-raft/live/LiveNotices.tsx';
import { LiveToolbar } from '#web/features/build-raft/live/LiveToolbar.tsx';
import { toMicros } from '#web/features/build-raft/replay/drawing/member-views.ts';
import { describeLatestRequest } from '#web/features/build-raft/replay/events/describe-event.ts';
import { RunViewer } from '#web/features/build-raft/replay/RunViewer.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import type { OnMarks } from '#web/features/build-raft/replay/use-line-marks.ts';
import '#web/features/build-raft/live/live-cluster.css';

interface LiveClusterProps {
  /** The code as it was when the student asked to run it. Use a new `key` for other code. */
  readonly source: string;
  readonly step: Step;
  readonly manualDisk?: boolean;
  /** Receives the line of the student's code to highlight, or undefined for none. */
  readonly onMarks: OnMarks;
}

interface AttemptProps extends LiveClusterProps {
  readonly size: number;
  readonly seed: number;
  readonly onStartOver: (size: number) => void;
}

interface PartitionChange {
  readonly at: number;
  /** The position of the first event after the change. */
  readonly position: number;
  readonly sides: LiveUpdate['partition'];
}

interface LiveRunState {
  readonly index: RunIndex;
  readonly latest: LiveUpdate;
  readonly partitions: readonly PartitionChange[];
}

interface LiveState {
  readonly run?: LiveRunState | undefined;
  /** The history remains visible after a failure. */
  readonly failure?: LoadFailure | WorkerFailure | undefined;
}

/** Most updates only advance the time, so unchanged parts keep their identity. */
function applyAnswer({ run }: LiveState, answer: LiveAnswer): LiveState {
  if (answer.type !== 'update') return { run, failure: answer };
  const { members, events, inFlight, partition: sides, now: at } = answer;
  const known = run?.index.events ?? [];
  const isSame = events.length === 0 && inFlight.length === run?.latest.inFlight.length;
  const index = isSame
    ? run.index
    : indexRun({ members, events: [...known, ...events] }, inFlight, run?.index);
  const partitions = run?.partitions ?? [];
  const isChanged = JSON.stringify(sides) !== JSON.stringify(run?.latest.partition ?? []);
  const change = { at, position: known.length, sides };
  return {
    run: { index, latest: answer, partitions: isChanged ? [...partitions, change] : partitions },
  };
}

interface RunningProps extends AttemptProps, Pick<LiveState, 'failure'> {
  readonly run: LiveRunState;
  readonly send: (command: LiveCommand) => void;
}

const SIZES = [3, 5];
const WHOLE: readonly never[] = [];

function StartOver({ size, onStartOver }: Pick<AttemptProps, 'size' | 'onStartOver'>): JSX.Element {
  const { actions } = useMessages();
  const { live } = useMessages(englishRunViewer);
  return (
    <Row gap={6} wrap>
      <Select
        isCompact
        aria-label={live.size}
        value={size}
        options={SIZES.map((each) => [each, actions.size(each)])}
        onChange={onStartOver}
      />
      <Button onClick={() => onStartOver(size)}>{live.startOver}</Button>
    </Row>
  );
}

interface MemberButtonsProps {
  readonly scene: ClusterViewScene;
  /** The members in the present, to which the buttons apply. */
  readonly members: readonly MemberRecord[];
  readonly onCommand: (command: LiveCommand) => void;
}

/** Each member's Kill or Restart button: beside its name, or in a row if there is no room. */
function MemberButtons({ scene, members, onCommand }: MemberButtonsProps): JSX.Element {
  const { actions } = useMessages();
  return (
    <Row gap={6} wrap className="live-members">
      {members.map(({ name, isUp }, at) => {
        const type = isUp ? 'kill' : 'restart';
        const label = `${actions[type]} ${name}`;
        const onClick = (): void => onCommand({ type, member: name });
        const box = scene.members[at]?.label.button;
        if (box === undefined)
          return (
            <Button key={name} actsOnce onClick={onClick}>
              {label}
            </Button>
          );
        const { left, top, right, bottom } = box;
        return (
          <Button
            key={name}
            variant="plain"
            actsOnce
            className="kill-button"
            style={{ left, top, width: right - left, height: bottom - top }}
            data-hidden={scene.members[at]?.hidesButton || undefined}
            aria-label={label}
            onClick={onClick}
          >
            <span>{actions[type]}</span>
          </Button>
        );
      })}
    </Row>
  );
}

function Running({
  run,
  failure,
  send,
  step,
  onMarks,
  size,
  onStartOver,
}: RunningProps): JSX.Element {
  const { index, latest, partitions } = run;
  /** Undefined follows the present. */
  const [selected, setSelected] = useState<number>();
  const select = (id: number): void => setSelected(id === index.events.at(-1)?.id ? undefined : id);
  // The past cannot be changed, so every action returns to the present.
  const act = (command: LiveCommand): void => {
    setSelected(undefined);
    send(command);
  };
  const marks = useMemo(
    () =>
      partitions.map(({ at, sides }): TimelineItem => ({
        type: 'mark',
        kind: sides.length > 0 ? 'cut' : 'heal',
        at: toMicros(at),
        label: sides.join(' | '),
      })),
    [partitions],
  );
  const text = useMessages(englishRunViewer);
  const result = useMemo(() => describeLatestRequest(index.events, text), [index.events, text]);
  const shown = index.positions.get(selected ?? -1) ?? Infinity;
  const hasEnded = latest.end !== undefined || failure !== undefined;
  const { members } = elementAt(index.records, index.records.length - 1);
  const head = {
    now: latest.now,
    onPlay: (watchMs: number) => send({ type: 'play', watchMs }),
    onStep: () => send({ type: 'step' }),
  };
  const toolbar = (
    <>
      <LiveToolbar latest={latest} hasReads={step >= 5} hasEnded={hasEnded} onCommand={act}>
        <StartOver size={size} onStartOver={onStartOver} />
      </LiveToolbar>
      <p className="live-result" role="status">
        {!hasEnded && result}
      </p>
      {failure === undefined ? (
        <RunNotice latest={latest} members={members} step={step} onSelectEvent={select} />
      ) : (
        <FailureNotice failure={failure} onMarks={onMarks} />
      )}
    </>
  );
  return (
    <RunViewer
      index={index}
      violation={latest.end === 'full' ? undefined : latest.end}
      blame={latest.blame}
      selectedEvent={selected}
      onSelectEvent={select}
      onMarks={onMarks}
      live={{
        head: hasEnded ? undefined : head,
        partition: partitions.findLast(({ position }) => position <= shown)?.sides ?? WHOLE,
        marks,
        toolbar,
        renderControls: (scene) =>
          !hasEnded && <MemberButtons scene={scene} members={members} onCommand={act} />,
      }}
    />
  );
}

/** Runs a live cluster in a worker for as long as the component is mounted. */
function useLiveRun(
  source: string,
  { step, manualDisk, size, seed }: LiveOptions,
): readonly [LiveState, (command: LiveCommand) => void] {
  const { startLive } = useSolutionRunner();
  const [state, receive] = useReducer(applyAnswer, {});
  const connection = useRef<LiveConnection>(undefined);
  const unanswered = useRef(0);
  useEffect(() => {
    const opened = startLive(source, { step, manualDisk, size, seed });
    connection.current = opened;
    void opened.started.then(receive);
    return opened.close;
  }, [startLive, source, step, manualDisk, size, seed]);
  const send = async (command: LiveCommand): Promise<void> => {
    // A slow solution plays more slowly, instead of building up a queue.
    if (connection.current === undefined || (command.type === 'play' && unanswered.current > 0))
      return;
    unanswered.current++;
    receive(await connection.current.send(command));
    unanswered.current--;
  };
  return [state, (command) => void send(command)];
}

function Attempt(props: AttemptProps): JSX.Element {
  const { live } = useMessages(englishRunViewer);
  const [{ run, failure }, send] = useLiveRun(props.source, props);
  if (run !== undefined) return <Running {...props} run={run} failure={failure} send={send} />;
  return (
    <div className="run-viewer">
      <Card as="section" padding="normal" className="live-waiting">
        {failure === undefined ? (
          <p className="quiet" role="status">
            {live.starting}
          </p>
        ) : (
          <FailureNotice failure={failure} onMarks={props.onMarks} />
        )}
        {failure?.type === 'worker-failed' && <StartOver {...props} />}
      </Card>
    </div>
  );
}

/** Renders the same two grid items as `Replay`. */
export function LiveCluster(props: LiveClusterProps): JSX.Element {
  const [{ size, seed }, setAttempt] = useState({ size: 3, seed: 1 });
  const startOver = (next: number): void => setAttempt({ size: next, seed: seed + 1 });
  return <Attempt key={seed} {...props} size={size} seed={seed} onStartOver={startOver} />;
}
