import type { JSX } from 'react';
import type { LocaleMessages } from '#i18n/en/page.ts';
import type { MemberView } from '#protocol/frame.ts';
import { USUAL_DETAILS } from '#web/features/cluster/drawing/cluster-data.ts';
import { memberText } from '#web/features/cluster/drawing/member-label.ts';
import { MemberDrawing, TimerArc } from '#web/features/cluster/drawing/MemberDrawing.tsx';

interface MemberSampleProps {
  readonly member: MemberView;
  readonly radius: number;
  readonly messages: LocaleMessages;
  readonly now: number | undefined;
}

/** Draws a single member around the origin, without its label, as in a legend. */
export function MemberSample({ member, radius, messages, now }: MemberSampleProps): JSX.Element {
  const data = { members: [member], clients: [], links: [], partition: [] };
  const text = { ...memberText(member, data, USUAL_DETAILS, messages), notes: [] };
  const { timer } = member;
  return (
    <MemberDrawing
      shape={{ member, text, radius, place: { x: 0, y: 0 }, tilt: 0, lines: [] }}
      look={{
        fonts: { name: 15, line: 13 },
        termWord: messages.stage.term,
        holdsValue: false,
        showsDisk: true,
      }}
      highlights={[]}
    >
      {timer && now !== undefined && (
        <TimerArc
          timer={{ ...timer, fullMicros: timer.firesAt - timer.startedAt }}
          radius={radius}
          now={now}
        />
      )}
    </MemberDrawing>
  );
}
