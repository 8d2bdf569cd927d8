import type { Page } from '@playwright/test';
import { examples } from '../../../src/content/examples/index.ts';
import { whenAndWhy } from '../../../src/teaching/lessons/library/whenAndWhy.ts';
import { findings } from '../axe.ts';
import { expect, sidewaysOverflow, test } from './fixture.ts';
import { PROJECTOR } from './slide.ts';

const { steps } = whenAndWhy.lesson;
const raft = examples.find(({ id }) => id === 'raft');
const WALK_MS = 120_000;

const controlOf = (page: Page) => page.getByRole('group', { name: 'Action' });
const effectOf = (page: Page) => page.locator('.lesson-effect');
const curveOf = (page: Page) => page.locator('.tour-stage:not([inert]) .small-curve');
/** The smallest text of the step's card and buttons, apart from the step's number on a phone. */
const fontSizeOf = (page: Page) =>
  page
    .locator(
      ':is(.tour-card, .tour-controls, .tour-nav) :is(p, label, a, .button, .link):not(.target-picture, .tour:has(.tour-dock) .tour-place):visible',
    )
    .evaluateAll((all) => Math.min(...all.map((one) => Number.parseFloat(getComputedStyle(one).fontSize))));

/** Runs in the page. A hash of what the pictures and their figures show. */
function readStage(): string {
  const stage = document.querySelector('.tour-stage:not([inert])');
  const canvases = [...(stage?.querySelectorAll('canvas') ?? [])];
  return stage?.textContent + canvases.map((canvas) => canvas.toDataURL().length).join();
}

/** Takes every step. With reduced motion, an action skips to its effect. */
async function walk(
  page: Page,
  minFontSize: number,
  act: () => Promise<void>,
  moveOn: () => Promise<void>,
): Promise<void> {
  for (const [index, { title, action, curve, real }] of steps.entries()) {
    if (index > 0) await moveOn();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
    await expect(controlOf(page)).toHaveAttribute('data-due', 'true');
    await expect(page.locator('.tour-stage:not([inert])')).toHaveAttribute('data-step', String(index + 1));
    await expect(effectOf(page)).toBeEmpty();
    if (curve) await expect(curveOf(page)).toHaveAttribute('aria-busy', 'false');
    await expect(page.getByRole('complementary', { name: 'In a real study' })).toBeHidden();
    const before = await page.evaluate(readStage);
    await act();
    await expect(effectOf(page)).toHaveText(action?.outcome ?? 'a closing sentence');
    await expect(effectOf(page), title).toBeInViewport({ ratio: 0.95 });
    await expect(controlOf(page)).toHaveAttribute('data-due', 'false');
    await expect.poll(() => page.evaluate(readStage), title).not.toBe(before);
    const fold = page.getByText('What a real study found');
    if (await fold.isVisible()) await fold.tap();
    if (real)
      await expect(page.getByRole('link', { name: real.source.label })).toHaveAttribute(
        'href',
        real.source.url,
      );
    expect(
      await page.locator('.tour-card').evaluate((card) => card.scrollHeight - card.clientHeight),
      title,
    ).toBe(0);
    expect(await sidewaysOverflow(page), title).toBe(0);
    expect(await fontSizeOf(page), title).toBeGreaterThanOrEqual(minFontSize);
  }
  await expect(page.getByRole('link', { name: 'Design a team yourself' })).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
}

