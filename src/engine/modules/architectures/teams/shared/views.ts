/** The module hooks through which the views show a team. None of them affects a result. */
import { type Channel, perAgent } from '../../../../contract/channel.ts';
import type { Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import { effortAt, type EffortLearner, preferredEffortLevel } from '../incentives/effort.ts';
import { effortGlyphs } from '../incentives/glyphs.ts';
import { effortScenes } from '../incentives/scenes.ts';
import { recordsCalls } from './calls.ts';
import type { CommonValues } from './commonValues.ts';
import { contextScene } from './contextScene.ts';
import type { Design } from './design.ts';
import type { History } from './history.ts';
import { inside } from './inside.ts';
import { groupOfAgent, inspectTaskRun, lastResultChannel } from './inspect.ts';
import type { TeamValues } from './params.ts';
import { progressScene } from './progressScene.ts';
import { roleChannel } from './roleChannel.ts';
import { teamScenes } from './scenes.ts';
import type { TaskRun } from './state.ts';
import { type PeerCheckTest, stepBadge, stepCaption } from './stepGlyphs.ts';
import { tokenScene } from './tokenScene.ts';
import type { Totals } from './totals.ts';

/** The part of a team's state that the views read. */
interface ShownState {
  run: TaskRun | null;
  totals: Totals;
  effort: EffortLearner;
  history: History;
  common: CommonValues;
}

export const teamViewHooks = <V extends TeamValues>(design: Design<V>) => ({
  glyphs: listGlyphs(design),
  channels: [
    activityChannel(design.isPeerCheck),
    lastResultChannel,
    overlookedChannel,
    effortChannel,
    ...(design.isOrchestrated ? [roleChannel] : []),
  ],
  inspect: ({ run }: ShownState, host: Host, _values: V, agent: number) => inspectTaskRun(host, run, agent),
  inside,
  agentName: (_state: ShownState, host: Host, _values: V, agent: number) => roleName(design, host, agent),
  scenes(state: ShownState, host: Host, values: V) {
    const { run, history, effort } = state;
    const nameAgent = (agent: number): string => roleName(design, host, agent) ?? `Agent ${agent}`;
    // In a tree, agent 0 only orchestrates.
    const firstWorker = design.structure?.(values).links === 'tree' && host.n > 1 ? 1 : 0;
    const { incentive = 'wage' } = values;
    return [
      ...(run?.task.isSizeTrial ? [progressScene(run, host, values.word * values.turnSeconds)] : []),
      ...(recordsCalls(state.common) ? [contextScene(state, host, nameAgent)] : []),
      ...teamScenes(history, host, nameAgent, values),
      ...effortScenes(effort, host, incentive, firstWorker, nameAgent),
      tokenScene(state, host),
    ];
  },
  paceSeconds: (values: V) => values.turnSeconds * 2,
});

/** The design's name for an agent, if any. An agent that is alone has no role. */
const roleName = <V extends TeamValues>(design: Design<V>, { n }: Host, agent: number): string | undefined =>
  n > 1 ? design.agentName?.(agent) : undefined;

/** The marks that the network view draws on agents. */
function listGlyphs<V extends TeamValues>(design: Design<V>): Glyph<ShownState, V>[] {
  const reportingLines: Glyph<ShownState, V> = {
    kind: 'links',
    label: 'Reports to',
    colour: 'grey',
    read: (_state, { n }, values, agent) => (agent > 0 ? [design.managerOf?.(agent, n, values) ?? 0] : []),
  };
  const glyphs: Glyph<ShownState, V>[] = [...effortGlyphs];
  if (design.managerOf) glyphs.push(reportingLines, stepBadge);
  else if (design.namesSteps) glyphs.push(stepCaption(design.isPeerCheck));
  return glyphs;
}

/** The categories of `activityChannel`. */
const [IDLE, ON_STEP, PLANNING_OR_REVIEWING, PEER_CHECK] = [0, 1, 2, 3];

const activityChannel = <V>(isPeerCheck?: PeerCheckTest<V>): Channel<ShownState, V> => ({
  id: 'doing',
  label: 'Activity',
  categories: ['idle', 'working', 'planning or reviewing', ...(isPeerCheck ? ['peer check'] : [])],
  colours: isPeerCheck ? ['grey', 'blue', 'ink', 'cyan'] : ['grey', 'blue', 'ink'],
  meanings: { main: 1 },
  read: ({ run }, host, values) =>
    perAgent(host, (agent) => {
      if (run === null) return IDLE;
      if (isPeerCheck?.(run, values, agent)) return PEER_CHECK;
      if (run.currentStep[agent] >= 0) return ON_STEP;
      return run.busy[agent] ? PLANNING_OR_REVIEWING : IDLE;
    }),
});

const overlookedChannel: Channel<ShownState> = {
  id: 'overlookedSubtasks',
  label: 'Overlooked subtasks',
  read: ({ run }, host) =>
    perAgent(host, (agent) => {
      if (!run?.hasReadTask[agent]) return 0;
      return groupOfAgent(run, agent)?.overlooked.length ?? 0;
    }),
};

/** Each agent's preferred effort. The Effort metric averages the effort actually made. */
const effortChannel: Channel<ShownState> = {
  id: 'habit',
  label: 'Effort',
  read: ({ effort }, host) => perAgent(host, (agent) => effortAt(preferredEffortLevel(effort, agent))),
};
