import { expect, test } from './lab.ts';

/** A thousand who each tell all others in every round, with receipts: the first round alone takes seconds. */
const HEAVY =
  'gossip?agents=1000&side=receipts&scale=run&environment.id=dataset&learner.id=decentralized-sgd';

test('a heavy link tells how far it has come, and is left without ending a thread', async ({ lab, page }) => {
  let ended = 0;
  page.on('worker', (worker) => worker.on('close', () => (ended += 1)));
  await lab.open(HEAVY);
  // That round is a quarter of what a run may do: this is said from within it.
  await expect(page.getByText(/This run is long: 1?\d %/)).toBeVisible();
  await lab.button('Stop').click();
  await expect(page.getByText(/This run is long/)).toBeHidden();
  await lab.button('Go on').click();
  await expect(page.getByText(/This run is long/)).toBeVisible();
  await lab.open('how-many?agents=6');
  await expect(lab.agents).toHaveAttribute('aria-valuemax', '5');
  expect(ended).toBe(0);
});
