/** Decides which lesson a set of result files answers, and which of them count. */
import { greatest, group, sort } from 'd3';
import type { Lesson } from '../../../../teaching/lessons/lesson.ts';
import {
  hasTask,
  identifyLesson,
  type LessonIdentity,
  lessonIdOf,
  type Version,
} from '../../store/identity.ts';
import type { StudentResult } from '../../store/resultFile.ts';
import { createMarker, type Mark } from './marks.ts';
import type { Problem, ResultFile } from './readFiles.ts';

export interface Student extends ResultFile {
  /** One for each step of the roster's lesson. */
  marks: readonly Mark[];
  /** Signs that the lesson may have been taken twice. */
  remarks: readonly string[];
}

export interface Roster {
  /** Its newest version. Absent if no file answers a known lesson. */
  lesson?: Lesson;
  /** In the order of their names. */
  students: Student[];
  problems: Problem[];
}

/** Versions of a lesson without an id share a gradebook if they have the same columns and correct answers. */
function describeColumns({ title, steps }: Lesson): string {
  const columns = steps.map(({ prediction, challenge, exercise, mystery }) => [
    prediction && [prediction.options.length, prediction.answer],
    challenge?.goals.map(({ id }) => id),
    exercise !== undefined,
    mystery,
  ]);
  return JSON.stringify([title, columns]);
}

/** The lesson that most files answer, its known versions, and the test for a file that belongs to it. */
function chooseLesson(
  files: readonly ResultFile[],
  known: readonly Version[],
): { lesson?: Lesson; versions: Version[]; includes(stated: LessonIdentity): boolean } {
  const explicitIds = new Set(known.map(({ id }) => id));
  const gradebookOf = (version: Version): string =>
    explicitIds.has(lessonIdOf(version)) ? lessonIdOf(version) : describeColumns(version.lesson);
  const gradebooks = new Map(known.map((version) => [lessonIdOf(version), gradebookOf(version)]));
  const findGradebook = (stated: LessonIdentity): string | undefined => gradebooks.get(lessonIdOf(stated));
  // An edit changes the id of a lesson that has no explicit one, and then only the title is left to go by.
  const mayBe = (stated: LessonIdentity, { title }: Version): boolean =>
    stated.id === undefined && stated.title === title && findGradebook(stated) === undefined;

  const stated = files.map(({ result }) => result.lesson);
  const largest = greatest(group(stated.filter(findGradebook), findGradebook), ([, { length }]) => length);
  const namesake = known.find((version) => stated.some((one) => mayBe(one, version)));
  const chosen = largest?.[0] ?? (namesake && gradebookOf(namesake));
  const versions = known.filter((version) => gradebookOf(version) === chosen);
  const answered = new Set(stated.map(lessonIdOf));
  const newest =
    versions.find((one) => one.id !== undefined || answered.has(lessonIdOf(one))) ?? versions.at(0);
  return {
    lesson: newest?.lesson,
    versions,
    includes: (one) => versions.some((version) => findGradebook(one) === chosen || mayBe(one, version)),
  };
}

function listRemarks(result: StudentResult, all: readonly StudentResult[]): string[] {
  const { name, studentId, formerNames = [], start } = result;
  const others = all.filter((other) => other !== result);
  const hasNamesake = others.some((other) => other.name.toLowerCase() === name.toLowerCase());
  const hasSameId =
    studentId !== undefined &&
    others.some((other) => other.studentId?.toLowerCase() === studentId.toLowerCase());
  const neighbours = start ? others.filter((other) => other.start?.browser === start.browser) : [];
  const twin = neighbours.find((other) => other.start?.number === start?.number);
  const handedIn = new Set([result, ...neighbours].map((one) => one.start?.number ?? 0));
  // A later start counts too, since one can look at the answers as someone else and then go back.
  const begun = Math.max(start?.number ?? 0, start?.of ?? 0);
  return [
    hasNamesake && 'another file has this name',
    hasSameId && 'another file has this email or student id',
    formerNames.length > 0 && `name corrected from ${formerNames.join(' and ')}`,
    twin && twin.name !== name && `the same start as ${twin.name}`,
    start && start.number > 1 && `${ordinal(start.number)} start on this computer`,
    start &&
      [...handedIn].filter((n) => n <= begun).length < begun &&
      'another start on this computer was not handed in',
  ].filter((remark) => typeof remark === 'string');
}

export const sortByRevision = (lessons: readonly Lesson[]): Lesson[] =>
  sort(lessons, ({ revision = 0 }) => -revision);

const ordinalRules = new Intl.PluralRules('en', { type: 'ordinal' });
const suffixes: Partial<Record<Intl.LDMLPluralRule, string>> = { one: 'st', two: 'nd', few: 'rd' };
const ordinal = (n: number): string =>
  n === 2 ? 'second' : `${n}${suffixes[ordinalRules.select(n)] ?? 'th'}`;

/**
 * Lists the students of the lesson that most files belong to. Other files become problems. The `deciding` versions
 * count as the newest, in their order. Of two known ones with the same revision, the one that comes first is the newer.
 */
export function buildRoster(
  files: readonly ResultFile[],
  known: readonly Lesson[],
  deciding: readonly Lesson[] = [],
): Roster {
  const newestFirst = [...new Set([...deciding, ...sortByRevision(known)])];
  const { lesson, versions, includes } = chooseLesson(
    files,
    newestFirst.map((one) => ({ ...identifyLesson(one), lesson: one })),
  );
  const problems: Problem[] = [];
  const fileByContent = new Map<string, ResultFile>();
  for (const file of files) {
    const { fileName, result } = file;
    const content = JSON.stringify(result);
    const original = fileByContent.get(content);
    let refusal = original && `a duplicate of ${original.fileName}`;
    if (!lesson) refusal = `from “${result.lesson.title}”, which is not in this browser. Add its lesson file`;
    else if (!includes(result.lesson))
      refusal =
        result.lesson.title === lesson.title
          ? 'from another lesson or version with this title, which has to be graded separately'
          : `from another lesson, “${result.lesson.title}”`;
    if (refusal) problems.push({ fileName, text: `${refusal}. It is left out.` });
    else fileByContent.set(content, file);
  }
  if (!lesson) return { students: [], problems };

  const mark = createMarker(lesson, versions);
  const results = [...fileByContent.values()].map(({ result }) => result);
  const students = [...fileByContent.values()].map(
    (file): Student => ({ ...file, marks: mark(file.result), remarks: listRemarks(file.result, results) }),
  );
  for (const { fileName, result, marks } of students) {
    const isKnown = versions.some(
      ({ tasks, runs }) => tasks === result.lesson.tasks && runs === result.lesson.runs,
    );
    const lacksMark = lesson.steps.some(
      (step, at) =>
        (step.prediction && !marks[at].prediction) ||
        (hasTask(step) && !marks[at].task) ||
        (step.mystery && !marks[at].mystery),
    );
    const isLater = (result.lesson.revision ?? 0) > (lesson.revision ?? 0);
    const text = isLater
      ? 'from a later version of the lesson, whose correct answers may differ. Add that version’s file.'
      : 'from another version of the lesson. To grade all its steps, add that version’s file.';
    if (!isKnown && (isLater || lacksMark)) problems.push({ fileName, text });
  }
  students.sort((a, b) => a.result.name.localeCompare(b.result.name, 'en', { numeric: true }));
  return { lesson, students, problems };
}
