/**
 * A multi-server queue. Each task goes to one agent, which works on it alone while other agents work on other
 * tasks. Tasks wait in a shared queue, or in per-agent queues chosen by the power of d choices. If agent 0
 * must approve every answer, the pool becomes the machine-repair model.
 */
import { defineArchitecture } from '../../../contract/architecture.ts';
import type { Host } from '../../../contract/host.ts';
import { choice, integer, number, type ValuesOf } from '../../../contract/params.ts';
import type { Answer, Task } from '../../../contract/task.ts';
import { agentSkill } from '../../tasks/success.ts';
import { createEffortLearner, type EffortLearner } from './incentives/effort.ts';
import { createDispatches, type Dispatches, poolScenes, recordDispatch, recordFinish } from './poolScenes.ts';
import { eligibleAgents, liveAgents } from './shared/availableAgents.ts';
import { type CommonValues, copyCommonValues } from './shared/commonValues.ts';
import { poolDemo } from './shared/demos.ts';
import { inspectTaskRun, lastResultChannel } from './shared/inspect.ts';
import { teamMetrics } from './shared/metrics.ts';
import { teamParams } from './shared/params.ts';
import { billMetrics } from './shared/promptCache.ts';
import { createReputation, type Reputation, sampleAccuracy } from './shared/reputation.ts';
import { listRules, RULES } from './shared/rules.ts';
import { teamScaling } from './shared/scaling.ts';
import { soloDesign } from './shared/singleAgent.ts';
import {
  type AgentState,
  createAgentState,
  createTaskRun,
  listContextArrays,
  type TaskRun,
  type Team,
} from './shared/state.ts';
import { submitAnswer } from './shared/submit.ts';
import { createTotals, type Totals } from './shared/totals.ts';
import { abortAttempt, trimLoggedTime } from './shared/turn.ts';
import { rescaleTurns } from './shared/turnDuration.ts';

/** The `dispatch` policy with a queue per agent, and the one that knows every skill. */
const OWN_QUEUES = 'lines';
const MOST_SKILLED = 'able';

const params = {
  ...teamParams,
  dispatch: choice<'free' | 'able' | 'learned' | 'lines'>({
    label: 'Dispatch policy',
    compareNotes: [
      {
        lists: ['architecture.dispatch'],
        text: 'There is one step at a time and the agents are alike, so it does not matter which of them takes it',
        when: [
          { key: 'environment.arrivals', is: ['one'] },
          { key: 'environment.steps', is: [1] },
          { key: 'population', is: ['alike'] },
        ],
        isUnranked: true,
      },
    ],
    isDesign: true,
    words: 'routing, scheduling',
    help: 'How an agent is chosen for a task.',
    default: 'free',
    options: [
      { value: 'free', label: 'First idle agent (shared queue)' },
      { value: MOST_SKILLED, label: 'Most skilled idle agent', help: 'All skills are known.' },
      {
        value: 'learned',
        label: 'Idle agent with the best record',
        help: 'Thompson sampling per skill type.',
      },
      { value: OWN_QUEUES, label: 'Shortest of d random queues' },
    ],
    live: true,
  }),
  choices: integer({
    label: 'Queues sampled (d)',
    words: 'power of two choices, join the shortest queue, JSQ',
    help: 'Number of random queues compared for each task; 1 is random assignment.',
    default: 2,
    min: 1,
    max: 100,
    live: true,
    when: { key: 'dispatch', is: [OWN_QUEUES] },
  }),
  signOffSeconds: number({
    label: 'Approval time',
    words: 'sign-off, bottleneck',
    help: 'Mean time that agent 0 needs to approve each finished task; it then does no other work. 0 disables approval.',
    zeroLabel: 'Off',
    default: 0,
    min: 0,
    max: 1000,
    unit: 's',
  }),
};

type Values = ValuesOf<typeof params>;

export interface PoolState {
  sharedQueue: Task[];
  agentQueues: Task[][];
  /** Each agent's task in progress. */
  runs: (TaskRun | null)[];
  approvalQueue: Answer[];
  /** For the scenes. */
  dispatches: Dispatches;
  agents: AgentState;
  totals: Totals;
  reputation: Reputation;
  effort: EffortLearner;
  /** A copy of the parameters that all team architectures have, which the shared team functions read. */
  common: CommonValues;
}

const APPROVER = 0;
/** An index into `timers`. The other timer ends an agent's turn, and is set in shared/turn.ts. */
const APPROVAL_TIMER = 1;

