import { type Host, NO_AGENT } from '../../contract/host.ts';
import { number, type ValuesOf } from '../../contract/params.ts';
import { defineRemedy } from '../../contract/remedy.ts';
import type { Task } from '../../contract/task.ts';
import { type TimeQueue, createTimeQueue, enqueue } from '../../math/timeQueue.ts';
import { checkpointsScene, createHistory, endPeriod, type History, startPeriod } from './checkpointsScene.ts';
import { moveDeadlines, popDueTimer } from './shared/timers.ts';

const FAILOVER_TIMER = 0;

const params = {
  everySeconds: number({
    label: 'Checkpoint interval',
    help: 'Work time between checkpoints within a step. Completed steps are always kept.',
    default: 10,
    min: 0.001,
    max: 1e6,
    scale: 'log',
    unit: 's',
  }),
  saveSeconds: number({
    label: 'Checkpoint duration',
    help: 'Time for which saving a checkpoint blocks the agent.',
    default: 0.5,
    min: 0,
    max: 1000,
    unit: 's',
  }),
  spareSeconds: number({
    label: 'Failover time',
    words: 'hot standby, cold standby, warm standby, failover',
    help: 'Time until a spare replaces a crashed agent. 0 is a hot standby.',
    default: 0,
    min: 0,
    max: 10_000,
    unit: 's',
    live: true,
  }),
};

type Values = ValuesOf<typeof params>;

/** A step's result is never 0, so that stands for none. */
const NO_RESULT = 0;

/** The saved progress of a task. The arrays are indexed by step. */
interface TaskProgress {
  task: Task;
  /** Totals over all submissions of the task, which its final answer reports. */
  tokens: number;
  turns: number;
  /** The total number of crashes when the task was last submitted. */
  crashesAtSubmission: number;
  arrivedAt: number;
  /** The most agents that have worked on it at once. */
  workers: number;
  /** The work time of each completed step. */
  stepSeconds: number[];
  /** The checkpointed work time of each unfinished step. */
  savedSeconds: number[];
  /** The result of each completed step, or `NO_RESULT`. */
  results: number[];
  /** Results from before the last crash, which are reused without repeating the step, or `NO_RESULT`. */
  restoredResults: number[];
}

/** The step that an agent is working on. It takes `seconds` in total, of which `resumedFrom` were saved. */
interface ActiveStep {
  serial: number;
  step: number;
  since: number;
  seconds: number;
  resumedFrom: number;
}

interface State {
  /** By the task's serial number. */
  tasks: Map<number, TaskProgress>;
  /** By agent. */
  activeSteps: Map<number, ActiveStep>;
  /** By agent: 1 if its current crash has been accounted for. */
  isDown: Uint8Array;
  /** Tasks that wait for a spare to start. */
  awaitingFailover: Set<number>;
  timers: TimeQueue;
  crashes: number;
  /** Seconds of useful work, of saving checkpoints, and of work lost in crashes. */
  useful: number;
  saving: number;
  lost: number;
  /** Totals over completed tasks: seconds of useful work, and worker-seconds from arrival to completion. */
  done: number;
  elapsed: number;
  /** The useful work of the latest completed task. */
  lastTaskSeconds: number;
  /** Only for the picture. */
  history?: History;
}

/**
 * Checkpoint and restart. An agent pauses at fixed intervals of work to save its progress. After a crash the
 * task is resubmitted: completed steps are reused, and an unfinished step resumes from its last checkpoint.
 */
