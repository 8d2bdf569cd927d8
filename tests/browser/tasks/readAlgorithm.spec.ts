import { expect, test } from '../playground/fixture.ts';

test('the running algorithm is listed as rules, and the one that fires is highlighted', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  await playground.seek(0);
  await playground.click('Show rules');
  const rules = page.getByRole('list', { name: 'Rules of Raft' });
  const highlighted = rules.locator('[aria-current="step"]');
  await expect(rules).toContainText('Election timer expires: Request votes.');
  await expect(highlighted).toHaveCount(0);
  await playground.click('Step forward');
  await expect(highlighted).toHaveText(/^Election timer expires/);

  const rule = rules.getByRole('button', { name: /^A vote arrives/ });
  await rule.click();
  await expect(highlighted).toHaveText(/^A vote arrives/);
  await expect(playground.view.getByRole('img', { name: /^Network/ })).toHaveAccessibleName(
    /Candidate: 1 agent\..*Term: 1\..*Votes: 2 of 5\./,
  );
  await playground.inspect(0);
  await playground.click('Crash');
  const time = await playground.clock.innerText();
  await rule.click();
  await expect(page.locator('.rules')).toContainText('does not happen for Agent 0');
  await expect(playground.clock).toHaveText(time);

  // A comparison shows the rules of any run.
  await playground.openExample('small-world-gossip');
  await playground.click('Show rules');
  const first = page
    .getByRole('list', { name: /^Rules of/ })
    .getByRole('button')
    .first();
  await first.click();
  await expect(first).toHaveAttribute('aria-current', 'step');
  await page.getByRole('combobox', { name: 'Run', exact: true }).selectOption({ index: 1 });
  await first.click();
  await expect(first).toHaveAttribute('aria-current', 'step');
});
