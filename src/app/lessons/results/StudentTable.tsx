import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Lesson, Step } from '../../../teaching/lessons/lesson.ts';
import { formatCount } from '../../common/format.ts';
import { hasTask, isGraded } from '../store/identity.ts';
import {
  countAttempts,
  describeAnswer,
  describeDiagnosis,
  gradeTask,
  PENDING,
  scoreOf,
  type Verifications,
} from './store/grades.ts';
import type { Mark } from './store/marks.ts';
import type { Student } from './store/roster.ts';

interface StepCellProps {
  step: Step;
  mark: Mark;
  verifications: Verifications;
}

function StepCell({ step, mark, verifications }: StepCellProps): ReactNode {
  const { work, prediction } = mark;
  const grade = hasTask(step) ? gradeTask(mark, verifications) : undefined;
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
        <div className={prediction?.isCorrect ? 'lesson-success' : undefined}>
          {describeAnswer(mark) || 'No answer'}{' '}
          {prediction?.isCorrect && <Check role="img" aria-hidden={false} aria-label="Correct" />}
        </div>
      )}
      {step.mystery && (
        <div className={mark.mystery?.isCorrect ? 'lesson-success' : undefined}>
          {describeDiagnosis(mark) || 'No answer'}
        </div>
      )}
      {grade && <div className={grade.isVerified ? 'lesson-success' : undefined}>{grade.label}</div>}
      <small className="muted">{details.filter(Boolean).join('; ')}</small>
    </td>
  );
}

interface StudentTableProps {
  lesson: Lesson;
  students: readonly Student[];
  verifications: Verifications;
}

/** The teacher's table of results: a row per student, with their scores and a column for each graded step. */
export function StudentTable({ lesson, students, verifications }: StudentTableProps): ReactNode {
  const graded = [...lesson.steps.entries()].filter(([, step]) => isGraded(step) && !step.inClass);
  const hasPredictions = graded.some(([, { prediction }]) => prediction);
  const hasMysteries = graded.some(([, { mystery }]) => mystery);
  const hasIds = students.some(({ result }) => result.studentId);
  const hasTasks = graded.some(([, step]) => hasTask(step));
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <section className="results-table" aria-label="Students" tabIndex={0}>
      <table className="table">
        <thead>
          <tr>
            <th scope="col">Name</th>
            {hasIds && <th scope="col">Email or student id</th>}
            {hasPredictions && <th scope="col">Predictions</th>}
            {hasTasks && <th scope="col">Solved unaided</th>}
            {hasMysteries && <th scope="col">Causes found</th>}
            {graded.map(([index, { title }]) => (
              <th key={index} scope="col" title={title}>
                Step {index + 1}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {students.map((student, row) => {
            const { result, marks, remarks } = student;
            const { correct, solved, found, predictions, tasks, mysteries } = scoreOf(student, verifications);
            const restarts =
              result.restarts > 0 ? [`started over ${formatCount(result.restarts, 'time')}`] : [];
            const isPending = marks.some(
              ({ work, task }) => task && work.isSolved && !verifications.has(task.solutionKey),
            );
            return (
              <tr key={row}>
                <th scope="row">
                  <bdi>{result.name}</bdi>{' '}
                  <small className="muted">{[...restarts, ...remarks].join('; ')}</small>
                </th>
                {hasIds && (
                  <td>
                    <bdi>{result.studentId}</bdi>
                  </td>
                )}
                {hasPredictions && <td>{`${correct} of ${predictions}`}</td>}
                {hasTasks && <td>{isPending ? PENDING : `${solved} of ${tasks}`}</td>}
                {hasMysteries && <td>{`${found} of ${mysteries}`}</td>}
                {graded.map(([index, step]) => (
                  <StepCell key={index} {...{ step, verifications }} mark={marks[index]} />
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}
