/** Checks the rendered members, the sides of a partition and the quorum banner. */

import type { Element } from 'happy-dom';
import { englishPicture } from '#i18n/en/picture.ts';
import { messages as chinesePicture } from '#i18n/zh-CN/picture.ts';
import { viewerOf, type LessonView } from '#protocol/lesson.ts';
import type { SimMember } from '#sim/state/sim-member.ts';
import { isTrueBanner, isTrueSideTitle } from '../cluster-claims.ts';
import { isAlive } from '../evidence.ts';
import { isRemoved, isTrueIndexes, isTrueStatus, leadsAlone, roleOf } from '../member-claims.ts';
import { statusOf } from '../member-status.ts';
import { isShownAs, readCopies } from '../value-claims.ts';
import { all, has, numberAt, transformNumbers, type Reader } from './reader.ts';

const PICTURE_WORDS = { en: englishPicture, zh: chinesePicture };

interface DrawnMember {
  readonly element: Element;
  readonly member: SimMember;
}

function checkMember({ element, member }: DrawnMember, page: Reader, lesson?: LessonView): void {
  const viewer = lesson && viewerOf(lesson);
  if (viewer !== undefined && viewer !== member.name) return;
  const scope = { ...page.scope, member };
  const claim = (part: string, isTrue: boolean): void =>
    page.claim('roles and crowns', part, isTrue, element.textContent);
  const details = lesson?.guided?.picture.details ?? ['roles', 'quorum'];
  const role = details.includes('roles') && isAlive(member) ? roleOf(member) : '';
  const isAlone = details.includes('quorum') && viewer === undefined && leadsAlone(scope);
  const isAbsent = member.incarnation === 0 || isRemoved(member, page.run);
  const marks = {
    '.crown': role === 'leader',
    '.crown-hollow': role === 'leader' && isAlone,
    '.ring-leader': role === 'leader',
    '.ring-candidate': role.endsWith('candidate'),
    '.hatch': member.life === 'frozen',
    ...(!isAbsent && { '.crashed-mark': !isAlive(member) }),
  };
  for (const [mark, isDue] of Object.entries(marks)) claim(mark, has(element, mark) === isDue);
  const texts: Readonly<Record<string, (text: string) => boolean>> = {
    '.member-name': (text) => isShownAs(member.name, text) || member.name === 'default',
    '.term-number': (text) => Number(text) === (statusOf(member)?.term ?? 0),
    '.member-role, .member-badge': (text) => isTrueStatus(text, scope),
    '.member-indexes': (text) => isTrueIndexes(text, member),
  };
  for (const [part, isTrue] of Object.entries(texts))
    for (const text of page.texts(part, element)) claim(part, isTrue(text));
}

async function checkValues(
  key: string,
  members: readonly DrawnMember[],
  page: Reader,
): Promise<void> {
  const { absent, empty, noData } = PICTURE_WORDS[page.language];
  const copies = await readCopies(key, page.run);
  for (const { element, member } of members) {
    const copy = copies.find((each) => each.member === member);
    if (copy === undefined) continue;
    const truths = [(copy.value ?? absent) || empty, ...(isAlive(member) ? [] : [noData])];
    // The value is in the disc, below the key, or else in the label.
    for (const { textContent } of all(
      element,
      '.disc-value, .term-word + .term-word, .member-value',
    )) {
      const readings = [textContent, textContent.replace(/^.*?(?:=|: )/, '')];
      const isTrue = truths.some((truth) => readings.some((text) => isShownAs(truth, text)));
      page.claim('stale values', 'value', isTrue, [member.name, textContent]);
    }
  }
}

function isInside({ element }: DrawnMember, box: Element): boolean {
  const [x = NaN, y = NaN] = transformNumbers(element);
  const [right, down] = [x - numberAt(box, 'x'), y - numberAt(box, 'y')];
  return right > 0 && right < numberAt(box, 'width') && down > 0 && down < numberAt(box, 'height');
}

export async function checkCluster(page: Reader, lesson: LessonView | undefined): Promise<void> {
  const members = all(page.body, '.member-place').flatMap((element) => {
    const member = page.run.member(element.getAttribute('data-member') ?? '');
    return member === undefined ? [] : { element, member };
  });
  for (const each of members) checkMember(each, page, lesson);
  const key = (lesson?.guided ?? lesson?.illustration)?.picture.valueKey;
  if (key !== undefined) await checkValues(key, members, page);
  for (const box of all(page.body, '.side-region')) {
    const group = members.filter((each) => isInside(each, box)).map(({ member }) => member);
    const title = page.texts('text', box.parentElement ?? box).join(' ');
    page.claim('majority labels', 'side', isTrueSideTitle(title, group, page.scope), title);
  }
  for (const banner of all(page.body, '.picture-quorum span')) {
    const [text, isEnough] = [page.text(banner), banner.getAttribute('data-enough') === 'true'];
    page.claim('majority labels', 'banner', isTrueBanner(text, isEnough, page.scope), text);
  }
}
