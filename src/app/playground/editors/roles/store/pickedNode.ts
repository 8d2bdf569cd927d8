import { createStore } from 'zustand';

/** The node that was last picked in a workflow's picture. The table of roles unfolds its row at each pick. */
export const pickedNode = createStore<{ name?: string }>(() => ({}));
