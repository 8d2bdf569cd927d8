/**
 * A class's result files for each built-in lesson with a challenge, from choosing them until all are verified.
 * MURMURATION_LESSONS chooses among the lessons, by ids with commas between.
 */
import { readFileSync } from 'node:fs';
import { builtInLessons } from '../../../../src/teaching/lessons/library/index.ts';
import { newPage, printRow, withBrowser } from '../../browser/harness.mjs';

const STUDENTS = 300;
const chosen = process.env.MURMURATION_LESSONS?.split(',');

/**
 * The lesson's own solution. An unused setting makes every student's differ, so that no two share a run.
 * @param {import('../../../../src/teaching/lessons/lesson.ts').Step} step @param {number} student
 */
function workOf({ challenge }, student) {
  if (!challenge) return {};
  const { set, commands = [] } = challenge.solution ?? {};
  return { isSolved: true, solution: { set: { ...set, unused: student }, actions: commands } };
}

await withBrowser(async (bench) => {
  for (const { id, lesson } of builtInLessons) {
    if (chosen && !chosen.includes(id)) continue;
    if (!lesson.steps.some(({ challenge }) => challenge)) continue;
    const page = await newPage(bench);
    await page.goto(`${bench.address}#lessons/${id}/summary`);
    await page.getByLabel('Your name').fill('Student');
    const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
    const blank = JSON.parse(readFileSync(await download.path(), 'utf8'));
    const files = Array.from({ length: STUDENTS }, (_, student) => {
      const steps = lesson.steps.map((step, i) => ({ ...blank.steps[i], ...workOf(step, student) }));
      const text = JSON.stringify({ ...blank, name: `Student ${student}`, steps });
      return { name: `${student}.json`, mimeType: 'application/json', buffer: Buffer.from(text) };
    });
    await page.goto(`${bench.address}#lessons/results`);
    await page.getByRole('button', { name: 'Add files' }).waitFor();
    const start = performance.now();
    await page.locator('input[type=file]').setInputFiles(files);
    await page.getByText(`Solved: ${STUDENTS}.`).last().waitFor({ timeout: 300_000 });
    const seconds = (performance.now() - start) / 1000;
    await page.close();
    printRow(`Page: ${STUDENTS} different solutions graded, ${id}`, `${seconds.toFixed(1)} s`, '≤ 50 s');
  }
});
