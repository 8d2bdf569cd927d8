import { readFileSync } from 'node:fs';
import { courseClasses } from '../../../src/teaching/lessons/course.ts';
import { findings } from '../axe.ts';
import { expect, sidewaysOverflow, test } from './fixture.ts';

const REASON = 'It is <b>quadratic</b> at worst.';

test('the notes of each class print on two pages', async ({ lab, page }) => {
  const margin = { top: '0.5in', right: '0.5in', bottom: '0.5in', left: '0.5in' };
  for (const { id, question } of courseClasses) {
    await lab.open(`lessons/${id}/notes`);
    await expect(page.getByRole('heading', { level: 1 })).toContainText(question);
    const pdf = await page.pdf({ format: 'Letter', margin });
    expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g), id).toHaveLength(2);
  }
});

test('a class is presented by keyboard, up to its homework’s QR code', async ({ app, lab, page }) => {
  await lab.open('lessons/class-3');
  await app.button('Present').press('Enter');
  await expect(app.stepTitle).toBeFocused();
  const steps = app.picker('Lesson step');
  await steps.focus();
  await steps.selectOption({ label: '7 of 9: Fast and frugal' });
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog', { name: 'Open this on your device' })).toBeVisible();
});

test('a reason written on a phone reaches Class results', async ({ app, lab, page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await lab.open('lessons');
  expect(await sidewaysOverflow(page)).toBe(0);
  await page.getByRole('link', { name: 'Start the course' }).click();
  await app.picker('Lesson step').selectOption({ label: '8 of 8: The claim, in your words' });
  await page.getByLabel(/^Rewrite the claim/).fill(REASON);
  await page.reload();
  await expect(page.getByLabel(/^Rewrite the claim/)).toHaveValue(REASON);
  expect(await findings(page)).toEqual([]);
  await app.press('Next');
  await app.input('Your name').fill('Student 1');
  const result = await app.save('Download result file');

  await page.getByRole('link', { name: 'Lessons', exact: true }).click();
  await expect(page.getByRole('link', { name: 'Continue' })).toHaveAttribute('href', '#lessons/class-2');
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.getByRole('link', { name: 'Class results' }).click();
  await expect(app.button('Add files')).toBeVisible();
  await page.locator('input[type=file]').first().setInputFiles(result);
  const reasons = page.getByRole('list', { name: 'Reasons' });
  await expect(reasons).toHaveText(`Student 1: ${REASON}`);
  expect(await findings(page)).toEqual([]);
  expect(readFileSync(await app.save('Download CSV'), 'utf8')).toContain(REASON);
  await app.press('Present');
  await expect(reasons).toHaveText(REASON);
  await app.stopPresenting();
});
