import { createStore } from 'zustand/vanilla';
import type { Workflow } from '../../../../../engine/contract/workflow.ts';
import type { Edit } from './editing.ts';

export interface OpenWorkflow {
  workflow: Workflow;
  width: number;
  correlation: number;
  /** Applies an edit, and with it a retry success for all roles. */
  apply(edit: Edit, retrySuccess?: number): Promise<void>;
}

/** The workflow that the Playground is editing, for the dialog in which a dropped log offers it rates. */
export const openWorkflowStore = createStore<OpenWorkflow | null>(() => null);
