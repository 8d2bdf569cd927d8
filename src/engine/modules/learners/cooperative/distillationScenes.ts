/** Pictures of how a student's policy moves towards a teacher's. */
import type { GridAnnotation, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import { softmax } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { fitsTable, markPolicy, percentCell } from '../shared/latestUpdate.ts';
import { qRow, type QTable } from '../shared/qTable.ts';
import { actionNames, stateName, workingsScene } from '../shared/workings.ts';

const TAUGHT: SceneStyle = { label: 'Just taught', colour: 'cyan', pale: true };
const TEACHER: SceneStyle = { label: 'Teacher’s probabilities', colour: 'ochre', pale: true };
const STUDENT: SceneStyle = { label: 'Student’s probabilities', colour: 'ink' };

/** A student's step towards a teacher's probabilities in one state. */
interface Lesson {
  student: number;
  state: number;
  loss: number;
  target: number[];
  before: number[];
  after: number[];
}

export interface ObservedLessons extends QTable {
  /** The largest correction in the latest message that a student received. */
  lesson: Lesson | null;
}

interface LessonObserver {
  /** Call it while `probabilities` hold the student's policy before the step. */
  taught(state: number, target: number[], loss: number): void;
}

/** Keeps the state with the largest loss in one teacher's message. Undefined if the run is not recorded. */
export function observeLesson(
  memory: ObservedLessons,
  { host }: Context<unknown>,
  student: number,
): LessonObserver | undefined {
  if (!host.log) return undefined;
  const fromEarlierMessage = memory.lesson;
  return {
    taught(state, target, loss) {
      const largestSoFar = memory.lesson === fromEarlierMessage ? null : memory.lesson;
      if (largestSoFar && !(loss > largestSoFar.loss)) return;
      const after = new Float64Array(memory.actions);
      softmax(memory.q, qRow(memory, student, state), memory.actions, 1, after);
      memory.lesson = { student, state, loss, target, before: [...memory.probabilities], after: [...after] };
    },
  };
}

export const createDistillationPictures = (
  isStudent: (context: Context<{ students: number }>, agent: number) => boolean,
) => ({
  scene(
    { lesson, actions }: ObservedLessons,
    { play }: Context<{ students: number; sharpness: number }>,
  ): MatrixScene | null {
    if (!lesson || !fitsTable(actions)) return null;
    const { student, state, target, before, after } = lesson;
    const best = target.indexOf(Math.max(...target));
    const listCells = (probabilities: number[], style?: SceneStyle) =>
      probabilities.map((p, action) => percentCell(p, action === best ? style : undefined));
    return workingsScene({
      label: `Student ${student} moves towards a teacher`,
      caption: stateName(play, state).toLowerCase(),
      columns: actionNames(play),
      rows: [
        { label: 'Student before', cells: listCells(before) },
        { label: 'Student after', cells: listCells(after, TAUGHT) },
        { label: 'Teacher', cells: listCells(target, { ...TEACHER, label: '' }) },
      ],
    });
  },
  /** Compares the agent with the first teacher or the last student. */
  annotateGrid(
    memory: ObservedLessons,
    context: Context<{ students: number; sharpness: number }>,
    agent: number,
  ): GridAnnotation | null {
    const [teacher, student] = isStudent(context, agent) ? [0, agent] : [agent, context.host.n - 1];
    if (!isStudent(context, student)) return null;
    const markSoftmax = (owner: number, temperature: number, style: SceneStyle) =>
      markPolicy(memory, style, (state, into) =>
        softmax(memory.q, qRow(memory, owner, state), memory.actions, temperature, into),
      );
    return {
      marks: [
        ...(memory.lesson?.student === student ? [{ state: memory.lesson.state, style: TAUGHT }] : []),
        ...markSoftmax(teacher, context.values.sharpness, TEACHER),
        ...markSoftmax(student, 1, STUDENT),
      ],
      caption: `student ${student} copies teacher ${teacher}`,
      valueLabel: agent === teacher ? 'Teacher’s value' : 'Student’s preference',
    };
  },
});
