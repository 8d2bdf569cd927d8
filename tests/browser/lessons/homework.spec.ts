import { readFileSync } from 'node:fs';
import { identifyLesson } from '../../../src/app/lessons/store/identity.ts';
import { encodeResultFile } from '../../../src/app/lessons/store/resultFile.ts';
import { toStudentCopy } from '../../../src/teaching/lessons/lesson.ts';
import { encodeLessonFile, lessonLink, packLesson } from '../../../src/teaching/lessons/links.ts';
import { whenAndWhy } from '../../../src/teaching/lessons/library/whenAndWhy.ts';
import { findings } from '../axe.ts';
import { expect, type LessonDriver, test } from './fixture.ts';

const RIGHT = 'About 13 seconds';

/** Opens the summary of the lesson on screen, and returns the path of the result file. */
async function handIn(app: LessonDriver, name: string): Promise<string> {
  await app.picker('Lesson step').selectOption('Summary');
  await app.input('Your name').fill(name);
  return app.save('Download result file');
}

const stepsIn = (path: string) => JSON.parse(readFileSync(path, 'utf8')).steps;

test('what a student does in Present is handed in, and the next presentation starts afresh', async ({
  app,
  lab,
  page,
}) => {
  await lab.open('lessons/student.gossip/1');
  await app.press('Present');
  await app.press(RIGHT);
  await app.picker('Lesson step').selectOption({ index: 4 });
  await app.press('Hint');
  await app.press('Next');
  await expect(app.picker('Lesson step')).toHaveValue('5');
  await app.picker('Lesson step').selectOption('Summary');
  await expect(page.getByText('You predicted 1 of 1 correctly.')).toBeVisible();
  await app.stopPresenting();
  expect(stepsIn(await handIn(app, 'Student 1'))).toMatchObject([
    { answer: 0 },
    {},
    {},
    {},
    { sawHint: true },
    {},
  ]);

  await app.press('Present');
  await expect(page.getByText(/You predicted/)).toBeHidden();
  await app.picker('Lesson step').selectOption({ index: 0 });
  await expect(app.button(RIGHT)).toBeVisible();
});

test('two students share a browser, and are graded after a typo is mended', async ({ app, lab, page }) => {
  test.slow();
  await lab.open('lessons');
  await app.press('New lesson');
  await app.picker('Append a built-in lesson').selectOption({ label: 'How gossip spreads' });
  await app.input('Question').fill('Wich?');
  const teachersFile = await app.save('Save file');
  await app.press('Share');
  const link = await app.input('Link').inputValue();
  const studentsFile = await app.save('Download lesson file');
  expect(studentsFile).not.toBe(teachersFile);
  const editor = page.url();

  await page.goto(link);
  await app.press(RIGHT);
  const first = await handIn(app, 'Student 1');
  await lab.open('lessons');
  await page.locator('input[type=file]').setInputFiles(studentsFile);
  await expect(app.group('Learner')).toContainText('These are the answers of Student 1.');
  expect(await findings(page)).toEqual([]);
  await app.press('Start as someone else');
  await app.press('About 40 seconds');
  const second = await handIn(app, 'Student 2');

  await page.goto(editor);
  await app.input('Question').fill('Which?');
  await app.press('Share');
  await expect(page.getByRole('alert')).toContainText('Step 1: first say whether it is still the same');
  await app.press('Yes, keep their answers');
  await lab.open('lessons/results');
  await expect(app.button('Add files')).toBeVisible();
  await page.locator('input[type=file]').setInputFiles([first, second]);
  const gradebook = readFileSync(await app.save('Download CSV'), 'utf8');
  expect(gradebook).toMatch(
    /\nStudent 1,1,0,0,A,1,.*,\nStudent 2,0,0,0,B,0,.*,second start on this computer\n/,
  );
});

