/** Grades a released result file as the class results do. */
import { csvParse } from 'd3';
import { expect } from 'vitest';
import { toGradebook, type Verification } from '../../../src/app/lessons/results/store/grades.ts';
import { buildRoster } from '../../../src/app/lessons/results/store/roster.ts';
import { type Runners, verifySolution } from '../../../src/app/lessons/results/store/verify.ts';
import { checkChallenge } from '../../../src/app/lessons/store/challenge.ts';
import { readResult } from '../../../src/app/lessons/store/resultFile.ts';
import { SeriesRun } from '../../../src/app/session/seriesRun.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { encodeCsv } from '../../../src/input/csv.ts';
import { check } from '../../../src/node/package/check.ts';
import type { Lesson } from '../../../src/teaching/lessons/lesson.ts';
import { connect } from '../../app/session/helpers.ts';

const runners: Runners = {
  findAdjustments: () => Promise.resolve({}),
  meetsGoals: async (challenge, attempt) =>
    (await checkChallenge(challenge, attempt, new SeriesRun(connect(), attempt), describeCatalog())).isSolved,
  passesCheck: async ({ scenario, view }, protocol) =>
    (await check({ ...scenario, protocol }, { ...view.check, threads: 0 })).passed,
};

/** Runs the solutions again, and returns the student's row of the gradebook. */
export async function gradeResult(fileName: string, json: unknown, known: readonly Lesson[]) {
  const result = readResult(json);
  const { lesson, students, problems } = buildRoster([{ fileName, result }], known);
  expect(problems).toEqual([]);
  const verifications = new Map<string, Verification>();
  const { signal } = new AbortController();
  for (const { work, task } of students[0].marks)
    if (task && work.isSolved)
      verifications.set(
        task.solutionKey,
        await verifySolution(task.step, work, result.models, runners, signal),
      );
  return csvParse(encodeCsv(toGradebook(lesson!, students, verifications)))[0];
}
