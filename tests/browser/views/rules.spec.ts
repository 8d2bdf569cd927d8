import { expect, test } from '../playground/fixture.ts';

test('clicking a rule runs to its next firing and highlights it', async ({ playground, page }) => {
  await playground.openExample('raft');
  await playground.seek(0);
  const rule = page
    .getByRole('list', { name: 'Rules of Raft' })
    .getByRole('button', { name: /^A vote arrives/ });
  await rule.click();
  await expect(rule).toHaveAttribute('aria-current', 'step');
  await expect(playground.view.getByRole('img', { name: /^Network/ })).toHaveAccessibleName(
    /Candidate: 1 agent\..*Term: 1\..*Votes: 2 of 5\./,
  );
  await playground.inspect(0);
  await playground.click('Crash');
  const time = await playground.clock.innerText();
  await rule.click();
  await expect(page.getByText(/does not happen for Agent 0/)).toBeVisible();
  await expect(playground.clock).toHaveText(time);
});