export const checkpoints = defineRemedy<typeof params, State>({
  id: 'checkpoints',
  label: 'Checkpointing',
  summary: 'Work is saved periodically and resumes from the last checkpoint after a crash.',
  listing: { topic: 'redundancy', tagline: 'Resume from saved work after a crash' },
  words: 'checkpoints, restart, rollback recovery, Young-Daly, snapshot, autosave, backup, training run',
  source: 'Young, A first order approximation to the optimum checkpoint interval, CACM 17(9), 1974.',
  profile: { needs: ['architecture', 'team'] },
  params,
  timers: ['ready'],
  metrics: [
    {
      id: 'progress',
      label: 'Efficiency',
      unit: '%',
      better: 'more',
      help: 'Useful work per parallel worker, as a percentage of the time from a task’s arrival to its completion.',
      sinceStartOnly: true,
      read: ({ done, elapsed }) => (100 * done) / elapsed,
    },
    {
      id: 'done',
      label: 'Work completed',
      unit: 's',
      better: 'more',
      help: 'Progress on current tasks. A crash rolls it back to the last checkpoint.',
      read: workDone,
    },
    {
      id: 'useful',
      label: 'Useful work',
      unit: '%',
      better: 'more',
      help: 'Percentage of working time neither lost to crashes nor spent on checkpoints.',
      sinceStartOnly: true,
      read: (state) => (100 * state.useful) / totalSeconds(state),
    },
    {
      id: 'lost',
      label: 'Work lost',
      unit: '%',
      better: 'less',
      help: 'Percentage of working time that had to be repeated after a crash.',
      sinceStartOnly: true,
      read: (state) => (100 * state.lost) / totalSeconds(state),
    },
    {
      id: 'saving',
      label: 'Checkpoint overhead',
      unit: '%',
      better: 'less',
      help: 'Percentage of working time spent saving checkpoints.',
      sinceStartOnly: true,
      read: (state) => (100 * state.saving) / totalSeconds(state),
    },
  ],

  init: (host) => ({
    tasks: new Map(),
    activeSteps: new Map(),
    isDown: new Uint8Array(host.n),
    awaitingFailover: new Set(),
    timers: createTimeQueue(),
    crashes: 0,
    useful: 0,
    saving: 0,
    lost: 0,
    done: 0,
    elapsed: 0,
    lastTaskSeconds: 0,
    history: createHistory(host),
  }),
  scenes({ history }, host, values) {
    const countWithin = (seconds: number): number => checkpointsWithin(values, seconds);
    return history ? [checkpointsScene(history, host, { ...values, countWithin })] : [];
  },
  crash: detectCrashes,
  /** A restarted agent resumes waiting tasks without waiting for the spare. */
  restart(state, host, values) {
    detectCrashes(state, host, values);
    for (const serial of [...state.awaitingFailover]) resumeTask(state, host, serial);
  },
  onTimer: (state, host) => resumeTask(state, host, popDueTimer(state.timers, host, FAILOVER_TIMER)),
  changed({ timers }, host, { spareSeconds }, key, previous) {
    if (key === 'spareSeconds')
      moveDeadlines(timers, host, FAILOVER_TIMER, (time) => time - Number(previous) + spareSeconds);
  },

  // Tasks pass through `offered` on their way to the architecture, and answers through `answered` on the way back.
  offered(state, host, _values, task) {
    const perStep = (value: number): number[] => task.steps.map(() => value);
    state.tasks.set(task.serial, {
      task,
      crashesAtSubmission: state.crashes,
      tokens: 0,
      turns: 0,
      arrivedAt: host.now,
      workers: 1,
      stepSeconds: perStep(0),
      savedSeconds: perStep(0),
      results: perStep(NO_RESULT),
      restoredResults: perStep(NO_RESULT),
    });
    host.offer(task);
  },
  answered(state, host, values, answer) {
    detectCrashes(state, host, values);
    const progress = state.tasks.get(answer.serial);
    if (progress === undefined) return;
    progress.tokens += answer.tokens;
    progress.turns += answer.turns;
    // `cut` says why a task is unfinished. It is resubmitted only once per crash, so that it cannot loop forever.
    const wasCutByNewCrash = answer.cut === 'crash' && progress.crashesAtSubmission < state.crashes;
    if (wasCutByNewCrash) return failOver(state, host, values, progress);
    state.tasks.delete(answer.serial);
    state.lastTaskSeconds = progress.stepSeconds.reduce((sum, seconds) => sum + seconds, 0);
    state.done += state.lastTaskSeconds;
    state.elapsed += progress.workers * (host.now - progress.arrivedAt);
    host.answer({ ...answer, tokens: progress.tokens, turns: progress.turns });
  },

  /** The duration of a step: the work that is not saved yet, plus the time for its checkpoints. */
  stepDuration(state, host, values, agent, serial, step, since, seconds) {
    detectCrashes(state, host, values);
    const progress = state.tasks.get(serial);
    if (progress === undefined) return seconds;
    const isRestored = progress.restoredResults[step] !== NO_RESULT;
    const resumedFrom = isRestored ? seconds : Math.min(seconds, progress.savedSeconds[step]);
    state.activeSteps.set(agent, { serial, step, since, seconds, resumedFrom });
    endPeriod(state.history, host, agent);
    startPeriod(state.history, { agent, from: since, kind: 'working' }, seconds);
    const working = [...state.activeSteps.values()].filter((active) => active.serial === serial);
    progress.workers = Math.max(progress.workers, working.length);
    const remaining = seconds - resumedFrom;
    // No checkpoint is saved at the very end of a step.
    const checkpointCount = Math.max(0, Math.ceil(remaining / values.everySeconds - EPSILON) - 1);
    return remaining + checkpointCount * values.saveSeconds;
  },
  /** Called when a step ends. `once` draws its result, unless one was restored from before a crash. */
  execute(state, host, values, agent, once) {
    const active = state.activeSteps.get(agent);
    if (active === undefined) return once();
    state.activeSteps.delete(agent);
    endPeriod(state.history, host, agent);
    const { serial, step, since, seconds } = active;
    const progress = state.tasks.get(serial) as TaskProgress;
    progress.stepSeconds[step] = seconds;
    const saving = checkpointsWithin(values, host.now - since) * values.saveSeconds;
    state.saving += saving;
    state.useful += host.now - since - saving;
    const restored = progress.restoredResults[step];
    const result = restored === NO_RESULT ? once() : restored;
    progress.results[step] = result;
    // If the architecture repeats this step, it starts from scratch.
    progress.savedSeconds[step] = 0;
    progress.restoredResults[step] = NO_RESULT;
    return result;
  },
});

