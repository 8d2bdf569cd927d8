import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from './fixture.ts';

const pathTo = (name: string): string =>
  fileURLToPath(new URL(`../../document/links/corpus/release-0.5/${name}.json`, import.meta.url));
const readJson = (name: string) => JSON.parse(readFileSync(pathTo(name), 'utf8'));

type Scores = Record<string, Record<'correct' | 'solved' | 'restarts', number>>;

for (const [id, scores] of Object.entries<Scores>(readJson('homework/scores')))
  test(`result files of release 0.5 keep their credit in ${id}`, async ({ app, lab, page }) => {
    const files = Object.keys(scores).map((name) => `${id}-${name.slice(-1).toLowerCase()}.result`);
    if (id === 'week-three') files.push('week-three.lesson');
    await lab.open('lessons/results');
    await expect(app.button('Add files')).toBeVisible();
    await page.locator('input[type=file]').setInputFiles(files.map((name) => pathTo(`homework/${name}`)));
    const hasExercises = id === 'week-three' || id === 'programming';
    if (hasExercises) await page.getByRole('button', { name: /^Verify/ }).click();
    await expect(app.button('Download CSV')).toBeEnabled({ timeout: 60_000 });
    const gradebook = readFileSync(await app.save('Download CSV'), 'utf8');
    for (const [name, { correct, solved, restarts }] of Object.entries(scores))
      expect(gradebook).toContain(`\n${name},${correct},${solved},${restarts},`);
  });

test('the work that release 0.5 stored is handed in whole', async ({ app, lab, page }) => {
  await page.addInitScript(
    (entries) => void Object.assign(localStorage, entries),
    readJson('storage').localStorage,
  );
  await lab.open(`${readJson('links').lesson.slice(1)}/summary`);
  await app.press('Continue');
  await app.input('Your name').fill('Student A');
  const { models, restarts, steps } = readJson('homework/week-three-a.result');
  const handedIn = JSON.parse(readFileSync(await app.save('Download result file'), 'utf8'));
  expect(handedIn).toMatchObject({ models, restarts, steps });
});
