/** The systems that Your system offers to start from. Their times are guesses, not measurements. */
import {
  defaultStepName,
  type Process,
  readProcess,
  type Step,
  stepDefaults,
  writeProcess,
} from '../../engine/contract/processSteps.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';

/** A process and the number of agents that work in it. */
export interface System {
  process: Process;
  agents: number;
  /** The period in which the visitor counts tasks, if they have named one. */
  periodSeconds?: number;
}

type ProcessSpec = Partial<Omit<Process, 'steps'>> & { steps: readonly Partial<Step>[] };

/** Fills in the defaults. */
export const defineProcess = ({ steps, ...work }: ProcessSpec): Process => ({
  steps: steps.map((step, index) => ({ ...stepDefaults, name: defaultStepName(index), ...step })),
  arrivalsPerHour: 0,
  tasks: 0,
  startSeconds: 0,
  handOffAfter: 0,
  waves: false,
  agentPrice: 0,
  ...work,
});

const defaultValues = writeProcess(readProcess({}));

/** A process as a scenario's environment. It leaves out the defaults, which keeps a link short enough for a QR code. */
export function toEnvironment(process: Process): Scenario['environment'] {
  const values = Object.entries(writeProcess(process)).filter(([key, value]) => value !== defaultValues[key]);
  return { id: 'process', ...Object.fromEntries(values) };
}

const MINUTE = 60;

/** The last one is the blank system. */
export const starts: readonly (System & { label: string })[] = [
  {
    label: 'Coding agents',
    agents: 16,
    process: defineProcess({
      steps: [
        { name: 'Write code', seconds: 20 * MINUTE },
        { name: 'Run tests', seconds: 4 * MINUTE, limit: 1, back: 0.25 },
        { name: 'Review', seconds: 6 * MINUTE, limit: 3, back: 0.1, backTo: 2, conflictAgents: 6 },
      ],
    }),
  },
  {
    label: 'Research agents',
    agents: 12,
    process: defineProcess({
      steps: [
        { name: 'Plan', seconds: 30 },
        { name: 'Search', seconds: 20, rate: 15 },
        { name: 'Read', seconds: MINUTE, back: 0.8, backTo: 2 },
        { name: 'Write up', seconds: MINUTE },
      ],
    }),
  },
  {
    label: 'One shared plan',
    agents: 20,
    process: defineProcess({
      steps: [
        { name: 'Do the work', seconds: 10 * MINUTE },
        { name: 'Update plan', seconds: MINUTE, limit: 1, extraSeconds: 6 },
      ],
    }),
  },
  {
    label: 'A support desk',
    agents: 12,
    process: defineProcess({
      arrivalsPerHour: 200,
      steps: [
        { name: 'Read ticket', seconds: 30 },
        { name: 'Ask a person', seconds: 5 * MINUTE, limit: 3, share: 0.1 },
        { name: 'Reply', seconds: 90 },
      ],
    }),
  },
  {
    label: 'A batch of documents',
    agents: 24,
    process: defineProcess({
      tasks: 1000,
      steps: [
        { name: 'Fetch', seconds: 5, spread: 0.5 },
        { name: 'Summarize', seconds: 20, spread: 0.5, rate: 400_000, uses: 12_000 },
        { name: 'Check', seconds: 5, spread: 0.5, back: 0.1, backTo: 2 },
      ],
    }),
  },
  {
    label: 'A kitchen',
    agents: 18,
    process: defineProcess({
      steps: [
        { name: 'Chop', seconds: 5 * MINUTE },
        { name: 'Fry', seconds: 4 * MINUTE, limit: 2 },
        { name: 'Bake', seconds: 6 * MINUTE, limit: 3 },
        { name: 'Serve', seconds: 2 * MINUTE },
      ],
    }),
  },
  {
    label: 'One blank step',
    agents: 8,
    process: defineProcess({ steps: [{ name: 'Do the task', seconds: 10 * MINUTE }] }),
  },
];

/** How much a time varies is left out, since another kind of work assumes another spread. */
const describeSteps = ({ steps, startSeconds, handOffAfter }: Process): string =>
  JSON.stringify([steps.map((step) => ({ ...step, spread: 0 })), startSeconds, handOffAfter]);

/** Whether the steps are still those of a starting point, and so say nothing about the visitor's system. */
export const hasUneditedSteps = (process: Process): boolean =>
  starts.some((start) => describeSteps(start.process) === describeSteps(process));
