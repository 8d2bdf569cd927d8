import { createStore } from 'zustand/vanilla';

/**
 * True while the store of results computes something that the page waits for, as opposed to the sliders' tracks. It has
 * a file of its own, so that other work can give way without loading the studies.
 */
export const areResultsAwaited = createStore(() => false);

/** The same for the headline and its curve alone, without the trials that follow them. */
export const isCurveAwaited = createStore(() => false);
