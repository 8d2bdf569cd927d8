/** What the page's code takes for granted in every unit test. A test that needs more stubs these again. */

/** In ems. */
const MEAN_CHARACTER_WIDTH = 0.55;

const ruler = {
  font: '',
  measureText(text: string): { width: number } {
    const [, size] = this.font.split(' ');
    return { width: text.length * MEAN_CHARACTER_WIDTH * Number.parseFloat(size) };
  },
};

Object.assign(globalThis, {
  document: {
    createElement: () => ({ getContext: () => ruler }),
    // CodeMirror reads this when it is imported.
    documentElement: { style: {} },
  },
  // A wait for the next paint ends at once. Callbacks that take the frame's time are never called, because they would
  // advance the clocks, which tests tick by hand.
  requestAnimationFrame(callback: () => void): void {
    if (callback.length === 0) callback();
  },
});
