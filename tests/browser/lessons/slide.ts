import type { Page } from '@playwright/test';
import { MAX_SLIDE_ENTRIES } from '../../../src/app/views/drawing/draw/slideLegend.ts';
import { expect } from './fixture.ts';

export const PROJECTOR = { width: 1280, height: 720 };
const MIN_FRAME_SHARE = 0.7;
const MIN_PICTURE_SHARE = 0.6;

/** Runs in the page. */
function measureSlide() {
  const findVisible = (selector: string): Element[] =>
    [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  // Only a program's text may scroll.
  const scrolls = (box: Element): boolean =>
    /auto|scroll/.test(getComputedStyle(box).overflowY) &&
    box.scrollHeight > box.clientHeight + 1 &&
    !box.closest('.code');
  const [picture] = findVisible('.present-picture, .report');
  // One run's picture shares the width with its panels and charts, as in the normal view.
  const [frame = picture] = findVisible('.present-frame:has(> .playground-side)');
  const legends = findVisible('.viz-legend li:not(.muted)');
  return {
    frameShare: (frame?.getBoundingClientRect().width ?? 0) / innerWidth,
    pictureShare: picture ? picture.clientWidth / frame.clientWidth : 0,
    legendEntries: legends.length,
    charts: findVisible('.viz-chart').filter((chart) => !picture?.contains(chart)).length,
    scrolling: findVisible('main, main *')
      .filter(scrolls)
      .map(({ className }) => className),
    editorControls: findVisible('main button, main input')
      .map((control) => control.ariaLabel ?? control.textContent.trim())
      .filter((name) => /^(New|Open|Save|Seed|Compare|All parameters|Edit.*|Open in Playground)$/.test(name)),
  };
}

/** Checks the layout that Present promises. */
export async function expectSlide(page: Page, name: string): Promise<void> {
  await expect
    .soft(async () => {
      const { frameShare, pictureShare, legendEntries, charts, ...lists } = await page.evaluate(measureSlide);
      expect(frameShare, `${name}: share of the width`).toBeGreaterThanOrEqual(MIN_FRAME_SHARE);
      expect(pictureShare, `${name}: the picture’s share of that`).toBeGreaterThanOrEqual(MIN_PICTURE_SHARE);
      expect(legendEntries, `${name}: legend entries`).toBeLessThanOrEqual(MAX_SLIDE_ENTRIES);
      expect(charts, `${name}: charts beside the picture`).toBeLessThanOrEqual(2);
      expect(lists, name).toEqual({ scrolling: [], editorControls: [] });
    })
    .toPass({ intervals: [100], timeout: 3000 });
}
