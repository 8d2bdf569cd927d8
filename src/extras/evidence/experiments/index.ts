import type { Translator, Experiment } from '../types.ts';
import { attemptCases } from './attempts.ts';
import { checkpointCases } from './checkpoints.ts';
import { curveCases } from './curves/index.ts';
import { domainCases } from './industries/index.ts';
import { federatedOwnCases } from './federated/index.ts';
import { marlCases } from './cooperative/index.ts';
import { gameOwnCases } from './games/index.ts';
import { handoffCases } from './handoffs.ts';
import { learningCases } from './learning/index.ts';
import { notebookCases } from './notebook.ts';
import { paperCases } from './paper.ts';
import { processCases } from './processes.ts';
import { rumourOwnCases } from './rumour.ts';
import { faultCases } from './faults.ts';
import { remedyCases } from './remedies.ts';
import { retryCases } from './retries.ts';
import { teamCases } from './teams.ts';
import { turnCases } from './turns.ts';
import { workflowCases } from './workflows.ts';

/** Comparisons that are written as code instead of in cases.json. */
export const experiments: readonly Experiment[] = [
  ...domainCases,
  ...teamCases,
  ...attemptCases,
  ...handoffCases,
  ...notebookCases,
  ...workflowCases,
  ...retryCases,
  ...turnCases,
  ...rumourOwnCases,
  ...federatedOwnCases,
  ...learningCases,
  ...gameOwnCases,
  ...marlCases,
  ...paperCases,
  ...curveCases,
  ...faultCases,
  ...remedyCases,
  ...checkpointCases,
  ...processCases,
];

/** Runs the experiment with the case's id, if there is one. */
export const runExperiment: Translator = ({ id }, effort) =>
  experiments.find((one) => one.id === id)?.run(effort) ?? null;
