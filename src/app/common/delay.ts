export const delay = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Resolves once the next frame has been painted. */
export const afterPaint = (): Promise<void> =>
  typeof requestAnimationFrame === 'undefined'
    ? delay(0)
    : new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
