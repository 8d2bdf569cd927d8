import type { Page } from '@playwright/test';
import { examples } from '../../../src/content/examples/index.ts';
import type { Step } from '../../../src/content/lessons/lesson.ts';
import { builtInLessons } from '../../../src/content/lessons/library/index.ts';
import { lessonLink } from '../../../src/content/lessons/links.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { sampled } from '../../helpers/sample.ts';
import { expect, type LessonDriver, sidewaysOverflow, test } from './fixture.ts';
import { expectSlide, PROJECTOR } from './slide.ts';

/** The time limit of a test grows by this much with each page that it opens. */
const MS_PER_PAGE = 15_000;

// tour.spec.ts walks the tour.
const steps = builtInLessons
  .filter(({ lesson }) => !lesson.tour)
  .flatMap(({ id, lesson }) =>
    lesson.steps.map((step, index) => ({
      step,
      link: lessonLink(id, index + 1),
      nextTitle: lesson.steps.at(index + 1)?.title ?? 'Takeaway',
    })),
  );

/** Follows a link without loading the app again. */
const goTo = (page: Page, link: string) => page.evaluate((hash) => location.assign(`#${hash}`), link);

/** Polls on every frame, where a locator would back off for up to a second. */
function waitForText(page: Page, text: string, needsPicture = true): Promise<unknown> {
  return page.waitForFunction(
    ([wanted, pictures]) => {
      const main = document.querySelector('main');
      return (
        (main?.querySelector('.lesson-body') ?? main)?.textContent.includes(wanted) &&
        main?.querySelector(pictures) &&
        !main.querySelector('[aria-busy=true]')
      );
    },
    [text, needsPicture ? 'figure, .architecture-bar, .code' : 'h1'],
  );
}

/** Takes a step to its result, and calls `inspect` in each state that has a picture. */
async function playStep(app: LessonDriver, step: Step, inspect: () => Promise<void>): Promise<void> {
  const { page } = app;
  const { title, prediction, challenge, playground, action } = step;
  const hasSetupPicture = playground !== undefined || !prediction;
  await waitForText(page, title, hasSetupPicture);
  if (hasSetupPicture) await inspect();
  if (prediction) {
    await expect(
      page.locator('.viz-chart:visible, .playground-number:visible, .transport:visible'),
      title,
    ).toHaveCount(0);
    await page.getByRole('button', { name: /^Reveal( without answering)?$/ }).press('Enter');
    if (playground && playground.view.main !== 'scaling') await app.press('Skip to the result');
    await waitForText(page, `Answer: ${prediction.options[prediction.answer]}`);
    await inspect();
  }
  if (action) {
    await page.keyboard.press('PageDown');
    await waitForText(page, action.outcome ?? action.label);
    await inspect();
  }
  if (challenge) {
    await app.press('Check');
    await waitForText(page, 'Not solved yet.');
    await app.press('Show a solution');
    await waitForText(page, 'Solved.');
    expect(await page.getByText('Simulating up to').count(), title).toBe(0);
    await inspect();
  }
}

const PHONE = { width: 390, height: 844 };

/** Changes between laptop and phone, so that a walk sees each state in both, and is operated in each by turns. */
async function switchScreen(page: Page): Promise<void> {
  await page.setViewportSize(page.viewportSize()?.width === PHONE.width ? PROJECTOR : PHONE);
  await page.evaluate(async () => {
    // One frame reports the new size, and the next has the layout for it.
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  });
}

const modes = [{ name: 'on a laptop and a phone' }, { name: 'as slides', isPresented: true }];

for (const { name, isPresented } of modes)
  test(`lesson steps play through ${name}`, async ({ app, lab, page }) => {
    const sample = sampled(steps, ({ link }) => `${name} ${link}`, 12);
    test.setTimeout(MS_PER_PAGE * sample.length);
    await page.setViewportSize(PROJECTOR);
    await lab.open('lessons/gossip/summary');
    if (isPresented) await app.press('Present');
    for (const { step, link, nextTitle } of sample) {
      await goTo(page, link);
      await playStep(app, step, async () => {
        expect.soft(await sidewaysOverflow(page), link).toBe(0);
        expect.soft(await page.locator('[role=alert]').allTextContents(), link).toEqual([]);
        if (isPresented) return expectSlide(page, link);
        await switchScreen(page);
        await expect.poll(() => sidewaysOverflow(page), link).toBe(0);
      });
      await page.keyboard.press('PageDown');
      await waitForText(page, nextTitle, false);
    }
  });

test('examples and questions fit a slide', async ({ app, page }) => {
  const pages = [
    ...examples.map(({ id, question }) => ({ title: question, link: `playground?example=${id}` })),
    ...questions.flatMap(({ id, title }) =>
      ['run', 'curve'].map((view) => ({ title, link: `${id}?scale=${view}` })),
    ),
  ];
  const sample = new Set([
    ...pages.filter(({ link }) => link.endsWith('=team-designs')),
    ...sampled(pages, ({ link }) => link, 25),
  ]);
  test.setTimeout(MS_PER_PAGE * sample.size);
  await page.setViewportSize(PROJECTOR);
  await app.openExample('raft');
  await app.press('Present');
  const slide = page.locator('.present-frame');
  await expect(slide.getByLabel(/Latest at Agent 0: .*Latest at Agent 4: /)).toBeInViewport({ ratio: 1 });
  await expect(slide.getByText('Log (pale: uncommitted)')).toBeInViewport({ ratio: 1 });
  await expect(slide.locator('.viz-chart')).toHaveCount(2);
  for (const { title, link } of sample) {
    await goTo(page, link);
    await waitForText(page, title);
    await expectSlide(page, link);
  }
});
