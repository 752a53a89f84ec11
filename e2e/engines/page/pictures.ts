/** The part of the journey that checks the geometry of zoomed and scaled pictures. */
import { hitRow, misplacedMembers, shareOfWidth } from './geometry.ts';
import type { User } from './user.ts';

const PROJECTORS = [
  [1280, 720],
  [1920, 1080],
] as const;

const membersInPlace = (user: User, view: string, count: number): Promise<void> =>
  user.seesNo(`misplaced members in ${view}`, (page) => misplacedMembers(page, count));

/** Clicks halfway between the start and the playhead, which must then be under the pointer. */
async function timeline(user: User): Promise<void> {
  const drawing = await user.find('.timeline-drawing');
  await user.find('.playhead');
  const slider = await user.find('.timeline-slider');
  // The timeline renders later than the rest of a new layout.
  await user.until(
    'the timeline to fill its place',
    () => Math.abs(Number(drawing.getAttribute('width')) - slider.clientWidth) <= 1,
  );
  const share = shareOfWidth(await user.find('.playhead'), drawing) / 2;
  const { left, right, y } = await user.until('the timeline', () => hitRow(drawing));
  const { seconds } = user;
  user.points(['mousedown', 'mouseup'], left + share * (right - left), y);
  await user.until('an earlier time', () => user.seconds < seconds);
  await user.seesNo('gap between the pointer and the playhead', (page) => {
    const playhead = page.querySelector('.playhead');
    const gap = playhead && (shareOfWidth(playhead, drawing) - share) * (right - left);
    return gap !== null && Math.abs(gap) < 3
      ? []
      : [
          `${gap} px after a click at ${share} of ${left}–${right}, from ${seconds} to ${user.seconds} s`,
        ];
  });
}

async function spotlight(user: User): Promise<void> {
  await user.press('Spotlight');
  const light = await user.find('.spotlight');
  for (const name of ['etcd-1', 'etcd-2', 'etcd-3']) {
    const disc = await user.find(`[data-member="${name}"] .disc`);
    await user.until(`the light on ${name}`, () => {
      const row = hitRow(disc);
      if (row === undefined) return false;
      const { left, right, y } = row;
      user.points(['pointermove'], (left + right) / 2, y);
      // The light is not zoomed.
      const lit = light.getBoundingClientRect();
      return lit.left <= left && lit.right >= right && lit.top < y && lit.bottom > y;
    });
  }
}

export async function presentMode(user: User): Promise<void> {
  user.visit('?scope=pictures', 1280, 720);
  await user.leader();
  await user.until('a past to rewind to', () => user.seconds > 1);
  await user.press('Pause');
  await user.press('Present');
  await user.find('.presenter-row');
  for (const [width, height] of PROJECTORS) {
    await user.resize(width, height);
    await membersInPlace(user, `Present mode at ${width} px`, 3);
    await timeline(user);
  }
  await spotlight(user);
}

export async function lecture(user: User): Promise<void> {
  user.visit('?lecture=raft&lesson=what-is-etcd&beat=5', 1280, 720);
  const card = await user.find('.lesson-body[data-form]');
  for (const [width, height] of PROJECTORS) {
    await user.resize(width, height);
    await membersInPlace(user, `the lecture at ${width} px`, 3);
    await user.until(
      'large type in the lecture',
      () => Number.parseFloat(getComputedStyle(card).getPropertyValue('--type')) >= 16,
    );
  }
}

export async function smallPictures(user: User): Promise<void> {
  user.visit('?page=course/puzzles/two-leaders', 1024, 600);
  await membersInPlace(user, 'a puzzle', 3);
  user.visit('?embed', 640, 300);
  await user.leader();
  await membersInPlace(user, 'a small embed', 3);
  user.visit('?position=figure-7', 390, 700);
  await membersInPlace(user, 'a large cluster on a phone', 7);
}