export const pool = defineArchitecture<typeof params, PoolState>({
  id: 'pool',
  label: 'Worker pool',
  words: 'call centre, queue, M/M/c, load balancing, work queue',
  summary: 'Each task goes to one simulated LLM agent, from a shared queue or through a load balancer.',
  source:
    'Multi-server queues (Kendall 1953); d choices: Azar, Broder, Karlin & Upfal 1994; machine repair: M/M/1//N.',
  profile: { hasStage: true, hasTimers: false },
  demo: poolDemo,
  params,
  timers: ['turn', 'sign'],
  physicalTimers: ['turn', 'sign'],
  channels: [
    {
      id: 'doing',
      label: 'Activity',
      categories: ['idle', 'working'],
      colours: ['grey', 'blue'],
      meanings: { main: 1 },
      read: ({ runs }) => runs.map((run) => (run === null ? 0 : 1)),
    },
    lastResultChannel,
    { id: 'line', label: 'Queue length', read: ({ agentQueues }) => agentQueues.map(({ length }) => length) },
  ],
  rules: listRules('dispatch', 'read', 'attempt', 'retry', 'submit', 'approve'),
  metrics: [...teamMetrics, ...billMetrics],
  scaling: teamScaling,
  init: (host, values) => ({
    sharedQueue: [],
    agentQueues: Array.from({ length: host.n }, () => []),
    runs: new Array<null>(host.n).fill(null),
    approvalQueue: [],
    dispatches: createDispatches(host),
    agents: createAgentState(host.n),
    totals: createTotals(host.n),
    reputation: createReputation(host),
    effort: createEffortLearner(host),
    common: copyCommonValues(values),
  }),
  timerSeconds: ({ turnSeconds }) => ({ turn: turnSeconds }),
  changed(state, host, values) {
    for (const run of state.runs) rescaleTurns(run, host.now, values.turnSeconds / state.common.turnSeconds);
    state.common = copyCommonValues(values);
  },
  offered(state, host, values, task) {
    // With -1, because there are no per-agent queues or no workers, the task joins the shared queue.
    const agent = values.dispatch === OWN_QUEUES ? sampleShortestQueue(state, host, values, task) : -1;
    if (agent >= 0) {
      const queue = state.agentQueues[agent];
      queue.push(task);
      if (state.runs[agent] === null) startTask(state, host, values, agent, queue.shift() as Task);
      return;
    }
    state.sharedQueue.push(task);
    dispatchTasks(state, host, values);
  },
  onTimer(state, host, values, agent, timer) {
    if (timer === APPROVAL_TIMER) {
      host.log?.followed(APPROVER, RULES.approve);
      host.answer(state.approvalQueue.shift() as Answer);
      scheduleApproval(state, host, values);
      return;
    }
    const team = bindTeam(state, host, values, agent);
    team.run.activeTurns -= 1;
    team.run.busy[agent] = 0;
    soloDesign.onTurnEnd(team, agent);
    submitIfFinished(state, team, agent);
    dispatchTasks(state, host, values);
  },
  crash(state, host, values, agent) {
    state.sharedQueue.push(...state.agentQueues[agent].splice(0));
    // Without the approver, the waiting answers are submitted unapproved.
    if (agent === APPROVER) for (const answer of state.approvalQueue.splice(0)) host.answer(answer);
    if (state.runs[agent] !== null) {
      const team = bindTeam(state, host, values, agent);
      team.run.trail?.crashes.push({ agent, at: host.now });
      trimLoggedTime(team, agent);
      abortAttempt(team, team.run.groups[0], agent);
      team.run.activeTurns = 0;
      submitIfFinished(state, team, agent);
    }
    dispatchTasks(state, host, values);
  },
  restart: (state, host, values) => dispatchTasks(state, host, values),
  inspect: ({ runs }, host, _values, agent) => inspectTaskRun(host, runs[agent], agent),
  scenes: (state, host, { dispatch }) => poolScenes(state, host, dispatch === OWN_QUEUES),
  paceSeconds: (values) => values.turnSeconds * 2,
});

/** The number of tasks that an agent has, queued or in progress. */
export const agentLoad = ({ agentQueues, runs }: PoolState, agent: number): number =>
  agentQueues[agent].length + (runs[agent] === null ? 0 : 1);

/** Every live agent takes tasks, except a dedicated approver. */
const isWorker = ({ n, alive }: Host, { signOffSeconds }: Values, agent: number): boolean =>
  alive[agent] === 1 && (agent !== APPROVER || signOffSeconds === 0 || n === 1);

