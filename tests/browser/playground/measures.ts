/**
 * Runs in the page: the controls that are on the screen or that scrolling brings there. The outcomes in a team's picture
 * are left out, since their number depends on how far the run has played.
 */
export const countControls = (): number =>
  [...document.querySelectorAll('a[href], button, input, select, textarea, summary, [role=slider]')].filter(
    (control) =>
      !control.matches('.stage-end') &&
      control.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      control.getBoundingClientRect().bottom > 0,
  ).length;

/** Runs in the page: the area between the axes of each chart. Lines are clipped 6 px outside it. */
export const measurePlots = (): { width: number; height: number }[] =>
  [...document.querySelectorAll<SVGSVGElement>('.viz-chart .viz-layer > svg:last-of-type')].map(
    ({ width, height }) => ({ width: width.baseVal.value - 12, height: height.baseVal.value - 12 }),
  );
