import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Lesson, Step } from '../../../teaching/lessons/lesson.ts';
import { formatCount } from '../../common/format.ts';
import type { StudentResult } from '../store/resultFile.ts';
import {
  countAttempts,
  describeAnswer,
  gradeTask,
  hasTask,
  scoreOf,
  type Verifications,
} from './store/grades.ts';

interface StepCellProps {
  step: Step;
  index: number;
  result: StudentResult;
  verifications: Verifications;
}

function StepCell({ step, index, result, verifications }: StepCellProps): ReactNode {
  const work = result.steps[index];
  const grade = hasTask(step) ? gradeTask(result, index, verifications) : undefined;
  const attempts = countAttempts(work);
  const details = [
    attempts > 0 && formatCount(attempts, 'attempt'),
    work.sawHint && 'used the hint',
    work.sawSolution && `saw the solution ${work.isSolved ? work.sawSolution : ''}`,
    grade?.reason,
  ];
  return (
    <td>
      {step.prediction && (
        <div className={work.answer === step.prediction.answer ? 'lesson-success' : undefined}>
          {describeAnswer(work) || 'No answer'}{' '}
          {work.answer === step.prediction.answer && (
            <Check role="img" aria-hidden={false} aria-label="Correct" />
          )}
        </div>
      )}
      {grade && <div className={grade.isVerified ? 'lesson-success' : undefined}>{grade.label}</div>}
      <small className="muted">{details.filter(Boolean).join('; ')}</small>
    </td>
  );
}

interface StudentTableProps {
  lesson: Lesson;
  results: readonly StudentResult[];
  verifications: Verifications;
}

/** The teacher's table of results: a row per student, with their scores and a column for each graded step. */
export function StudentTable({ lesson, results, verifications }: StudentTableProps): ReactNode {
  const graded = [...lesson.steps.entries()].filter(([, step]) => step.prediction ?? hasTask(step));
  const predictions = lesson.steps.filter(({ prediction }) => prediction).length;
  const tasks = lesson.steps.filter(hasTask).length;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <section className="results-table" aria-label="Students" tabIndex={0}>
      <table className="table">
        <thead>
          <tr>
            <th scope="col">Name</th>
            {predictions > 0 && <th scope="col">Predictions</th>}
            {tasks > 0 && <th scope="col">Solved unaided</th>}
            {graded.map(([index, { title }]) => (
              <th key={index} scope="col" title={title}>
                Step {index + 1}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {results.map((result, row) => {
            const { correct, solved } = scoreOf(lesson, result, verifications);
            return (
              <tr key={row}>
                <th scope="row">
                  <bdi>{result.name}</bdi>{' '}
                  {result.restarts > 0 && (
                    <small className="muted">started over {formatCount(result.restarts, 'time')}</small>
                  )}
                </th>
                {predictions > 0 && <td>{`${correct} of ${predictions}`}</td>}
                {tasks > 0 && <td>{`${solved} of ${tasks}`}</td>}
                {graded.map(([index, step]) => (
                  <StepCell key={index} {...{ step, index, result, verifications }} />
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}
