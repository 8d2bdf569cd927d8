/** How the runs of each import are grouped and scored. */
import { createStore } from 'zustand/vanilla';
import type { GroupOptions } from '../../groups/report.ts';
import { hasCalls } from '../../groups/runs.ts';
import type { TraceConnection } from './connection.ts';
import { library, type TraceSource } from './library.ts';

/** The user's choices. A `groupBy` of null means no grouping, and a missing one the default. */
export type GroupChoices = Omit<GroupOptions, 'groupBy'> & { groupBy?: string | null };

/** The choices for each import. The key is its worker's connection, because a live import gets a new object on every update. */
export const groupingStore = createStore<{ choices: ReadonlyMap<TraceConnection, GroupChoices> }>(() => ({
  choices: new Map(),
}));

/** The latest import, if it has several runs to summarize. */
export function findRunSource([latest]: readonly TraceSource[]): TraceSource | undefined {
  return latest && latest.rows.filter(hasCalls).length > 1 ? latest : undefined;
}

export function chooseGrouping({ connection }: TraceSource, change: GroupChoices): void {
  // The choices for imports that have been closed are dropped here.
  const open = new Set(library.getState().sources.map((source) => source.connection));
  const choices = new Map([...groupingStore.getState().choices].filter(([key]) => open.has(key)));
  groupingStore.setState({ choices: choices.set(connection, { ...choices.get(connection), ...change }) });
}
