import type { Locator, Page } from '@playwright/test';
import type { PlaygroundDriver } from '../playground/fixture.ts';

export const listIn = (page: Page): Locator => page.getByRole('dialog', { name: 'Your work' });

/** Opens Your work, and returns its rows. */
export async function openList(app: PlaygroundDriver): Promise<Locator> {
  await app.button('Main menu').click();
  await app.button('Your work').click();
  await listIn(app.page).getByText('saved as you go').waitFor();
  return listIn(app.page).getByRole('listitem');
}

export async function openFromList(app: PlaygroundDriver, row: RegExp, position = 0): Promise<void> {
  const item = (await openList(app)).filter({ hasText: row }).nth(position);
  const hasAnswers = (await item.innerText()).includes('Lesson progress');
  await item.getByRole('link').click();
  if (hasAnswers) await app.button('Continue').click();
}
