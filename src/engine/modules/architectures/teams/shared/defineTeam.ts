/**
 * The life cycle that the team architectures share. A team works on one task at a time: it makes one or more
 * passes under its `Design`, aggregates the results if there are several answers, and submits.
 */
import type { AgentAction } from '../../../../contract/action.ts';
import { type Architecture, defineArchitecture } from '../../../../contract/architecture.ts';
import { type Channel, perAgent } from '../../../../contract/channel.ts';
import type { Entry } from '../../../../contract/entry.ts';
import type { Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Params, ValuesOf } from '../../../../contract/params.ts';
import { followedBy, isResumable } from '../../../../contract/resumable.ts';
import type { Task } from '../../../../contract/task.ts';
import { honestyActions, selfishnessActions, setSkill } from '../../../actions/traitActions.ts';
import {
  createEffortLearner,
  effortAt,
  type EffortLearner,
  forgetEffort,
  preferredEffortLevel,
} from '../incentives/effort.ts';
import { effortGlyphs } from '../incentives/glyphs.ts';
import { effortScenes } from '../incentives/scenes.ts';
import { startAggregation } from './aggregation.ts';
import { eligibleAgents } from './availableAgents.ts';
import { type CommonValues, copyCommonValues } from './commonValues.ts';
import type { Design } from './design.ts';
import { addToHistory, createHistory, type History } from './history.ts';
import { groupOfAgent, inspectTaskRun, lastResultChannel } from './inspect.ts';
import { teamMetrics } from './metrics.ts';
import type { TeamValues } from './params.ts';
import { createReputation, type Reputation } from './reputation.ts';
import { teamScaling } from './scaling.ts';
import { teamScenes } from './scenes.ts';
import { soloDesign } from './singleAgent.ts';
import {
  type AgentState,
  createAgentState,
  createTaskRun,
  resetAgentState,
  type TaskRun,
  type Team,
} from './state.ts';
import { type PeerCheckTest, stepBadge, stepCaption } from './stepGlyphs.ts';
import { submitAnswer } from './submit.ts';
import { createTotals, type Totals } from './totals.ts';
import { abortAttempt, finishAttempt, REPORT_TIMER, trimLoggedTime } from './turn.ts';

export interface TeamState {
  taskQueue: Task[];
  run: TaskRun | null;
  /** Arrays that the next task reuses. */
  agents: AgentState;
  totals: Totals;
  reputation: Reputation;
  effort: EffortLearner;
  common: CommonValues;
  history: History;
}

/** The categories of `activityChannel`. */
const [IDLE, ON_STEP, PLANNING_OR_REVIEWING, PEER_CHECK] = [0, 1, 2, 3];

const activityChannel = <V>(isPeerCheck?: PeerCheckTest<V>): Channel<TeamState, V> => ({
  id: 'doing',
  label: 'Activity',
  categories: ['idle', 'working', 'planning or reviewing', ...(isPeerCheck ? ['peer check'] : [])],
  colours: isPeerCheck ? ['grey', 'blue', 'ink', 'cyan'] : ['grey', 'blue', 'ink'],
  read: ({ run }, host, values) =>
    perAgent(host, (agent) => {
      if (run === null) return IDLE;
      if (isPeerCheck?.(run, values, agent)) return PEER_CHECK;
      if (run.currentStep[agent] >= 0) return ON_STEP;
      return run.busy[agent] ? PLANNING_OR_REVIEWING : IDLE;
    }),
});

const channels = [
  lastResultChannel,
  {
    id: 'overlookedSubtasks',
    label: 'Overlooked subtasks',
    read: ({ run }: TeamState, host: Host) =>
      perAgent(host, (agent) =>
        run?.hasReadTask[agent] ? (groupOfAgent(run, agent)?.overlooked.length ?? 0) : 0,
      ),
  },
  {
    // Each agent's preferred effort. The Effort metric averages the effort actually made.
    id: 'habit',
    label: 'Effort',
    read: ({ effort }: TeamState, host: Host) =>
      perAgent(host, (agent) => effortAt(preferredEffortLevel(effort, agent))),
  },
];

/** Resets the agents for another pass and returns true, unless this was the last. Earlier votes are kept. */
function prepareNextPass({ run, values }: Team): boolean {
  if (run.pass + 1 >= (values.passes ?? 1)) return false;
  run.pass += 1;
  run.earlierGroups.push(...run.groups);
  run.groups = [];
  run.reviewQueue = [];
  run.isSolo = false;
  run.stateLost.fill(null);
  run.owners.fill(-1);
  for (const array of [run.hasReadTask, run.inContext, run.results, run.contextSize]) array.fill(0);
  return true;
}

const teamActions: readonly AgentAction<{ effort: EffortLearner }>[] = [
  setSkill,
  ...honestyActions({
    help: 'From now on it reports a wrong result for every step.',
    // An agent that works alone reports to nobody.
    applies: (_state, { n }, _values, { architecture }) => n > 1 && architecture?.id !== 'single',
  }),
  ...selfishnessActions<{ effort: EffortLearner }>({
    selfishHelp: 'From now on it learns how much effort pays for itself, and may free-ride.',
    cooperativeHelp: 'From now on it always makes the full effort.',
    read: ({ traits }, agent) => traits.selfishness[agent],
    write({ effort }, { traits }, agent, selfishness) {
      traits.selfishness[agent] = selfishness;
      forgetEffort(effort, agent);
    },
  }),
];

