/** The worker pool's picture: the tasks that wait, above the tasks that each agent has taken. */
import type { Host } from '../../../contract/host.ts';
import type { MatrixRow, MatrixScene, Scene, SceneStyle, ScheduleScene } from '../../../contract/scene.ts';
import type { Task } from '../../../contract/task.ts';

const SHOWN_AGENTS = 16;
const SHOWN_PLACES = 8;
const KEPT_TASKS_PER_AGENT = 6;

const WAITING: SceneStyle = { label: 'Waiting', colour: 'grey' };
const IN_PROGRESS: SceneStyle = { label: 'In progress', colour: 'blue' };
const FINISHED: SceneStyle = { label: 'Finished', colour: 'blue', pale: true };

interface Dispatch {
  task: Task;
  from: number;
  /** Absent while the task is in progress. */
  to?: number;
}

/** The latest tasks of the first agents, oldest first. They are kept in recorded runs only. */
export type Dispatches = Dispatch[][];

interface PoolPicture {
  sharedQueue: readonly Task[];
  agentQueues: readonly (readonly Task[])[];
  dispatches: Dispatches;
}

export const createDispatches = ({ log, n }: Host): Dispatches =>
  Array.from({ length: log ? Math.min(n, SHOWN_AGENTS) : 0 }, () => []);

export function recordDispatch(dispatches: Dispatches, host: Host, agent: number, task: Task): void {
  const own = dispatches.at(agent);
  if (!own) return;
  own.push({ task, from: host.now });
  if (own.length > KEPT_TASKS_PER_AGENT) own.shift();
}

export function recordFinish(dispatches: Dispatches, host: Host, agent: number): void {
  const latest = dispatches.at(agent)?.at(-1);
  if (latest) latest.to = host.now;
}

const nameTask = ({ serial }: Task): string => `#${serial + 1}`;

const queueRow = (label: string, queue: readonly Task[]): MatrixRow => ({
  label,
  cells: Array.from({ length: SHOWN_PLACES }, (_, place) =>
    place < queue.length ? { style: WAITING, text: nameTask(queue[place]) } : null,
  ),
  note: `${queue.length} waiting`,
});

function queueScene({ sharedQueue, agentQueues }: PoolPicture, hasOwnQueues: boolean): MatrixScene {
  const rows: MatrixRow[] = [];
  // With per-agent queues, the shared one holds only tasks that no agent could take.
  if (!hasOwnQueues || sharedQueue.length > 0) rows.push(queueRow('Shared', sharedQueue));
  if (hasOwnQueues)
    for (const [agent, queue] of agentQueues.slice(0, SHOWN_AGENTS).entries())
      rows.push({ ...queueRow(`Agent ${agent}`, queue), agent });
  return {
    kind: 'matrix',
    label: 'Queue',
    caption: hasOwnQueues
      ? 'a new task joins the shortest of the sampled queues'
      : 'new tasks join on the right; an idle agent takes the first',
    main: true,
    columns: Array.from({ length: SHOWN_PLACES }, (_, place) => (place === 0 ? 'Next' : `${place + 1}`)),
    rows,
  };
}

function dispatchScene(dispatches: Dispatches, { now, n }: Host): ScheduleScene {
  // The axis begins where every lane is still complete.
  const start = Math.max(0, ...dispatches.map((own) => own.at(-KEPT_TASKS_PER_AGENT)?.from ?? 0));
  const bars = dispatches.flatMap((own, lane) =>
    own
      .filter(({ to = now }) => to > start)
      .map(({ task, from, to }) => ({
        lane,
        from: Math.max(start, from),
        to: to ?? now,
        style: to === undefined ? IN_PROGRESS : FINISHED,
        text: nameTask(task),
      })),
  );
  const lanes = dispatches.map((_, agent) => ({ name: `Agent ${agent}`, agent }));
  return {
    kind: 'schedule',
    label: 'Dispatched tasks',
    caption: `each is done by one agent${n > SHOWN_AGENTS ? `; first ${SHOWN_AGENTS} of ${n} agents` : ''}`,
    main: true,
    schedules: [{ label: '', lanes, bars }],
    start,
    horizon: now,
  };
}

/** Single-step work, such as requests or patients, is drawn by its environment. */
export function poolScenes(state: PoolPicture, host: Host, hasOwnQueues: boolean): Scene[] {
  const hasTasks = state.dispatches.some((own) => own.some(({ task }) => task.steps.length > 1));
  return hasTasks ? [queueScene(state, hasOwnQueues), dispatchScene(state.dispatches, host)] : [];
}
