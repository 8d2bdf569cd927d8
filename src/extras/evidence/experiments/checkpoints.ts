import { CLOSED_LOOP, defaultScenario, readAtVerdict, PARALLEL_STEPS } from '../simulation.ts';
import type { Experiment } from '../types.ts';

const TASKS = 4000;
/** In seconds: the work in a job, the mean time between failures, and the time to save a checkpoint. */
const WORK = 100;
const MTBF = 50;
const SAVE = 0.5;

/**
 * With exponential failures of mean M, finishing an uninterrupted segment of s seconds takes M(e^(s/M) − 1)
 * on average.
 */
const expectedSegmentSeconds = (seconds: number): number => MTBF * (Math.exp(seconds / MTBF) - 1);

const checkpointExperiment = (everySeconds: number): Experiment => {
  const segments = WORK / everySeconds;
  return {
    id: `REMEDY-checkpoints-${everySeconds}`,
    family: 'reliab',
    how: 'engine',
    kind: 'closed',
    scenario: { work: WORK, time_between_failures: MTBF, save: SAVE, every: everySeconds },
    metric: 'mean completion time of a job that restarts from its last checkpoint',
    // Every segment but the last ends with a checkpoint.
    expected:
      (segments - 1) * expectedSegmentSeconds(everySeconds + SAVE) + expectedSegmentSeconds(everySeconds),
    tol: { type: 'rel', value: 0.02 },
    source:
      'M(e^(s/M) − 1) per interval; minimal near √(2 × save × M), here 7: Young, Communications of the ACM 17(9), 1974',
    run({ seed }) {
      const scenario = {
        ...defaultScenario,
        seed,
        agents: 1,
        environment: {
          id: 'tasks',
          arrivals: CLOSED_LOOP,
          limit: TASKS,
          shape: PARALLEL_STEPS,
          steps: 1,
          work: WORK,
        },
        architecture: { id: 'single', tests: false, tries: 'once', firstTurn: 0, budget: 10_000 },
        faults: [{ id: 'crash', betweenSeconds: MTBF, lastsSeconds: 0.001 }],
        remedies: [{ id: 'checkpoints', everySeconds, saveSeconds: SAVE }],
      };
      return { ...readAtVerdict(scenario, 'environment.seconds'), reps: TASKS };
    },
  };
};

/** Checkpoint intervals below, near and above the optimum. */
export const checkpointCases: readonly Experiment[] = [1, 5, 10, 50].map(checkpointExperiment);
