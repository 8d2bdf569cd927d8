/** Pictures of how a student's policy moves towards a teacher's. */
import type { GridAnnotation, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import { softmax } from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { fitsTable, markPolicy, percentCell } from '../shared/latestUpdate.ts';
import { qRow, type QTable } from '../shared/qTable.ts';
import { actionNames, stateName, workingsScene } from '../shared/workings.ts';

/** A student's policy is the plain softmax of its preferences. */
const STUDENT_TEMPERATURE = 1;

const TAUGHT: SceneStyle = { label: 'Just taught', colour: 'cyan', pale: true };
const TEACHER: SceneStyle = { label: 'Teacher’s probabilities', colour: 'ochre', pale: true };
const STUDENT: SceneStyle = { label: 'Student’s probabilities', colour: 'ink' };

/** A student's step towards a teacher's probabilities in one state. */
interface Lesson {
  student: number;
  state: number;
  /** The KL divergence before the step. */
  loss: number;
  /** Action probabilities: the teacher's, and the student's before and after the step. */
  target: number[];
  before: number[];
  after: number[];
}

export interface ObservedLessons extends QTable {
  /** The largest correction in the latest message that a student received. */
  lesson: Lesson | null;
}

interface LessonObserver {
  /** Call it after the step, while `memory.probabilities` still hold the student's policy from before it. */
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
      // An earlier message's lesson is always replaced, however large its loss.
      const largestSoFar = memory.lesson === fromEarlierMessage ? null : memory.lesson;
      if (largestSoFar && !(loss > largestSoFar.loss)) return;
      const after = new Float64Array(memory.actions);
      softmax(memory.q, qRow(memory, student, state), memory.actions, STUDENT_TEMPERATURE, after);
      memory.lesson = { student, state, loss, target, before: [...memory.probabilities], after: [...after] };
    },
  };
}

type DistillationContext = Context<{ students: number; sharpness: number }>;
type StudentTest = (context: Context<{ students: number }>, agent: number) => boolean;

/** The learner's drawing hooks. */
export const createDistillationPictures = (isStudent: StudentTest) => ({
  scene: lessonScene,
  /** Compares a student with the first teacher, or a teacher with the last student. */
  annotateGrid(memory: ObservedLessons, context: DistillationContext, agent: number): GridAnnotation | null {
    const teacher = isStudent(context, agent) ? 0 : agent;
    const student = isStudent(context, agent) ? agent : context.host.n - 1;
    if (!isStudent(context, student)) return null;
    const { lesson } = memory;
    const { sharpness: teacherTemperature } = context.values;
    const justTaught = lesson?.student === student ? [{ state: lesson.state, style: TAUGHT }] : [];
    return {
      marks: [
        ...justTaught,
        ...markSoftmax(memory, teacher, teacherTemperature, TEACHER),
        ...markSoftmax(memory, student, STUDENT_TEMPERATURE, STUDENT),
      ],
      caption: `student ${student} copies teacher ${teacher}`,
      valueLabel: agent === teacher ? 'Teacher’s value' : 'Student’s preference',
    };
  },
});

/** A table of the student's action probabilities before and after the latest lesson, and of the teacher's. */
function lessonScene(
  { lesson, actions }: ObservedLessons,
  { play }: DistillationContext,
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
}

/** Marks on the grid for the softmax of an agent's table in every state. */
const markSoftmax = (table: QTable, agent: number, temperature: number, style: SceneStyle) =>
  markPolicy(table, style, (state, into) =>
    softmax(table.q, qRow(table, agent, state), table.actions, temperature, into),
  );
