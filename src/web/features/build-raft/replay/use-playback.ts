/** Moves through a run's events, by hand or in animation. */

import { useEffect, useEffectEvent, useState, type KeyboardEvent, type RefObject } from 'react';
import { elementAt } from '#base/assert.ts';
import type { RunEvent } from '#protocol/build-raft/run.ts';
import { useKeyAfterClick } from '#web/shared/commands/pointer-focus.ts';
import { useMedia } from '#web/shared/hooks/use-media.ts';

export const SPEEDS = { slow: 0.4, normal: 1, fast: 4, fastest: 20 } as const;
export type Speed = keyof typeof SPEEDS;

/** The end of a run that is still going. */
export interface LiveHead {
  /** In virtual ms. */
  readonly now: number;
  readonly onPlay: (watchMs: number) => void;
  readonly onStep: () => void;
}

interface PlaybackOptions {
  readonly events: readonly RunEvent[];
  readonly position: number;
  readonly onPosition: (position: number) => void;
  /** Each new value starts playback from the selected event. */
  readonly playedAt: number | undefined;
  readonly head: LiveHead | undefined;
  /** Time stands still while this element is out of view. */
  readonly view: RefObject<HTMLElement | null>;
}

export interface Playback {
  readonly position: number;
  /** The displayed time, in virtual ms. */
  readonly now: number;
  readonly isPlaying: boolean;
  readonly speed: Speed;
  readonly setSpeed: (speed: Speed) => void;
  readonly toggle: () => void;
  /** Pauses at an event. Beyond the last one, a live run takes a step. */
  readonly goTo: (position: number) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** A longer gap between animation frames means that the page was not being watched, in ms. */
const FRAME_MAX_MS = 100;
const PAGE_EVENTS = 10;

/** Returns the real time spent between two events. Long waits are cut short. */
const watchMsOf = (gapMs: number): number => 500 + Math.min(1000, 4 * gapMs);

/** Returns a speed at which a recorded run takes less than about a minute. */
function speedFor({ length }: readonly RunEvent[]): Speed {
  if (length <= 60) return 'normal';
  return length <= 240 ? 'fast' : 'fastest';
}

/** Calls `onFrame` with the elapsed time on each animation frame while the view can be seen. */
function useFrames(
  isActive: boolean,
  view: PlaybackOptions['view'],
  onFrame: (ms: number) => void,
): void {
  const tick = useEffectEvent(onFrame);
  useEffect(() => {
    const element = view.current;
    if (!isActive || element === null) return undefined;
    let request = 0;
    const schedule = (previous?: number): void => {
      request = requestAnimationFrame((time) => {
        schedule(time);
        if (previous !== undefined) tick(Math.min(FRAME_MAX_MS, time - previous));
      });
    };
    const observer = new IntersectionObserver((entries) => {
      cancelAnimationFrame(request);
      if (entries.at(-1)?.isIntersecting === true) schedule();
    });
    observer.observe(element);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(request);
    };
  }, [isActive, view]);
}

export function usePlayback({
  events,
  position,
  onPosition,
  playedAt,
  head,
  view,
}: PlaybackOptions): Playback {
  const [isLive] = useState(head !== undefined);
  const [chosenSpeed, setSpeed] = useState<Speed>();
  const speed = chosenSpeed ?? (isLive ? 'normal' : speedFor(events));
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  /** While playing: the event reached, and the fraction of the way to the next one. */
  const [progress, setProgress] = useState(head && { position, fraction: 0 });
  const last = events.length - 1;
  // Playback ends with the run, or when another part of the page selects an event.
  const isPlaying =
    progress !== undefined &&
    (position < last ? progress.position === position : head !== undefined);
  if (progress !== undefined && !isPlaying) setProgress(undefined);
  const [seenPlayedAt, setSeenPlayedAt] = useState<number>();
  if (playedAt !== undefined && playedAt !== seenPlayedAt) {
    setSeenPlayedAt(playedAt);
    setProgress({ position, fraction: 0 });
  }
  const gapAfter = (at: number): number => elementAt(events, at + 1).at - elementAt(events, at).at;
  const fraction = isPlaying ? progress.fraction : 0;

  useFrames(isPlaying, view, (ms) => {
    if (position === last) return head?.onPlay(ms * SPEEDS[speed]);
    let reached = position;
    let spent = fraction * watchMsOf(gapAfter(reached)) + ms * SPEEDS[speed];
    while (reached < last && spent >= watchMsOf(gapAfter(reached)))
      spent -= watchMsOf(gapAfter(reached++));
    setProgress({
      position: reached,
      fraction: reached < last ? spent / watchMsOf(gapAfter(reached)) : 0,
    });
    if (reached !== position) onPosition(reached);
  });

  const goTo = (target: number): void => {
    setProgress(undefined);
    if (target > last && position === last) head?.onStep();
    else onPosition(Math.max(0, Math.min(last, target)));
  };
  const toggle = (): void => {
    if (isPlaying) return setProgress(undefined);
    const start = position === last && head === undefined ? 0 : position;
    setProgress({ position: start, fraction: 0 });
    onPosition(start);
  };
  useKeyAfterClick(' ', (event, clicked) => {
    // Space scrolls the text beside the replay. The buttons there lead into the replay.
    if (clicked.closest('.raft-panel, .raft-tests') && !clicked.closest('button')) return;
    event.preventDefault();
    event.stopPropagation();
    toggle();
  });
  const onKeyDown = (event: KeyboardEvent): void => {
    // A list goes forward in time downward, and a slider upward.
    const down = event.currentTarget.role === 'slider' ? -1 : 1;
    const targets: Readonly<Record<string, number>> = {
      ArrowLeft: position - 1,
      ArrowRight: position + 1,
      ArrowUp: position - down,
      ArrowDown: position + down,
      PageUp: position - down * PAGE_EVENTS,
      PageDown: position + down * PAGE_EVENTS,
      Home: 0,
      End: last,
    };
    const target = targets[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (target === undefined && event.key !== ' ') return;
    event.preventDefault();
    if (target === undefined) toggle();
    else goTo(target);
  };

  const { at } = elementAt(events, position);
  // With reduced motion, the time jumps from one event to the next.
  const shown = isStill ? 0 : fraction;
  const now = position < last ? at + shown * gapAfter(position) : (head?.now ?? at);
  return { position, now, isPlaying, speed, setSpeed, toggle, goTo, onKeyDown };
}