test('Page Down alone presents the tour', async ({ app, lab, page }) => {
  test.setTimeout(WALK_MS);
  await page.setViewportSize(PROJECTOR);
  await lab.open('lessons/when-and-why/1');
  await app.press('Present');
  const press = () => page.keyboard.press('PageDown');
  await walk(page, 28, press, press);
  await page.getByRole('button', { name: 'Step 3: Copies of one mind' }).last().click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Copies of one mind');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });
  test('touch alone takes the tour from the start page', { tag: '@all' }, async ({ playground, page }) => {
    test.setTimeout(WALK_MS);
    await playground.open();
    await page.getByRole('link', { name: /^Take the tour/ }).tap();
    async function useControl(): Promise<void> {
      const slider = controlOf(page).getByRole('slider');
      await controlOf(page).locator('input').first().waitFor();
      if ((await slider.count()) === 0) return controlOf(page).locator('label').tap();
      const { width = 0, height = 0 } = (await slider.boundingBox()) ?? {};
      await slider.tap({ position: { x: width - 1, y: height / 2 } });
    }
    await walk(page, 15, useControl, () => playground.button('Next step').tap());
  });

  test('a step shows its two designs in turn, until one is chosen', { tag: '@all' }, async ({
    app,
    lab,
    page,
  }) => {
    await page.setViewportSize({ width: 360, height: 540 });
    await lab.open('lessons/when-and-why/6');
    const pane = page.locator('.tour-stage:not([inert]) .playground-pane:not([inert])');
    await expect(page.getByRole('button', { name: 'Monolith', pressed: true })).toBeVisible();
    await expect(pane).toHaveAccessibleName('Monolith');
    await app.button('Microservices').tap();
    await expect(pane).toHaveAccessibleName('Microservices');
  });
});

test('the curve grows under the finger, and a guess stays beside the answer', async ({ app, lab, page }) => {
  await lab.open('lessons/when-and-why/5');
  const lineEnd = () =>
    curveOf(page)
      .locator('.viz-layer > svg > path')
      .evaluateAll((paths) => Math.max(...paths.map((path) => path.getBoundingClientRect().right)));
  const plot = curveOf(page).locator('.viz-layer');
  await expect(plot).toHaveAccessibleName(/is 159 /);
  const start = await lineEnd();
  const {
    x = 0,
    y = 0,
    width = 0,
    height = 0,
  } = (await controlOf(page).getByRole('slider').boundingBox()) ?? {};
  await page.mouse.move(x + 10, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 3 });
  await expect(plot).toHaveAccessibleName(/is 320 /);
  const halfway = await lineEnd();
  expect(halfway).toBeGreaterThan(start + 50);
  await page.mouse.up();
  // The sentence is true before the slider's end.
  await expect(effectOf(page)).toContainText('only join the queue');
  await controlOf(page).getByRole('slider').fill('1000');
  await expect.poll(lineEnd).toBeGreaterThan(halfway + 50);

  await app.press('Step 2: So, more is better?');
  await app.press('Much better');
  await expect(effectOf(page)).toContainText('About the same.');
  await expect(app.group('Your guess')).toContainText('You guessed wrong: Much better');
  expect(await findings(page)).toEqual([]);
});

test('Back shows a guess’s result, and the next class sees the curves as the first did', async ({
  app,
  lab,
  page,
}) => {
  const plot = curveOf(page).locator('.viz-layer');
  async function visit(number: number): Promise<string | null> {
    await app.press(`Step ${number}: ${steps[number - 1].title}`);
    await expect(page.locator('.tour-stage:not([inert])')).toHaveAttribute('data-step', String(number));
    await expect(curveOf(page)).toHaveAttribute('aria-busy', 'false');
    return plot.locator('> svg > path').last().getAttribute('d');
  }
  async function presentToStep3(): Promise<(string | null)[]> {
    const curves = [];
    for (const number of [1, 2, 3]) {
      curves.push(await visit(number));
      await (number === 2 ? app.press('Much better') : page.keyboard.press('PageDown'));
      await expect(effectOf(page)).not.toBeEmpty();
    }
    return curves;
  }
  await page.setViewportSize({ width: 1280, height: 800 });
  await lab.open('lessons/when-and-why/1');
  await app.press('Present');
  const first = await presentToStep3();

  await app.press('Back');
  await expect(app.group('Your guess')).toContainText('You guessed wrong: Much better');
  await expect(app.group('Your guess')).toHaveAttribute('data-open', 'false');
  const [replay, control, value] = await Promise.all(
    [app.button('Watch again'), controlOf(page), controlOf(page).locator('.control')].map((one) =>
      one.boundingBox(),
    ),
  );
  // It covers no text: it is inside the action's box, and beside the slider.
  expect(replay!.y).toBeGreaterThanOrEqual(control!.y);
  expect(replay!.x).toBeGreaterThanOrEqual(value!.x + value!.width);
  // Without a new start, a step that had no guess is as it first was.
  expect(await visit(1)).toBe(first[0]);

  await app.stopPresenting();
  await app.press('Present');
  await app.press('Start afresh');
  expect(await presentToStep3()).toEqual(first);
});

