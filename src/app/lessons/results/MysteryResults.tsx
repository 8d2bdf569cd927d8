import type { ReactNode } from 'react';
import { mysteries, mysteryIds } from '../../../content/mysteries/index.ts';
import { type Lesson, letterOf } from '../../../teaching/lessons/lesson.ts';
import { formatCount } from '../../common/format.ts';
import type { Student } from './store/roster.ts';

/** For each mystery of a lesson, over all its steps: which causes the class took for which. */
export function MysteryResults({
  lesson,
  students,
}: {
  lesson: Lesson;
  students: readonly Student[];
}): ReactNode {
  return mysteryIds.map((id) => {
    const { label, causes } = mysteries[id];
    const indices = lesson.steps.flatMap(({ mystery }, index) => (mystery === id ? index : []));
    if (indices.length === 0) return null;
    const cases = students.flatMap(({ marks }) => indices.flatMap((index) => marks[index].mystery ?? []));
    const wrongAgents = cases.filter(
      ({ cause, named, isCorrect }) => named && named === cause && !isCorrect,
    ).length;
    const unanswered = cases.filter(({ named }) => !named).length;
    const steps = `${indices.length > 1 ? 'Steps' : 'Step'} ${indices.map((index) => index + 1).join(', ')}`;
    return (
      <section key={id} className="lesson-card" aria-label={steps}>
        <h2>
          {steps}: {label}
        </h2>
        <table className="table results-causes">
          <thead>
            <tr>
              <th scope="col">This cause was taken for</th>
              {causes.map((named, column) => (
                <th key={named.id} scope="col" title={named.label} aria-label={`Taken for: ${named.label}`}>
                  {letterOf(column)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {causes.map((cause, row) => (
              <tr key={cause.id}>
                <th scope="row">
                  <strong>{letterOf(row)}</strong> {cause.label}
                </th>
                {causes.map((named) => {
                  const count = cases.filter(
                    (one) => one.cause === cause.id && one.named === named.id,
                  ).length;
                  return (
                    <td key={named.id} data-correct={named === cause} data-none={count === 0}>
                      {count}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
        {wrongAgents > 0 && (
          <p className="muted">{formatCount(wrongAgents, 'answer')} had the right cause but other agents.</p>
        )}
        {unanswered > 0 && <p className="muted">{formatCount(unanswered, 'case')} got no answer.</p>}
      </section>
    );
  });
}
