import { dropFile } from '../dropFile.ts';
import { expect, keysOf, test } from '../playground/fixture.ts';

test('a workflow’s node is selected in the picture, edited and undone', async ({ playground, page }) => {
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });
  const picture = page.getByRole('img', { name: /Workflow/ });
  await playground.openExample('workflow-patterns');
  await expect(picture).toHaveAccessibleName(/Worker, 6 copies/);
  await keysOf(picture).focus();
  for (const key of ['ArrowRight', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(field('Number of copies')).toHaveValue('width');

  await field('Number of copies').fill('0');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert').filter({ hasText: 'from 1 to 1000' })).toBeAttached();
  await field('Number of copies').fill('3');
  await page.keyboard.press('Enter');
  await expect(picture).toHaveAccessibleName(/Worker, 3 copies/);
  await expect(field('Number of copies')).toBeFocused();

  await playground.click('Undo');
  await expect(field('Number of copies')).toHaveValue('width');
  await expect(playground.button('Undo')).toBeDisabled();
});

test('a flowchart’s guesses change with one click each', { tag: '@all' }, async ({ playground, page }) => {
  const picture = page.getByRole('img', { name: /Workflow/ });
  await playground.open();
  await dropFile(page, 'flow.mmd', 'flowchart LR\nTriage --> Billing & Repair --> Reply([Reply])');
  await expect(playground.report).toContainText('take one arrow, not all: Triage.');
  await expect(picture).toHaveAccessibleName(/Leads to Billing \(50%, assumed\).*Stands for no work/);
  await page.getByRole('button', { name: 'Triage', exact: true }).click();
  const all = page.getByRole('group', { name: /^Arrows taken/ }).getByRole('button', { name: 'All' });
  await all.click();
  await expect(picture).toHaveAccessibleName(/Leads to Billing, Repair\./);
  await expect(all).toBeFocused();

  await page.getByRole('group', { name: 'Fan-out' }).getByRole('button', { name: 'Width' }).click();
  await expect(picture).toHaveAccessibleName(/Triage, 4 copies/);
  await expect(page.getByRole('slider', { name: 'Width' })).toBeVisible();
});

test('an arrow’s meaning is changed in the picture, and its label stays', async ({ playground, page }) => {
  const picture = page.getByRole('img', { name: /Workflow/ });
  await playground.open();
  await dropFile(
    page,
    'flow.mmd',
    'flowchart LR\nWriter --> Reviewer\nReviewer -->|fail| Writer\nReviewer -->|pass| End',
  );
  await expect(picture).toHaveAccessibleName(/Writer \(fail: if rejected.*End \(pass: if approved/);
  await keysOf(picture).focus();
  // The end comes last, and before it the last arrow.
  for (const key of ['ArrowLeft', 'ArrowLeft', 'Enter']) await page.keyboard.press(key);
  const settings = page.getByRole('dialog', { name: 'Meaning of the arrow' });
  await expect(settings.getByRole('button', { name: 'If approved' })).toBeFocused();
  await settings.getByRole('button', { name: 'If rejected' }).click();
  await expect(picture).toHaveAccessibleName(/Writer \(fail: if approved.*End \(pass: if rejected/);
  await page.keyboard.press('Escape');
  await expect(settings).toBeHidden();
  await expect(keysOf(picture)).toBeFocused();
});

test('a flowchart’s totals are assumed until its nodes are confirmed', { tag: '@all' }, async ({
  playground,
  page,
}) => {
  const warning = page.getByRole('note').filter({ hasText: 'The totals are assumed' });
  await playground.open();
  await dropFile(page, 'flow.mmd', 'flowchart LR\nPlanner --> app-tester --> Reviewer');
  await expect(warning).toBeVisible();
  await playground.picker('app-tester: Model (assumed)').selectOption('Cheap');
  await expect(playground.picker('app-tester: Model')).toHaveValue('Cheap');
  await page.getByRole('button', { name: 'Confirm models and tools' }).click();
  await expect(warning).toBeHidden();
  await playground.click('Undo');
  await playground.click('Undo');
  await expect(playground.picker('app-tester: Model (assumed)')).toHaveValue('Tool');
});

test('a pasted team gets its success from the table of roles', async ({ playground, page }) => {
  const dots = (name: string) => playground.chart(`${name} against Width`).getByRole('img').first();
  async function type(name: string, text: string): Promise<void> {
    await page.getByRole('textbox', { name }).fill(text);
    await page.keyboard.press('Tab');
  }
  await playground.open();
  await dropFile(page, 'team.mmd', 'flowchart LR\nPlanner --> W[Worker ×N] --> Reviewer');
  await type('Planner: Accuracy, cheap', '90');
  await playground.picker('Worker ×N: Copies (assumed)').selectOption('Divide one job');
  await type('Worker ×N: Accuracy, cheap', '60');
  await playground.picker('Reviewer: Rate').selectOption('Catches');
  await type('Reviewer: Catches, cheap', '80');
  await expect(page.getByText('It checks once False rejections has a value too.')).toBeVisible();
  await type('Reviewer: False rejections, cheap', '10');

  // The chart has no arrow for rejections, and a rate adds none.
  const question = page.getByRole('group', { name: 'Which arrow does a rejection take at Reviewer?' });
  await expect(question).toBeVisible();
  await expect(page.getByText(/\d+%\s*success|success is \d/)).toHaveCount(0);
  await question.getByRole('button', { name: 'A new one, back to Worker ×N' }).click();
  // The exact value is 67.5%.
  await expect(page.getByText(/success is (66|67|68|69)%/).first()).toBeVisible();
  for (const name of ['Success', 'Cost per success', 'Time per run']) await expect(dots(name)).toBeVisible();
  await expect(page.getByText('One strong agent', { exact: true })).toHaveCount(3);
  await expect(playground.chart('Success against Width')).toContainText('LLM workflow');
  await expect(page.getByText(/^Assumes parts fail independently.*assumed token counts/)).toBeVisible();
  await expect(page.getByRole('slider', { name: 'Variation between tasks' })).toBeInViewport();

  await playground.click('Undo');
  await playground.click('Undo');
  await expect(page.getByRole('textbox', { name: 'Reviewer: False rejections, cheap' })).toHaveValue('');
  await page.reload();
  await expect(page.getByRole('textbox', { name: 'Reviewer: Catches, cheap' })).toHaveValue('80%');
});

test('a chart takes only the user’s rates from an edited example', async ({ playground, page }) => {
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });
  await playground.openExample('strong-model');
  await page
    .locator('summary')
    .filter({ hasText: /^Roles/ })
    .click();
  await field('Planner: Accuracy, cheap').fill('80');
  await page.keyboard.press('Enter');
  await expect(page.getByText(/Unchanged rates are assumed/).first()).toBeVisible();

  await dropFile(page, 'team.mmd', 'flowchart LR\nPlanner --> Worker --> Reviewer');
  await expect(playground.report).toContainText('Kept your values for: Planner.');
  await expect(field('Planner: Accuracy, cheap')).toHaveValue('80%');
  await expect(field('Planner: Accuracy, strong')).toHaveValue('');
  await expect(field('Worker: Accuracy, cheap')).toHaveValue('');
});
