import { expect, test } from './lab.ts';

test('a person guesses, sends a team, and sees the answer; the bell is taken away and it turns round', async ({
  lab,
  page,
}) => {
  await lab.open();
  await expect(lab.headline).toHaveText('How many agents does it take?');
  await expect(lab.sentence).toContainText(/one agent gets \d+ of 100 steps right/);

  const mark = page.getByRole('slider', { name: /Which team does best/ });
  await mark.focus();
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('ArrowLeft');
  await expect(lab.sentence).toHaveText('Twelve share the same limit of tokens, and hear the same bell.');
  await lab.button('Send twelve').click();

  // No result is told before the team is through and all sizes have been seen.
  await expect(lab.headline).toHaveText('How many agents does it take?');
  await expect(lab.headline).toHaveText(/^[A-Z][a-z-]+ agents beat one\./, { timeout: 30_000 });
  await expect(lab.point).toHaveAttribute('aria-valuetext', /^twelve agents, \d+ of 100 steps right$/);

  await lab.button('No').click();
  await expect(lab.headline).toHaveText(/^One agent is enough\./);
  await lab.button('Bring it back').click();
  await expect(lab.headline).toHaveText(/agents beat one\./);
});

test('whoever is in a hurry skips the guess', async ({ lab }) => {
  await lab.open();
  await lab.button('Skip').click();
  await expect(lab.headline).toHaveText(/agents beat one\./);
});

test('with reduced motion the answer comes without a walk, and its run waits to be played', async ({
  lab,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await lab.open('');
  const mark = page.getByRole('slider', { name: /Which team does best/ });
  await mark.press('ArrowRight', { timeout: 4000 });
  await lab.button(/^Send/).click();
  await expect(lab.button('Map')).toBeVisible({ timeout: 3000 });
  await expect(page.getByText(/You guessed/).first()).toBeVisible();
  await lab.button('Play').click();
  await expect(lab.button('Pause')).toBeVisible();
});
