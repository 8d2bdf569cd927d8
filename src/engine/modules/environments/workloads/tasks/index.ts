/**
 * The workload of LLM teams. Tasks arrive in an open or closed loop and are offered to the architecture,
 * whose answers are scored here. Each task is a dependency graph of steps, generated or, with the shape 'given', read
 * from a file. A closed loop keeps `atOnce` tasks open, and `pendingArrivals` counts the answered ones that it has yet
 * to replace. In an open loop, tasks arrive `burst` at a time. `limit` is the total number of tasks, or 0 for no limit.
 */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import { givenTasks } from '../../../tasks/given.ts';
import { MAX_STEPS } from '../../../tasks/shapes.ts';
import { type Answer, inTime, isHandedIn, type Task } from '../../../../contract/task.ts';
import { tasksDemo } from '../demos.ts';
import { clearComplexityCache } from './complexity.ts';
import { drawSteps, drawValue, type Values } from './generate.ts';
import { checkTaskFile, explainUnsolvable, summarizeSkills } from './feasibility.ts';
import { metrics } from './metrics.ts';
import { params } from './params.ts';
import { taskScaling } from './scaling.ts';
import type { TasksState } from './state.ts';
import type { Resumable } from '../../../../contract/resumable.ts';

const ARRIVAL_TIMER = 0;

/** The run fails after this many answers if no task so far could be solved by any agent. */
const MAX_UNSOLVABLE_TASKS = 10;

export const tasks = defineEnvironment<typeof params, TasksState>({
  id: 'tasks',
  label: 'LLM team tasks',
  words: 'LLM agents, GPT, AI assistants, workflow, DAG, task graph',
  summary:
    'A stream of tasks for simulated LLM agents. Each task is a dependency graph of steps that need skill, tools and time.',
  source:
    'Task properties of arXiv:2512.08296 (decomposability, sequential depth, tool count); DAG tasks as in Graham 1969.',
  profile: {
    usualArchitecture: 'centralized',
    charts: ['environment.stepsRight', 'environment.tokens'],
  },
  demo: tasksDemo,
  params,
  timers: ['arrival'],
  timerSeconds: ({ meanSeconds, burst }) => ({ arrival: meanSeconds * burst }),
  metrics,
  scaling: taskScaling,

  *init(host, values) {
    return {
      offered: 0,
      pendingArrivals: 0,
      refused: 0,
      answered: 0,
      handedIn: 0,
      complete: 0,
      solved: 0,
      late: 0,
      undetectedFailures: 0,
      largestFinished: 0,
      smallestMissed: Infinity,
      correctShareSum: 0,
      turns: 0,
      tokens: 0,
      secondsSum: 0,
      longestSeconds: 0,
      open: new Map(),
      valueEarned: 0,
      valueAnswered: 0,
      skills: summarizeSkills(host),
      unsolvable: 0,
      unsolvableReason: '',
      fileProblem:
        values.shape === 'given'
          ? yield* checkTaskFile(yield* givenTasks.read(values.given, values), summarizeSkills(host))
          : '',
    };
  },

  *begin(state, host, values) {
    if (state.fileProblem !== '') {
      host.note('unfit', state.fileProblem, undefined, 'bad');
      return;
    }
    const initialTasks = isClosedLoop(values) ? values.atOnce : values.burst;
    for (let i = 0; i < initialTasks; i++) {
      arrive(state, host, values);
      yield 1;
    }
    scheduleNextArrival(state, host, values);
  },
  onTimer(state, host, values) {
    const count = isClosedLoop(values) ? state.pendingArrivals : values.burst;
    state.pendingArrivals = 0;
    // A single arrival is the common case, and avoids the cost of a generator.
    if (count !== 1) return arriveInBurst(state, host, values, count);
    arrive(state, host, values);
    return scheduleNextArrival(state, host, values);
  },
  changed(state, host, values, key, previous) {
    clearComplexityCache(state);
    const hadReachedLimit = key === 'limit' && previous !== 0 && state.offered >= Number(previous);
    if (!hadReachedLimit) return;
    if (!isClosedLoop(values)) return scheduleNextArrival(state, host, values);
    state.pendingArrivals = Math.max(0, values.atOnce - state.open.size);
    host.after(NO_AGENT, ARRIVAL_TIMER, 0);
  },
  actions: [
    {
      id: 'inject',
      label: 'Add a task',
      help: 'The team gets a further task now.',
      event: 'adds a task',
      injects: true,
    },
  ],
  inject: (state, host, values) => offerTask(state, host, values),

  answered(state, host, values, answer) {
    const task = state.open.get(answer.serial);
    if (!task) return;
    state.open.delete(answer.serial);
    scoreAnswer(state, task, answer, host.now);
    // A task that the user added is not replaced.
    if (isClosedLoop(values) && state.open.size + state.pendingArrivals >= values.atOnce) return;
    // The next task comes from a timer, so that a team that answers instantly cannot recurse without end.
    state.pendingArrivals += 1;
    // After an instant answer the clock must advance, or the run would never leave this moment.
    const delay = host.now > task.arrivedAt ? 0 : values.meanSeconds;
    if (isClosedLoop(values)) host.after(NO_AGENT, ARRIVAL_TIMER, delay);
  },

  verdict(state, _host, values) {
    if (state.fileProblem !== '') return { state: 'failed', text: state.fileProblem };
    if (state.solved === 0 && state.answered >= MAX_UNSOLVABLE_TASKS && state.unsolvable === state.offered)
      return { state: 'failed', text: `No agent can solve these tasks: ${state.unsolvableReason}.` };
    if (values.limit === 0 || state.offered < values.limit || state.open.size > 0) return null;
    if (state.correctShareSum === 0 && state.unsolvable > 0)
      return {
        state: 'failed',
        text: `No step is correct in ${state.answered} tasks, and ${state.unsolvable} are too hard for every agent: ${state.unsolvableReason}.`,
      };
    return {
      state: 'done',
      text: `Finished ${state.answered} ${state.answered === 1 ? 'task' : 'tasks'} with ${percentCorrect(state)}% of steps correct.`,
    };
  },

  warnings: () => [],
});