/** After the agent responsible for a task has crashed, a spare resumes it with its saved progress. */
function failOver(state: State, host: Host, { spareSeconds }: Values, progress: TaskProgress): void {
  const { serial } = progress.task;
  progress.crashesAtSubmission = state.crashes;
  for (const [step, result] of progress.results.entries())
    if (result !== NO_RESULT) progress.restoredResults[step] = result;
  state.awaitingFailover.add(serial);
  if (spareSeconds === 0) return resumeTask(state, host, serial);
  // One timer serves all waiting tasks. It belongs to the module (`NO_AGENT`), and is set for the earliest.
  const isEarliest = enqueue(state.timers, host.now + spareSeconds, serial);
  if (isEarliest) host.after(NO_AGENT, FAILOVER_TIMER, spareSeconds);
}

/** Resubmits a task that awaits failover. Does nothing if it has already resumed. */
function resumeTask({ awaitingFailover, tasks }: State, host: Host, serial: number): void {
  const progress = tasks.get(serial);
  if (awaitingFailover.delete(serial) && progress) host.offer(progress.task);
}

/** Seconds of work done on open tasks, saved or not. Between tasks, the work of the latest one. */
function workDone({ tasks, activeSteps, lastTaskSeconds }: State, { now }: Host, values: Values): number {
  let done = tasks.size === 0 ? lastTaskSeconds : 0;
  for (const { stepSeconds, savedSeconds } of tasks.values())
    for (const [step, completed] of stepSeconds.entries()) done += completed || savedSeconds[step];
  for (const { since } of activeSteps.values()) {
    const seconds = Math.max(0, now - since);
    done += seconds - checkpointsWithin(values, seconds) * values.saveSeconds;
  }
  return done;
}

const totalSeconds = ({ useful, saving, lost }: State): number => useful + saving + lost;

/** Allows for rounding errors in quotients that should be integers. */
const EPSILON = 1e-9;

/** The number of checkpoints completed after `seconds` on a step. */
const checkpointsWithin = ({ everySeconds, saveSeconds }: Values, seconds: number): number =>
  Math.floor(seconds / (everySeconds + saveSeconds) + EPSILON);

/**
 * Accounts for the unsaved work of agents that crashed since the last call. Several hooks call it, because
 * the architecture can react to a crash before this module's `crash` hook runs.
 */
function detectCrashes(state: State, host: Host, values: Values): void {
  const { isDown, activeSteps, tasks } = state;
  for (let agent = 0; agent < host.n; agent++) {
    const wasDown = isDown[agent] === 1;
    isDown[agent] = 1 - host.alive[agent];
    if (wasDown && host.alive[agent]) endPeriod(state.history, host, agent);
    if (wasDown || host.alive[agent]) continue;
    endPeriod(state.history, host, agent, 'interrupted');
    startPeriod(state.history, { agent, from: host.now, kind: 'down' });
    state.crashes += 1;
    const active = activeSteps.get(agent);
    if (active === undefined) continue;
    activeSteps.delete(agent);
    const seconds = Math.max(0, host.now - active.since);
    const checkpointCount = checkpointsWithin(values, seconds);
    const useful = checkpointCount * values.everySeconds;
    const saving = checkpointCount * values.saveSeconds;
    state.useful += useful;
    state.saving += saving;
    state.lost += seconds - useful - saving;
    const progress = tasks.get(active.serial);
    if (progress)
      progress.savedSeconds[active.step] = Math.max(
        progress.savedSeconds[active.step],
        active.resumedFrom + useful,
      );
  }
}
