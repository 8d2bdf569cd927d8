import { dropFile } from '../dropFile.ts';
import { expect, test } from '../playground/fixture.ts';

const rows = (count: number, name: string, ...attempts: string[]): string[] =>
  Array.from({ length: count }, (_, task) =>
    attempts.map((row, i) => `cheap,${name}${task},${i + 1},${row}`),
  ).flat();

const LOG = [
  'model,task,attempt,correct,verdict',
  ...rows(54, 'right', '1,approved'),
  ...rows(6, 'doubted', '1,rejected', '1,approved'),
  ...rows(8, 'missed', '0,approved'),
  ...rows(8, 'mended', '0,rejected', '1,approved'),
  ...rows(24, 'stuck', '0,rejected', '0,rejected', '0,rejected'),
].join('\n');

test('a dropped log gives a workflow its rates, in one step of Undo', async ({ playground, page }) => {
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });
  await playground.openExample('strong-model');
  await page.getByText('Roles', { exact: true }).click();
  await expect(field('Worker: Accuracy, cheap')).toHaveValue('40%');
  await dropFile(page, 'log.csv', LOG);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('row', { name: /^Retry success/ })).toContainText(/8 of 32.*0\.42×/);
  await expect(dialog.getByRole('button', { name: 'Use these rates' })).toBeDisabled();
  await playground.picker('A row was').selectOption('A whole job');
  await playground.picker('Reviewer’s model').selectOption('Strong');
  await dialog.getByRole('button', { name: 'Use these rates' }).click();

  await expect(field('Worker: Accuracy, cheap')).toHaveValue('60%');
  await expect(field('Strong reviewer catches value')).toHaveValue('80%');
  await expect(field('Retry success value')).toHaveValue(/^0\.42/);
  await expect(page.getByText(/^Measured: Worker’s accuracy \(cheap\).*applies to all roles/)).toBeVisible();
  await playground.click('Undo');
  await expect(field('Worker: Accuracy, cheap')).toHaveValue('40%');
  await expect(field('Retry success value')).toHaveValue(/^0\.5/);
});