/** The least loaded of d random workers (the first on a tie), or -1 if there is no worker. */
function sampleShortestQueue(state: PoolState, host: Host, values: Values, task: Task): number {
  let shortest = -1;
  for (let i = 0; i < values.choices; i++) {
    let candidate = host.moduleRandom.below(host.n);
    // Listing the workers is slow, so it is done only if the first draw is not one, or is an agent that the task
    // must avoid (`without`).
    if (!isWorker(host, values, candidate) || task.without?.includes(candidate)) {
      const workers = eligibleAgents(host, task).filter((agent) => isWorker(host, values, agent));
      if (workers.length === 0) return -1;
      candidate = workers[host.moduleRandom.below(workers.length)];
    }
    if (shortest < 0 || agentLoad(state, candidate) < agentLoad(state, shortest)) shortest = candidate;
  }
  return shortest;
}

/** The agent as a team of one, so that the shared team functions can run its task. */
function bindTeam(state: PoolState, host: Host, values: Values, agent: number): Team<Values> {
  const { totals, reputation, effort, runs, common } = state;
  return {
    host,
    values: common,
    designValues: values,
    run: runs[agent] as TaskRun,
    totals,
    reputation,
    effort,
  };
}

/** Idle workers take tasks from their own queues first, then from the shared queue. */
function dispatchTasks(state: PoolState, host: Host, values: Values): void {
  const isIdle = (agent: number): boolean => isWorker(host, values, agent) && state.runs[agent] === null;
  for (;;) {
    const owner = liveAgents(host).find((agent) => isIdle(agent) && state.agentQueues[agent].length > 0);
    if (owner !== undefined) {
      startTask(state, host, values, owner, state.agentQueues[owner].shift() as Task);
      continue;
    }
    const [task] = state.sharedQueue;
    if (task === undefined) return;
    const idle = eligibleAgents(host, task).filter(isIdle);
    if (idle.length === 0) return;
    state.sharedQueue.shift();
    startTask(state, host, values, chooseIdleWorker(state, host, values, idle, task), task);
  }
}

/** The first idle worker, or the one with the highest known or learned skill, summed over the steps. */
function chooseIdleWorker(
  { reputation }: PoolState,
  host: Host,
  { dispatch }: Values,
  idle: readonly number[],
  { steps }: Task,
): number {
  if (dispatch !== MOST_SKILLED && dispatch !== 'learned') return idle[0];
  const skillOf = (agent: number, skillType: number): number =>
    dispatch === MOST_SKILLED
      ? agentSkill(host.traits, agent, skillType)
      : sampleAccuracy(reputation, host, skillType, agent);
  const scores = idle.map((agent) => steps.reduce((sum, { skill }) => sum + skillOf(agent, skill), 0));
  return idle[scores.indexOf(Math.max(...scores))];
}

function startTask(state: PoolState, host: Host, values: Values, agent: number, task: Task): void {
  const { agents } = state;
  // All tasks in progress share these arrays, so only this agent's entries are cleared.
  for (const array of [agents.busy, agents.turnsWorked, ...listContextArrays(agents)]) array[agent] = 0;
  state.runs[agent] = createTaskRun(host, task, agents, agent);
  const team = bindTeam(state, host, values, agent);
  host.log?.followed(agent, RULES.dispatch);
  recordDispatch(state.dispatches, host, agent, task);
  soloDesign.start(team, [agent]);
  submitIfFinished(state, team, agent);
}

/** Once the agent has no turn in progress, submits its answer or queues it for approval. */
function submitIfFinished(state: PoolState, team: Team<Values>, agent: number): void {
  if (team.run.activeTurns > 0) return;
  const { host, designValues: values } = team;
  const answer = submitAnswer(team, soloDesign);
  state.runs[agent] = null;
  recordFinish(state.dispatches, host, agent);
  const needsApproval = values.signOffSeconds > 0 && host.alive[APPROVER] && host.n > 1;
  if (!needsApproval) return host.answer(answer);
  state.approvalQueue.push(answer);
  if (state.approvalQueue.length === 1) scheduleApproval(state, host, values);
}

function scheduleApproval({ approvalQueue }: PoolState, host: Host, { signOffSeconds }: Values): void {
  if (approvalQueue.length > 0)
    host.after(APPROVER, APPROVAL_TIMER, host.moduleRandom.exponential(signOffSeconds));
}
