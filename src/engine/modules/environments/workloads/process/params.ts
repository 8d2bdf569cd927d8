import {
  integer,
  number,
  type Param,
  type Params,
  percentage,
  text,
  toggle,
} from '../../../../contract/params.ts';
import {
  DEFAULT_STEP_COUNT,
  defaultStepName,
  MAX_PROCESS_AGENTS,
  MAX_STEPS,
  SECONDS_PER_DAY,
  SECONDS_PER_WEEK,
  type Step,
  stepDefaults,
} from '../../../../contract/processSteps.ts';

const MICROSECOND = 1e-6;
const LONGEST_MONTH_SECONDS = 31 * SECONDS_PER_DAY;
const MAX_TOKENS = 1e12;
const MAX_DOLLARS = 1e6;
const STEP_NUMBERS = Array.from({ length: MAX_STEPS }, (_, index) => index + 1);

function stepParams(at: number): Record<keyof Step, Param> {
  const about = (label: string, help: string): Pick<Param, 'label' | 'help' | 'when' | 'item'> => ({
    label: `${defaultStepName(at - 1)}: ${label}`,
    help,
    when: { key: 'steps', is: STEP_NUMBERS.slice(at - 1) },
    item: { number: at, nameKey: `name${at}`, label },
  });
  return {
    name: text({
      ...about('name', 'What the step is called.'),
      default: defaultStepName(at - 1),
      maxLength: 40,
    }),
    seconds: number({
      ...about('time', 'Mean time of one pass, without waiting. With a 95th percentile, it is the median.'),
      default: stepDefaults.seconds,
      min: MICROSECOND,
      max: SECONDS_PER_WEEK,
      scale: 'log',
      unit: 's',
    }),
    p95Seconds: number({
      ...about(
        '95th percentile',
        'One pass in 20 takes longer. Times are then log-normal, whatever their spread.',
      ),
      default: stepDefaults.p95Seconds,
      min: 0,
      max: SECONDS_PER_WEEK,
      step: 0.01,
      scale: 'log',
      unit: 's',
      zeroLabel: 'None',
    }),
    steady: toggle({
      ...about('steady', 'Every pass takes the same time, whatever its spread or percentile.'),
      default: stepDefaults.steady,
    }),
    spread: percentage({
      ...about(
        'spread',
        'Times are uniform within this share of their mean, to either side. At 0 they are exponential.',
      ),
      default: stepDefaults.spread,
    }),
    limit: integer({
      ...about('limit at once', 'How many passes can be under way at once.'),
      default: stepDefaults.limit,
      min: 0,
      max: 100_000,
      scale: 'log',
      zeroLabel: 'None',
      live: true,
    }),
    rate: number({
      ...about(
        'rate limit',
        'The size of a token bucket, which starts full and refills evenly in each period.',
      ),
      default: stepDefaults.rate,
      min: 0,
      max: MAX_TOKENS,
      step: 1,
      scale: 'log',
      zeroLabel: 'None',
      live: true,
    }),
    rateSeconds: number({
      ...about('rate period', 'The time in which the empty token bucket refills.'),
      default: stepDefaults.rateSeconds,
      min: 0.001,
      max: LONGEST_MONTH_SECONDS,
      scale: 'log',
      unit: 's',
    }),
    uses: number({
      ...about('tokens per pass', 'What a pass takes from the token bucket before it takes a slot.'),
      default: stepDefaults.uses,
      min: 0.001,
      max: MAX_TOKENS,
      scale: 'log',
    }),
    resets: toggle({
      ...about(
        'quota resets',
        'The bucket is full at the start of each period, and does not refill in between. What is unused lapses.',
      ),
      default: stepDefaults.resets,
    }),
    share: percentage({
      ...about(
        'taken by',
        'The share of tasks that take the step each time they reach it. The others skip it.',
      ),
      default: stepDefaults.share,
    }),
    back: number({
      ...about('sends back', 'The share of passes after which the task goes back.'),
      default: stepDefaults.back,
      min: 0,
      max: 0.999,
      step: 0.01,
      percent: true,
    }),
    backTo: integer({
      ...about(
        'sends back to step',
        'This or an earlier step, from which a task that is sent back redoes all.',
      ),
      default: stepDefaults.backTo,
      min: 1,
      max: MAX_STEPS,
    }),
    conflictAgents: integer({
      ...about(
        'conflicts seen with',
        'The number of agents, at least 2, with which that share was sent back by conflicts. Their odds grow with the other agents that hold a task.',
      ),
      default: stepDefaults.conflictAgents,
      min: 0,
      max: MAX_PROCESS_AGENTS,
      scale: 'log',
      zeroLabel: 'No conflicts',
    }),
    extraSeconds: number({
      ...about('time per other agent', 'Added to the time for each other agent, as for reading its updates.'),
      default: stepDefaults.extraSeconds,
      min: 0,
      max: SECONDS_PER_WEEK,
      step: 0.01,
      scale: 'log',
      unit: 's',
    }),
    price: number({
      ...about('price', 'What each pass costs, even one that is sent back or lost in a crash.'),
      default: stepDefaults.price,
      min: 0,
      max: MAX_DOLLARS,
      step: 0.01,
      scale: 'log',
      unit: '$',
    }),
  };
}

