/** What a tour says under its pictures: a finding about real systems, and its ending. */
import type { ReactNode } from 'react';
import type { Lesson, RealFinding } from '../../../teaching/lessons/lesson.ts';
import { LessonLink } from '../LessonLink.tsx';

interface RealNoteProps extends RealFinding {
  isShown: boolean;
  /** It takes one line, and opens over the picture. */
  isFolded?: boolean;
}

/** It has its room from the start, so that the picture keeps its size. */
export function RealNote({ text, source, isShown, isFolded }: RealNoteProps): ReactNode {
  const note = (
    <aside className="tour-real" aria-label="In a real study" inert={!isShown}>
      <strong>In a real study:</strong> {text} <LessonLink {...source} className="link" />
    </aside>
  );
  if (!isFolded) return note;
  return (
    <details key={text} className="tour-fold" inert={!isShown}>
      <summary>What a real study found</summary>
      {note}
    </details>
  );
}

export function Ending({ takeaway, links = [] }: Pick<Lesson, 'takeaway' | 'links'>): ReactNode {
  if (!takeaway && links.length === 0) return null;
  return (
    <section className="tour-ending" aria-label="Ending">
      {takeaway && <p>{takeaway}</p>}
      {links.map((link, index) => (
        <LessonLink key={index} {...link} className={index === 0 ? 'button primary' : 'button'} />
      ))}
    </section>
  );
}
