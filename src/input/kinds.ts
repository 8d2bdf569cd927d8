/** The kinds of data file that a user can import, and the scenario parameter into which each goes. */
export type DataKind = 'graph' | 'dataset' | 'patients' | 'jobShop' | 'tasks' | 'workflow';

/** The columns to use, by name or by position from 1. What is left out is inferred from the file. */
export interface ColumnChoice {
  /** The column of a dataset that the model learns to predict. */
  target?: string;
  /** The features of a dataset, or the two endpoint columns of an edge list. */
  columns?: readonly string[];
}

/** Corrections to what is inferred from a data file. */
export interface ImportOptions extends ColumnChoice {
  kind?: DataKind;
  /** What a workflow's nodes do, by name or "*" for the rest: "model", "tool", "none", or "keep" for the guess. */
  nodes?: Readonly<Record<string, string>>;
}

/** The parameters of a dataset that hold its `ColumnChoice`: the target, then the features. */
export const COLUMN_PARAMETERS = ['targetColumn', 'featureColumns'] as const;

/** Leaves the choice of a dataset's columns to the import, as is right for a new table. */
export const AUTOMATIC_COLUMNS = { 'environment.targetColumn': '', 'environment.featureColumns': '' };

export const KIND_NOUNS: Readonly<Record<DataKind, string>> = {
  graph: 'a graph',
  dataset: 'a dataset',
  patients: 'a patient table',
  jobShop: 'a job shop',
  tasks: 'a task list',
  workflow: 'a workflow',
};

/** The scenario parameter that holds one kind of data. */
export interface DataSlot {
  family: 'topology' | 'environment';
  module: string;
  parameter: string;
  /** Values that the module's other parameters must have for the data to be used. */
  requires: Readonly<Record<string, string>>;
}

export const DATA_SLOTS: Readonly<Record<DataKind, DataSlot>> = {
  graph: { family: 'topology', module: 'given', parameter: 'graph', requires: {} },
  dataset: { family: 'environment', module: 'dataset', parameter: 'table', requires: { source: 'table' } },
  patients: { family: 'environment', module: 'triage', parameter: 'cases', requires: {} },
  jobShop: { family: 'environment', module: 'job-shop', parameter: 'instance', requires: { shop: 'file' } },
  tasks: { family: 'environment', module: 'tasks', parameter: 'given', requires: { shape: 'given' } },
  workflow: {
    family: 'environment',
    module: 'workflow',
    parameter: 'graph',
    requires: { pattern: 'custom' },
  },
};

export const DATA_KINDS = Object.keys(DATA_SLOTS) as DataKind[];

export const pathOfKind = (kind: DataKind): string =>
  `${DATA_SLOTS[kind].family}.${DATA_SLOTS[kind].parameter}`;

/** The kind of data at a parameter path such as "topology.graph", or null for other parameters. */
export const kindOfPath = (path: string): DataKind | null =>
  DATA_KINDS.find((kind) => pathOfKind(kind) === path) ?? null;

/** The values, by path, that make a scenario use data of this kind. */
export function activatingValues(kind: DataKind): Record<string, string> {
  const { family, module, requires } = DATA_SLOTS[kind];
  return Object.fromEntries(
    Object.entries({ id: module, ...requires }).map(([key, value]) => [`${family}.${key}`, value]),
  );
}