export const params: Params = {
  steps: integer({
    label: 'Steps',
    help: 'How many steps a task has.',
    default: DEFAULT_STEP_COUNT,
    min: 1,
    max: MAX_STEPS,
  }),
  arrivalsPerHour: number({
    label: 'Arrivals an hour',
    help: 'Tasks arrive at random, and wait for a free agent. Without arrivals or a batch, work never runs out.',
    default: 0,
    min: 0,
    max: 1e9,
    step: 0.1,
    scale: 'log',
    zeroLabel: 'None',
  }),
  tasks: integer({
    label: 'Batch',
    help: 'This many tasks are there at the start, and the run ends with the last. It excludes arrivals.',
    default: 0,
    min: 0,
    max: 1_000_000,
    scale: 'log',
    zeroLabel: 'None',
  }),
  startSeconds: number({
    label: 'Start of each agent',
    help: 'In a batch, the time that each agent needs before its first task, as for loading a model. It pays it again after a crash.',
    default: 0,
    min: 0,
    max: SECONDS_PER_WEEK,
    step: 0.01,
    scale: 'log',
    unit: 's',
    zeroLabel: 'None',
    caveat: {
      text: 'Only a batch pays it.',
      when: [
        { key: 'tasks', is: [0] },
        { key: 'startSeconds', not: 0 },
      ],
    },
  }),
  handOffAfter: integer({
    label: 'Hand off after step',
    help: 'After this step the agent starts its next task, and the task goes on alone.',
    default: 0,
    min: 0,
    max: MAX_STEPS,
    zeroLabel: 'Never',
  }),
  waves: toggle({
    label: 'Wait for stragglers in waves',
    help: 'In a batch, agents start their tasks together, once all of them are free. Otherwise each starts when it is free.',
    words: 'async, asynchronous, straggler, barrier, wait for all, slowest task',
    default: false,
    caveat: {
      text: 'Only a batch runs in waves.',
      when: [
        { key: 'tasks', is: [0] },
        { key: 'waves', is: [true] },
      ],
    },
  }),
  agentPrice: number({
    label: 'Price of an agent an hour',
    help: 'What each agent costs for each hour, whether it is busy, idle or down. A batch pays until its last task is done.',
    default: 0,
    min: 0,
    max: MAX_DOLLARS,
    step: 0.01,
    scale: 'log',
    unit: '$',
  }),
  ...Object.fromEntries(
    STEP_NUMBERS.flatMap((at) =>
      Object.entries(stepParams(at)).map(([field, param]) => [`${field}${at}`, param]),
    ),
  ),
};
