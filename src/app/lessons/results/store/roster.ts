/** Decides which lesson a set of result files answers, and which of them count. */
import { greatest, group } from 'd3';
import { MODEL_REVISION } from '../../../../document/links/savedFile.ts';
import type { Lesson, Step } from '../../../../teaching/lessons/lesson.ts';
import { identifyLesson, type LessonIdentity, type StudentResult } from '../../store/resultFile.ts';
import type { Problem, ResultFile } from './readFiles.ts';

export interface Student extends ResultFile {
  /** The version of the lesson that the student worked on. */
  lesson: Lesson;
  /** Its steps as they were when the student solved each, which may be before an example changed. */
  solvedSteps: readonly Step[];
}

type KnownLesson = LessonIdentity & { lesson: Lesson };

export interface Roster {
  /** Absent if no file answers a known lesson. */
  lesson?: Lesson;
  /** In the order of their names. */
  students: Student[];
  problems: Problem[];
}

/**
 * The known lesson that a result file answers. `tasks` and `runs` are hashes of a lesson's tasks and scenarios.
 * Loading a lesson may migrate its scenarios, so a file from another model revision need not match them.
 */
function findLesson(
  { lesson: stated, models }: StudentResult,
  known: readonly KnownLesson[],
): Lesson | undefined {
  const candidates = known.filter(({ title, tasks }) => title === stated.title && tasks === stated.tasks);
  const exact = candidates.find(({ runs }) => runs === stated.runs);
  return (exact ?? (models === MODEL_REVISION ? undefined : candidates.at(0)))?.lesson;
}

/** Versions of a lesson share a gradebook if they have the same columns and correct answers. */
function gradebookKey({ title, steps }: Lesson): string {
  const columns = steps.map(({ prediction, challenge, exercise }) => [
    prediction && [prediction.options.length, prediction.answer],
    challenge?.goals.map(({ id }) => id),
    exercise !== undefined,
  ]);
  return JSON.stringify([title, columns]);
}

function describeMismatch(title: string, chosen: Lesson | undefined, known: readonly Lesson[]): string {
  if (title !== chosen?.title && chosen) return `from another lesson, “${title}”`;
  return known.some((lesson) => lesson.title === title)
    ? `from another version of “${title}”`
    : `from “${title}”, which is not in this browser. Add its lesson file`;
}

/** Why a file's steps do not fit the lesson that it names, if they do not. That happens only if it was edited. */
function findMisfit({ steps }: StudentResult, lesson: Lesson): string | undefined {
  if (steps.length !== lesson.steps.length) return `${steps.length} steps; expected ${lesson.steps.length}`;
  const index = lesson.steps.findIndex(({ prediction, challenge }, at) => {
    const { answer, attempts } = steps[at];
    const hasUnknownAnswer = answer !== undefined && answer >= (prediction?.options.length ?? 0);
    const hasOtherGoals = attempts?.some(({ values }) => values.length !== challenge?.goals.length);
    return hasUnknownAnswer || hasOtherGoals;
  });
  return index < 0 ? undefined : `step ${index + 1} does not fit the lesson`;
}

/** The known lesson that most files answer, and the version of it that each of those files answers. */
function chooseLesson(
  files: readonly ResultFile[],
  known: readonly KnownLesson[],
): { lesson?: Lesson; versions: Map<ResultFile, Lesson> } {
  const answered = files.flatMap((file) => {
    const lesson = findLesson(file.result, known);
    return lesson ? [{ file, lesson }] : [];
  });
  const gradebooks = group(answered, ({ lesson }) => gradebookKey(lesson));
  const largest = greatest(gradebooks.values(), ({ length }) => length) ?? [];
  return {
    lesson: known.find((version) => largest.some(({ lesson }) => lesson === version.lesson))?.lesson,
    versions: new Map(largest.map(({ file, lesson }) => [file, lesson])),
  };
}

/** Lists the students of the lesson that most files belong to. Other files become problems. */
export function buildRoster(files: readonly ResultFile[], known: readonly Lesson[]): Roster {
  const identities = known.map((one) => ({ ...identifyLesson(one), lesson: one }));
  const { lesson, versions } = chooseLesson(files, identities);
  const students: Student[] = [];
  const problems: Problem[] = [];
  const fileByContent = new Map<string, string>();
  const fileByStudent = new Map<string, string>();

  function findRefusal(file: ResultFile, content: string): string | undefined {
    if (!lesson || !versions.has(file)) return describeMismatch(file.result.lesson.title, lesson, known);
    const original = fileByContent.get(content);
    return findMisfit(file.result, lesson) ?? (original && `a duplicate of ${original}`);
  }

  for (const file of files) {
    const { fileName, result } = file;
    const content = JSON.stringify(result);
    const refusal = findRefusal(file, content);
    const version = versions.get(file);
    if (refusal || !version) {
      problems.push({ fileName, text: `${refusal}. It is left out.` });
      continue;
    }
    const namesake = fileByStudent.get(result.name.toLowerCase());
    if (namesake) problems.push({ fileName, text: `the same name as in ${namesake}. Both are listed.` });
    else fileByStudent.set(result.name.toLowerCase(), fileName);
    fileByContent.set(content, fileName);
    const solvedSteps = result.steps.map(({ runs }, index) => {
      const earlier =
        runs === undefined
          ? undefined
          : findLesson({ ...result, lesson: { ...result.lesson, runs } }, identities);
      return (earlier ?? version).steps[index];
    });
    students.push({ ...file, lesson: version, solvedSteps });
  }
  students.sort((a, b) => a.result.name.localeCompare(b.result.name, 'en', { numeric: true }));
  return { lesson, students, problems };
}