/** Builds an architecture module from a design. If only one agent is available, it works solo. */
export function defineTeam<P extends Params>(
  description: Entry<P>,
  design: Design<ValuesOf<P> & TeamValues>,
): Architecture<P, TeamState> {
  type V = ValuesOf<P> & TeamValues;
  const activeDesign = (run: TaskRun): Design<V> => (run.isSolo ? soloDesign : design);

  const commonValuesOf = (values: V): CommonValues =>
    copyCommonValues(design.toTeamValues?.(values) ?? values);

  const bindTeam = (state: TeamState, host: Host, values: V, run: TaskRun): Team<V> => ({
    host,
    values: state.common,
    designValues: values,
    run,
    totals: state.totals,
    reputation: state.reputation,
    effort: state.effort,
  });

  const startPass = (team: Team<V>): void => {
    const members = eligibleAgents(team.host, team.run.task);
    (members.length === 1 ? soloDesign : design).start(team, members);
  };

  /** Moves on to the next pass, the aggregation or the next task, until some turn is in progress. */
  const advance = (state: TeamState, host: Host, values: V): void => {
    while (state.run !== null || (state.taskQueue.length > 0 && host.down < host.n)) {
      if (state.run === null) {
        state.run = createTaskRun(host, state.taskQueue.shift() as Task, resetAgentState(state.agents));
        startPass(bindTeam(state, host, values, state.run));
      }
      const { run } = state;
      const team = bindTeam(state, host, values, run);
      while (run.activeTurns === 0 && !run.isAggregating && host.down < host.n && prepareNextPass(team))
        startPass(team);
      if (run.activeTurns === 0 && !run.isAggregating) startAggregation(team);
      if (run.activeTurns > 0) return;
      state.run = null;
      state.agents = run;
      addToHistory(state.history, team);
      host.answer(submitAnswer(team, design));
    }
  };

  const reportingLines: Glyph<TeamState, V> = {
    kind: 'links',
    label: 'Reports to',
    colour: 'grey',
    read: (_state, { n }, values, agent) => (agent > 0 ? [design.managerOf?.(agent, n, values) ?? 0] : []),
  };

  const glyphs: Glyph<TeamState, V>[] = [...effortGlyphs];
  if (design.managerOf) glyphs.push(reportingLines, stepBadge);
  else if (design.namesSteps) glyphs.push(stepCaption(design.isPeerCheck));

  const module = {
    ...description,
    profile: { ...description.profile, hasStage: true },
    timers: ['turn', 'report'],
    messages: design.messages ?? [],
    rules: design.rules,
    actions: teamActions,
    glyphs,
    channels: [activityChannel(design.isPeerCheck), ...channels],
    metrics: teamMetrics,
    scaling: teamScaling,
    init: (host: Host, values: V): TeamState => ({
      taskQueue: [],
      run: null,
      agents: createAgentState(host.n),
      totals: createTotals(host.n),
      reputation: createReputation(host),
      effort: createEffortLearner(host),
      common: commonValuesOf(values),
      history: createHistory(),
    }),
    changed(state: TeamState, _host: Host, values: V) {
      state.common = commonValuesOf(values);
    },
    offered(state: TeamState, host: Host, values: V, task: Task) {
      state.taskQueue.push(task);
      advance(state, host, values);
    },
    wake(state: TeamState, host: Host, values: V, agent: number, timer: number) {
      const { run } = state;
      if (run === null) return;
      const team = bindTeam(state, host, values, run);
      if (timer === REPORT_TIMER) return design.onReportDue?.(team, agent);
      run.activeTurns -= 1;
      if (agent >= 0) run.busy[agent] = 0;
      if (!run.isAggregating) {
        const remainder = activeDesign(run).onTurnEnd(team, agent);
        // A design may return unfinished work as a generator, after which the team advances.
        if (isResumable(remainder)) return followedBy(remainder, advance.bind(null, state, host, values));
      } else if (run.currentStep[agent] >= 0) finishAttempt(team, run.groups[0], agent);
      return advance(state, host, values);
    },
    crash(state: TeamState, host: Host, values: V, agent: number) {
      const { run } = state;
      if (run === null) return;
      const team = bindTeam(state, host, values, run);
      run.activeTurns -= run.busy[agent];
      run.busy[agent] = 0;
      run.trail?.crashes.push({ agent, at: host.now });
      trimLoggedTime(team, agent);
      const step = run.currentStep[agent];
      if (step >= 0) abortAttempt(team, run.groups[run.groupOf[agent]], agent);
      if (!run.isAggregating) activeDesign(run).onCrash?.(team, agent, step);
      advance(state, host, values);
    },
    restart: (state: TeamState, host: Host, values: V) => advance(state, host, values),
    inspect: ({ run }: TeamState, host: Host, _values: V, agent: number) => inspectTaskRun(host, run, agent),
    agentName: (_state: TeamState, { n }: Host, _values: V, agent: number) =>
      n > 1 ? design.agentName?.(agent) : undefined,
    scenes({ history, effort }: TeamState, host: Host, values: V) {
      const nameAgent = (agent: number): string =>
        (host.n > 1 && design.agentName?.(agent)) || `Agent ${agent}`;
      const firstWorker = design.structure?.(values).links === 'tree' && host.n > 1 ? 1 : 0;
      return [...teamScenes(history, host, nameAgent), ...effortScenes(effort, host, firstWorker, nameAgent)];
    },
    paceSeconds: (values: V) => values.turnSeconds * 2,
  };
  return defineArchitecture(module as unknown as Architecture<P, TeamState>);
}
