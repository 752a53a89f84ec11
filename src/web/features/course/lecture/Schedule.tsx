import type { JSX, ReactNode } from 'react';
import { englishLecture } from '#i18n/en/lecture.ts';
import type { Lecture, Scene } from '#protocol/course/lecture.ts';
import { TableHead } from '#web/shared/components/TableHead.tsx';
import { useMessages } from '#web/shared/hooks/playground-context.ts';
import { timeSlotOf } from '#web/features/course/lecture/lectures.ts';
import { Sentence } from '#web/features/course/Sentence.tsx';
import '#web/features/course/lecture/lecture.css';

interface ScheduleProps {
  readonly lecture: Lecture;
  /** Renders the buttons at the end of a scene's row. */
  readonly controls?: (scene: Scene, at: number) => ReactNode;
}

/** Lists a lecture's scenes with their times. */
export function Schedule({ lecture, controls }: ScheduleProps): JSX.Element {
  const { columns } = useMessages(englishLecture);
  const last = (
    <span key="actions" className="visually-hidden">
      {columns.actions}
    </span>
  );
  return (
    <table className="lecture-schedule">
      <TableHead columns={[columns.minutes, columns.scene, ...(controls ? [last] : [])]} />
      <tbody>
        {lecture.scenes.map((scene, at) => (
          <tr key={`${scene.lesson} ${scene.steps[0]}`}>
            <td>{timeSlotOf(lecture, scene)}</td>
            <th scope="row">
              {at + 1}. <Sentence text={scene.title} />
            </th>
            {controls && <td>{controls(scene, at)}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
