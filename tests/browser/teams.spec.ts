import { findings } from './axe.ts';
import { expect, test } from './lab.ts';

test('Evidence starts with the chart and lists mismatches first @quick', async ({ lab, page }) => {
  await lab.open('evidence');
  await expect(page.getByRole('figure', { name: 'Real LLM teams against one agent' })).toBeInViewport();
  await expect(page.getByRole('figure', { name: /measured and simulated/ })).toBeVisible();
  await expect(page.getByRole('rowheader', { name: 'No change' })).toBeVisible();
  const rows = page.getByRole('table', { name: 'Evidence' }).locator('tbody tr');
  await expect(rows.first()).toContainText('Mismatch');
  await page.getByRole('searchbox', { name: 'Search the evidence' }).fill('plancraft hybrid');
  await expect(rows).toHaveCount(1);
  await expect(rows).toContainText('Fitted');
  expect(await findings(page)).toEqual([]);
});

test('a benchmark cell shows both results and opens in the Playground', { tag: '@all' }, async ({
  lab,
  page,
}) => {
  await lab.open('architecture?view=benchmarks');
  const cell = page.getByRole('link', { name: /^Centralized on PlanCraft/ });
  await expect(cell).toContainText(/measured 28% −29 simulated \d+% −\d+/);
  expect(await findings(page)).toEqual([]);
  await cell.click();
  await expect(page.getByRole('textbox', { name: 'Decomposability value' })).toHaveValue('0%');
  await expect(page.getByRole('slider', { name: 'State loss' })).toBeVisible();
});

test('a link to a described task opens the Playground, and the paper’s effects are in Evidence', {
  tag: '@all',
}, async ({ lab, page }) => {
  await lab.open('architecture?view=explore&parallel=0.6&design=hybrid');
  await expect(page.getByRole('textbox', { name: 'Decomposability value' })).toHaveValue('60%');
  await expect(page.getByRole('region', { name: 'Hybrid' })).toContainText(/\d+% solved/);
  await lab.open('architecture');
  await lab.button('Published effects').click();
  await expect(page.getByRole('figure')).toHaveCount(3);
});

test('the advisor names an impossible deadline and offers to remove it', { tag: '@all' }, async ({ lab }) => {
  await lab.open('my-task?task=4_0_10_90_30_3000_5_1.4_tests&door=mine');
  await expect(lab.answer).toContainText(/No design solves this task.*The 30 min deadline/);
  await lab.button('Remove the deadline').click();
  await expect(lab.answer).toContainText(/^Try /);
});

test('the advisor opens a single-price link, reprices it and rejects bad input', { tag: '@all' }, async ({
  lab,
  page,
}) => {
  await lab.open('my-task?task=4_100_10_90_50_3000_5_1.4_tests&door=mine');
  const answer = page.getByText(/^Try .* a task: it solves/);
  await expect(answer).toBeVisible();
  await expect(lab.answer).toContainText('rests on overlooked subtasks');
  await expect(lab.button('All parameters')).toHaveAttribute('aria-expanded', 'true');
  const before = await answer.innerText();
  const price = page.getByRole('textbox', { name: 'Output price value' });
  await expect(price).toHaveValue('5');
  await price.fill('75');
  await price.press('Enter');
  await expect(answer).not.toHaveText(before);
  await expect(page).toHaveURL(/_tests_75_5_/);
  await price.fill('-1');
  await price.press('Enter');
  await expect(page.getByText('expected a number from 0 to 1,000')).toBeVisible();
  expect(await findings(page)).toEqual([]);
  await page.getByRole('link', { name: 'Open in Playground' }).click();
  await expect(page.locator('.stage-row')).toHaveCount(2);
  await expect(page.getByText('A task has 4 steps of 10 min')).toBeVisible();
});
