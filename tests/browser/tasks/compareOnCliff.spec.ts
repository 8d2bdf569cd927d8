import { expect, test } from '../playground/fixture.ts';

test('searching for the cliff opens SARSA beside Q-learning, and SARSA falls less often', async ({
  playground,
  page,
}) => {
  await playground.openExample('raft');
  await playground.button('Search').click();
  await page.keyboard.type('cliff');
  await expect(page.getByRole('listbox', { name: 'Results' }).getByRole('option').first()).toContainText(
    'SARSA and Q-learning',
  );
  await page.keyboard.press('Enter');
  await expect(page).toHaveTitle(/^Cliff walking: SARSA and Q-learning/);
  await playground.seek(0.45);

  const readFallRate = async (run: RegExp): Promise<number> => {
    const number = page.getByRole('region', { name: run }).locator('.playground-live');
    await expect(number).toHaveText(/^This run: [\d.]+%/);
    return Number.parseFloat((await number.innerText()).replace('This run: ', ''));
  };
  await expect
    .poll(async () => (await readFallRate(/^Q-learning/)) - (await readFallRate(/^SARSA/)))
    .toBeGreaterThan(10);
});
