import type { ActionOffer } from './action.ts';

/** One labelled value in the inspector. Numbers are passed unrounded; the page formats them. */
export interface ValueDetail {
  label: string;
  value: string | number;
  unit?: string;
}

/** A small table in the inspector, such as a Raft log or Q-values. Keep it to about 50 rows. */
export interface TableDetail {
  label: string;
  columns: readonly string[];
  rows: readonly (readonly (string | number)[])[];
}

export type Detail = ValueDetail | TableDetail;

export const statusDetail = (isRunning: boolean): ValueDetail => ({
  label: 'Status',
  value: isRunning ? 'Running' : 'Crashed',
});

/** `serial` is a value of the recording's `messages.serial` column. */
export type InspectTarget = { kind: 'agent'; agent: number } | { kind: 'message'; serial: number };

/** What the inspector shows for a target: one section per module. */
export interface Inspection {
  title: string;
  sections: { label: string; details: Detail[] }[];
  /** For an agent of a live run: the modules' actions that would have an effect now. */
  actions?: ActionOffer[];
}