test('a result of release 0.14 is graded after its lesson is corrected', async ({ app, lab, page }) => {
  const prediction = { prompt: 'Wich?', options: ['Sooner', 'Later'], answer: 0 };
  const lesson = { title: 'Class', steps: [{ title: 'Guess', question: 'gossip', prediction }] };
  const result = encodeResultFile('Student 1', identifyLesson(lesson), {
    restarts: 0,
    steps: [{ answer: 1 }],
  });
  await lab.open(lessonLink(packLesson(lesson)));
  await app.press('Edit');
  await page.getByRole('button', { name: /Guess/ }).first().click();
  const editor = page.url();
  await app.input('Question').fill('Which?');
  await app.input('Option 1').fill('Later');
  await app.input('Option 2').fill('Sooner');
  await lab.open('lessons/results');
  await expect(app.button('Add files')).toBeVisible();
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: '1.json', mimeType: '', buffer: Buffer.from(result) });
  await expect(app.group('Same question?')).toBeVisible();
  await expect(app.button('Download CSV')).toBeDisabled();
  await app.press('Yes, keep their answers');
  const row = page.getByRole('row').filter({ hasText: 'Student 1' });
  await expect(row).toContainText('1 of 1');

  await page.goto(editor);
  await app.input('Option 2 is correct').check();
  await page.goBack();
  await expect(row).toContainText('0 of 1');
  await expect(app.button('Download CSV')).toBeEnabled();

  await page.goto(editor);
  await app.press('Add option');
  await app.press('Yes, keep their answers');
  await page.goBack();
  await expect(page.getByText('Class: this draft is incomplete')).toBeVisible();
});

test('an answer in a question step is graded, and own and begun lessons stand first', async ({
  app,
  lab,
  page,
}) => {
  await lab.open('lessons');
  await app.press('New lesson');
  const prediction = { prompt: 'Which?', options: ['Sooner', 'Later'], answer: 1 };
  const lesson = { id: 'class', title: 'Class', steps: [{ title: 'Guess', question: 'gossip', prediction }] };
  await lab.open(lessonLink(packLesson(toStudentCopy(lesson))));
  await app.press('Later');
  await expect(app.picture).toBeVisible();
  const result = readFileSync(await handIn(app, 'Student 1'));
  await lab.open('lessons/trust/2');
  await expect(app.picker('Lesson step')).toHaveValue('1');
  await lab.open('lessons');
  const cards = page.locator('.lesson-card');
  for (const [at, text] of ['Your draft', 'Begun in this browser', 'Continue at step 2'].entries())
    await expect(cards.nth(at)).toContainText(text);

  await lab.open('lessons/results');
  await expect(app.button('Add files')).toBeVisible();
  const files = [result, Buffer.from(encodeLessonFile(lesson))];
  await page
    .locator('input[type=file]')
    .setInputFiles(files.map((buffer, at) => ({ name: `${at}.json`, mimeType: '', buffer })));
  await expect(page.getByRole('row').filter({ hasText: 'Student 1' })).toContainText('1 of 1');
});

test('in an embedded lesson, Next warns before it forfeits a mark', async ({ app, page, address }) => {
  await page.goto(`${address}?embed#lessons/student.gossip/1`);
  await expect(app.picture).toBeVisible();
  await app.button('Next').dblclick();
  await expect(page.getByText('Reveal earns no mark.')).toBeVisible();
  await expect(app.button(RIGHT)).toBeVisible();
  await app.press('Reveal');
  await expect(app.button(RIGHT)).toBeHidden();
});

test('the tour keeps a guess and its place, and its ending counts the guesses', async ({
  app,
  lab,
  page,
}) => {
  const { steps } = whenAndWhy.lesson;
  const index = steps.findIndex(({ action }) => action?.rightGuess);
  const guess = steps[index].action?.rightGuess ?? '';
  await lab.open(`lessons/when-and-why/${index + 1}`);
  await app.press(guess);
  await lab.open('lessons');
  await page.reload();
  await page.getByRole('link', { name: 'Take the tour' }).click();
  await expect(app.group('Your guess').getByRole('button', { pressed: true })).toHaveText(guess);
  await lab.open(`lessons/when-and-why/${steps.length}`);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await expect(page.getByText('You guessed 1 of 1 right.')).toBeVisible({ timeout: 1000 });
  }).toPass();
});