/** In a closed loop, the next task arrives when one is answered. */
const isClosedLoop = ({ arrivals }: Values): boolean => arrivals === 'one';

function scoreAnswer(state: TasksState, task: Task, answer: Answer, now: number): void {
  const isOnTime = inTime(now, task.deadline);
  if (answer.right && isOnTime) {
    state.solved += 1;
    state.valueEarned += task.value;
  }
  if (!isOnTime) state.late += 1;
  recordSize(state, task.steps.length, isOnTime && answer.cut === undefined);
  // `cut` is the reason why the team stopped early, so without one it believes the task to be complete.
  if (!answer.right && answer.cut === undefined) state.undetectedFailures += 1;
  state.answered += 1;
  state.valueAnswered += task.value;
  // `partial` is the share of the task's steps that are correct.
  state.correctShareSum += answer.partial;
  state.tokens += answer.tokens;
  if (answer.cut === undefined) state.complete += 1;
  if (!isHandedIn(answer)) return;
  state.handedIn += 1;
  state.turns += answer.turns;
  state.secondsSum += now - task.arrivedAt;
  state.longestSeconds = Math.max(state.longestSeconds, now - task.arrivedAt);
}

/** A result that contradicts the other bound drops it, so that the search follows a crash or a changed setting. */
function recordSize(state: TasksState, steps: number, isFinished: boolean): void {
  if (isFinished) {
    state.largestFinished = Math.max(state.largestFinished, steps);
    if (steps >= state.smallestMissed) state.smallestMissed = Infinity;
  } else {
    state.smallestMissed = Math.min(state.smallestMissed, steps);
    if (steps <= state.largestFinished) state.largestFinished = 0;
  }
}

/** Doubles until a task is missed, and then bisects. Once the bounds meet, it tries them in turn. */
function nextSize({ largestFinished, smallestMissed, answered }: TasksState, first: number): number {
  if (smallestMissed === Infinity) return Math.min(MAX_STEPS, 2 * largestFinished || first);
  return Math.max(1, Math.floor((largestFinished + smallestMissed + (answered % 2)) / 2));
}

const percentCorrect = ({ correctShareSum, answered }: TasksState): number =>
  Math.round((100 * correctShareSum) / answered);

function arrive(state: TasksState, host: Host, values: Values): void {
  if (values.limit === 0 || state.offered < values.limit) offerTask(state, host, values);
}

function* arriveInBurst(state: TasksState, host: Host, values: Values, count: number): Resumable {
  for (let i = 0; i < count; i++) {
    arrive(state, host, values);
    yield;
  }
  scheduleNextArrival(state, host, values);
}

/** The interval grows with the burst size, so that the mean arrival rate stays the same. */
function scheduleNextArrival(state: TasksState, host: Host, values: Values): void {
  const { arrivals, meanSeconds, burst, limit } = values;
  if (isClosedLoop(values) || (limit > 0 && state.offered >= limit)) return;
  const mean = meanSeconds * burst;
  host.after(NO_AGENT, ARRIVAL_TIMER, arrivals === 'regular' ? mean : host.moduleRandom.exponential(mean));
}

function offerTask(state: TasksState, host: Host, values: Values): void {
  if (state.fileProblem !== '') return;
  const serial = state.offered++;
  const isSizeTrial = values.grows && values.shape !== 'given' && values.shape !== 'relay';
  const task: Task = Object.freeze({
    serial,
    arrivedAt: host.now,
    deadline: values.deadlineSeconds > 0 ? host.now + values.deadlineSeconds : Infinity,
    value: drawValue(host, values, serial),
    steps: drawSteps(
      host,
      isSizeTrial ? { ...values, steps: nextSize(state, values.steps) } : values,
      serial,
    ),
    ...(isSizeTrial && { isSizeTrial }),
    ...(values.shape === 'relay' && { isRelay: true }),
    ...(values.shape !== 'given' && { workload: { difficulty: values.difficulty, spread: values.spread } }),
  });
  // Generating a task takes quadratic time, because a step may depend on any earlier one.
  host.worked(task.steps.length * task.steps.length);
  const reason = explainUnsolvable(task, state.skills);
  if (reason !== null) {
    state.unsolvable += 1;
    if (state.unsolvableReason === '') {
      state.unsolvableReason = reason;
      host.note('hopeless', `No agent can solve this task: ${reason}.`, undefined, 'bad');
    }
  }
  state.open.set(serial, task);
  if (!host.offer(task)) {
    state.refused += 1;
    state.open.delete(serial);
  }
}
