/** Decides which lesson a set of result files answers, and which of them count. */
import { greatest } from 'd3';
import { MODEL_REVISION } from '../../../../content/documents/savedFile.ts';
import type { Lesson } from '../../../../content/lessons/lesson.ts';
import { identifyLesson, type LessonIdentity, type StudentResult } from '../../store/resultFile.ts';
import type { Problem, ResultFile } from './readFiles.ts';

export interface Roster {
  /** Absent if no file answers a known lesson. */
  lesson?: Lesson;
  /** In the order of their names. */
  students: ResultFile[];
  problems: Problem[];
}

/**
 * Whether a result file belongs to a lesson. A file from another model revision has other scenarios, so it is
 * accepted without them, and later not verified. `tasks` and `runs` are hashes of a lesson's tasks and scenarios.
 */
const belongsTo = ({ lesson, models }: StudentResult, own: LessonIdentity): boolean =>
  lesson.title === own.title &&
  lesson.tasks === own.tasks &&
  (lesson.runs === own.runs || models !== MODEL_REVISION);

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

/** The known lesson that most files belong to, with those files. */
function chooseLesson(
  files: readonly ResultFile[],
  known: readonly Lesson[],
): { lesson?: Lesson; matching: Set<ResultFile> } {
  const candidates = known.map((lesson) => {
    const identity = identifyLesson(lesson);
    return { lesson, matching: new Set(files.filter(({ result }) => belongsTo(result, identity))) };
  });
  const best = greatest(candidates, ({ matching }) => matching.size);
  return best && best.matching.size > 0 ? best : { matching: new Set() };
}

/** Lists the students of the lesson that most files belong to. Other files become problems. */
export function buildRoster(files: readonly ResultFile[], known: readonly Lesson[]): Roster {
  const { lesson, matching } = chooseLesson(files, known);
  const students: ResultFile[] = [];
  const problems: Problem[] = [];
  const fileByContent = new Map<string, string>();
  const fileByStudent = new Map<string, string>();

  function findRefusal(file: ResultFile, content: string): string | undefined {
    if (!lesson || !matching.has(file)) return describeMismatch(file.result.lesson.title, lesson, known);
    const original = fileByContent.get(content);
    return findMisfit(file.result, lesson) ?? (original && `a duplicate of ${original}`);
  }

  for (const file of files) {
    const { fileName, result } = file;
    const content = JSON.stringify(result);
    const refusal = findRefusal(file, content);
    if (refusal) {
      problems.push({ fileName, text: `${refusal}. It is left out.` });
      continue;
    }
    const namesake = fileByStudent.get(result.name.toLowerCase());
    if (namesake) problems.push({ fileName, text: `the same name as in ${namesake}. Both are listed.` });
    else fileByStudent.set(result.name.toLowerCase(), fileName);
    fileByContent.set(content, fileName);
    students.push(file);
  }
  students.sort((a, b) => a.result.name.localeCompare(b.result.name, 'en', { numeric: true }));
  return { lesson, students, problems };
}