test('Next says what it will do, and shows the closing sentence before it moves on', { tag: '@all' }, async ({
  app,
  lab,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await lab.open('lessons/when-and-why/1');
  await expect(app.button('Do it for me')).toBeVisible();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(effectOf(page)).toHaveText(steps[0].action?.outcome ?? 'a closing sentence');
  await app.button('Next step').click();
  await expect(app.button('Show answer')).toBeVisible();
});

test('a short drag is told to go on, and a click meant for Skip to result stays on the step', {
  tag: '@all',
}, async ({ app, lab, page }) => {
  await lab.open('lessons/when-and-why/1');
  await expect(curveOf(page)).toHaveAttribute('aria-busy', 'false');
  await controlOf(page).getByRole('slider').press('ArrowRight');
  await expect(controlOf(page)).toContainText('Keep going');
  const next = await app.button('Do it for me').elementHandle();
  await next?.evaluate((button: HTMLElement) => {
    const observer = new MutationObserver(() => {
      if (button.textContent !== 'Next step') return;
      observer.disconnect();
      button.click();
    });
    observer.observe(button, { characterData: true, childList: true, subtree: true });
    button.click();
  });
  await expect(app.button('Next step')).toBeEnabled();
  await expect(effectOf(page)).toHaveText(steps[0].action?.outcome ?? 'a closing sentence');
  await expect(controlOf(page)).not.toContainText('Keep going');
});

test('the step on liars ends inside a liar’s neighbour, beside its text', async ({ lab, page }) => {
  await lab.open(`lessons/when-and-why/${steps.findIndex(({ action }) => action?.opensAgent) + 1}`);
  const card = page.getByRole('region', { name: 'Inspector' });
  await expect(controlOf(page)).toHaveAttribute('data-due', 'true');
  await expect(card).toBeHidden();
  await page.getByRole('switch', { name: 'Drop outliers' }).click();
  await expect(card.getByRole('button', { name: /^A lie from .*dropped/ })).toBeInViewport();
  await expect(effectOf(page)).toContainText('Now the true picture wins');
  await expect(effectOf(page)).toBeInViewport({ ratio: 0.95 });
});

test('in the first tour, the closing sentence waits for the effect, and leaving keeps the system', {
  tag: '@all',
}, async ({ app, lab, page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await lab.open('lessons/tour/11');
  const remedy = page.getByRole('switch', { name: 'Drop outliers' });
  await remedy.click();
  await expect(remedy).toBeChecked();
  await expect(effectOf(page)).toBeEmpty();
  await app.seek(0.95);
  await expect(effectOf(page)).toContainText('the heart returns');
  expect(await findings(page)).toEqual([]);
  await remedy.click();
  await expect(remedy).not.toBeChecked();
  await expect(effectOf(page)).toBeEmpty();
  await app.press('Leave the tour');
  await expect(app.title).toHaveText('Can they find the hidden picture?');
  await expect(page.getByRole('slider', { name: 'Liars: on' })).toBeVisible();
});

test('a touch on a curve of the summary stays in the tour, and its heading opens the system', {
  tag: '@all',
}, async ({ lab, page }) => {
  await lab.open(`lessons/when-and-why/${steps.length}`);
  const system = page.locator('.overview-system').first();
  await system.locator('.overview-plot').click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(steps[steps.length - 1].title);
  await system.getByRole('heading').getByRole('link').click();
  await expect(page.locator('.tour')).toHaveCount(0);
  await expect(page.getByRole('tab', { name: 'Scaling' })).toBeVisible();
});

test('the tour runs offline from one file', { tag: '@all' }, async ({ app, lab, openOffline }) => {
  await lab.open('lessons/when-and-why/1');
  await app.press('Share');
  const { page } = await openOffline(await app.save('Download HTML file'));
  await page.getByRole('button', { name: 'Do it for me' }).click();
  await expect(effectOf(page)).toHaveText(steps[0].action?.outcome ?? 'a closing sentence');
  await page.getByRole('button', { name: /^Step 15/ }).click();
  await expect(page.locator('.overview-curve')).toHaveCount(6);
});

test('a teacher writes a tour with a guess, a finding, the Overview and an ending', { tag: '@all' }, async ({
  app,
  lab,
  page,
}) => {
  await lab.open('lessons');
  await app.press('New lesson');
  await page.getByLabel(/^A tour/).check();
  await app.input('Takeaway').fill('Leaders can be replaced.');
  await app.press('Add link');
  await app.input('Link 1').fill('Homework');
  await app.input('Link 1: address').fill('#lessons/consensus');
  await app.input('Add a step from an example').selectOption('overview');
  await app.input('Add a step from an example').selectOption({ label: raft?.question });
  await app.press('Add action');
  await app.input('Change').selectOption('leader');
  await app.input('No earlier than (simulated seconds)').fill('0.5');
  await app.input('Closing sentence').fill('The leader is down.');
  await app.input('Ask for a guess before the action').check();
  await app.input('Guesses, one per line').fill('It stops\nIt goes on');
  await app.input('Add a finding about real systems').check();
  await app.input('Finding').fill('Ours recovered.');
  await app.input('Source').fill('Our report');
  await app.input('Source: address').fill('#evidence');
  await page.getByText('The Overview links back here').click();
  await app.input('the work divides').check();
  await page.locator('.lesson-page-heading').getByRole('button', { name: 'Play' }).click();
  await page.locator('.tour').getByRole('button', { name: 'It goes on' }).click();
  await expect(effectOf(page)).toHaveText('The leader is down.');
  await expect(page.locator('.tour-card').getByRole('slider')).toHaveCount(0);
  await expect(page.locator('.tour-real')).toContainText('Ours recovered. Our report');
  await expect(page.getByRole('region', { name: 'Ending' })).toHaveText('Leaders can be replaced.Homework');
  await page.keyboard.press('PageUp');
  await expect(page.locator('.overview-system')).toHaveCount(6);
  await expect(page.locator('.overview-system').first()).toContainText('Step 2: Raft');
});

test('in Present, Page Down shows a remedy after the answer, and a solution that counts as seen', async ({
  app,
  lab,
  page,
}) => {
  await page.setViewportSize(PROJECTOR);
  await lab.open('lessons/whole-system/6');
  await app.press('Present');
  for (const expected of ['Press Play to find out', 'Answer: Only the peers', 'the server finishes first']) {
    await expect(app.picture).toBeVisible();
    await expect(controlOf(page)).toHaveCount(expected.startsWith('the server') ? 1 : 0);
    await page.keyboard.press('PageDown');
    await expect(page.getByText(expected)).toBeVisible();
  }
  await page.keyboard.press('PageDown');
  await expect(app.group('Challenge')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(app.group('Challenge')).toContainText('Solved.');
  const stored = await page.evaluate(() => Object.values(localStorage).join());
  expect(stored).toContain('"sawSolution":"before solving"');
});

test('the first step keeps its finished picture after a drag, and offers to replay', { tag: '@all' }, async ({
  lab,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await lab.open('lessons/when-and-why/1');
  await expect(controlOf(page)).toHaveAttribute('data-due', 'true');
  const timeline = page.getByRole('slider', { name: 'Time', exact: true });
  // Before its effect, the run would simply play on.
  await expect(timeline).toHaveValue('1');
  await controlOf(page).getByRole('slider', { name: 'Agents' }).press('End');
  const offer = page.getByRole('button', { name: 'Watch again' });
  await expect(offer).toBeVisible();
  await expect(timeline).toHaveValue('1');
  await offer.click();
  await expect(timeline).not.toHaveValue('1');
});
