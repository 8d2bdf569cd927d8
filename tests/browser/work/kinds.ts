/** One row for each kind of work: how a user makes it, and how they recognize it. */
import type { Locator, Page } from '@playwright/test';
import { expect, type PlaygroundDriver } from '../playground/fixture.ts';

export interface Kind {
  name: string;
  /** The address at which the user begins. */
  start: string;
  /** Makes version 1, 2 or 3 of the work on the open page. */
  make(app: PlaygroundDriver, version: number): Promise<void>;
  /** Passes if the page shows that version. */
  shows(app: PlaygroundDriver, version: number): Promise<void>;
  /** The text of its row in Your work. */
  row: RegExp;
  /** Text that the file of version 1 holds. */
  inFile: string;
  /** Two tabs that edit it at once each get an item. Otherwise they follow each other. */
  isCopied?: boolean;
}

export const programIn = (page: Page): Locator => page.getByRole('textbox', { name: 'Program' });
export const stepNameIn = (page: Page): Locator =>
  page.getByRole('textbox', { name: 'Name of step 1', exact: true });

export async function appendLine(page: Page, text: string): Promise<void> {
  await programIn(page).press('Control+End');
  await page.keyboard.insertText(`\n${text}`);
}

export async function renameStep(app: PlaygroundDriver, name: string): Promise<void> {
  await stepNameIn(app.page).fill(name);
  await app.page.keyboard.press('Enter');
  await app.settle();
}

/** A ring of agents whose long names do not compress into a link. */
export function largeEdgeList(agents: number): string {
  const name = (agent: number): string =>
    [1, 2, 3, 4, 5, 6, 7]
      .map((part) =>
        Math.sin((agent % agents) * 7 + part)
          .toString(36)
          .slice(3),
      )
      .join('');
  return Array.from({ length: agents }, (_, agent) => `${name(agent)},${name(agent + 1)}`).join('\n');
}

const networkOf = ({ view }: PlaygroundDriver): Locator =>
  view.getByRole('img', { name: /^Network of/ }).first();

const lessonTitleIn = (page: Page): Locator => page.getByLabel('Lesson title', { exact: true });

async function showsDraft({ page }: PlaygroundDriver, version: number): Promise<void> {
  await programIn(page).press('Control+End');
  await expect(programIn(page)).toContainText(`// Draft ${version}`);
}

export const kinds: readonly Kind[] = [
  {
    name: 'Your system',
    start: 'your-system',
    make: (app, version) => renameStep(app, `Draft ${version}`),
    shows: ({ page }, version) => expect(stepNameIn(page)).toHaveValue(`Draft ${version}`),
    row: /Your system.*Draft \d/,
    inFile: 'Draft 1',
    isCopied: true,
  },
  {
    name: 'a drawn network',
    start: 'playground?example=scale-free-gossip',
    async make(app, version) {
      await app.click('Edit network');
      await app.click('Clear');
      for (let added = 0; added < version; added++) {
        await networkOf(app).locator('..').press('a');
        await expect(networkOf(app)).toHaveAccessibleName(new RegExp(`^Network of ${added + 2} agents`));
      }
      await app.click('Done editing');
    },
    shows: (app, version) =>
      expect(networkOf(app)).toHaveAccessibleName(new RegExp(`^Network of ${version + 1} agents`)),
    row: /^(?!Your system|Ring).*Scenario/,
    inFile: '"agents": 2',
    isCopied: true,
  },
  {
    name: 'a table that is too large for a link',
    start: 'playground?example=scale-free-gossip',
    make: (app, version) => app.dropFile(`ring${version}.csv`, largeEdgeList(150 + version)),
    shows: (app, version) =>
      expect(networkOf(app)).toHaveAccessibleName(new RegExp(`^Network of ${150 + version} agents`)),
    row: /ring\d\.csv/,
    inFile: '"agents": 151',
    isCopied: true,
  },
  {
    name: 'a program',
    start: 'playground?example=scale-free-gossip',
    async make(app, version) {
      await app.show('Code');
      await appendLine(app.page, `// Draft ${version}`);
    },
    shows: showsDraft,
    row: /Program/,
    inFile: '// Draft 1',
  },
  {
    name: 'an exercise',
    start: 'lessons/programming/1',
    make: ({ page }, version) => appendLine(page, `// Draft ${version}`),
    shows: showsDraft,
    row: /Exercise/,
    inFile: '// Draft 1',
  },
  {
    name: 'a lesson',
    start: 'lessons',
    async make({ page }, version) {
      if (version === 1) await page.getByRole('button', { name: 'New lesson' }).click();
      await lessonTitleIn(page).fill(`Draft ${version}`);
    },
    shows: ({ page }, version) => expect(lessonTitleIn(page)).toHaveValue(`Draft ${version}`),
    row: /Draft \d.*Lesson/,
    inFile: 'Draft 1',
  },
  {
    name: 'progress in a lesson',
    start: 'lessons/consensus/2',
    async make(app, version) {
      await app.picker('Lesson step').selectOption({ index: version === 1 ? 1 : 3 });
      await app.page.getByRole('group', { name: 'Prediction' }).getByRole('button').first().click();
    },
    async shows(app, version) {
      await app.picker('Lesson step').selectOption('Summary');
      await expect(app.page.getByText(new RegExp(`You predicted \\d of ${version} correctly`))).toBeVisible();
    },
    row: /Consensus and quorums.*Lesson progress/,
    inFile: '"answer"',
  },
];
