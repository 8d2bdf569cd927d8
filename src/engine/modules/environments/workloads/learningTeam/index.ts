import { perAgent } from '../../../../contract/channel.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import { NO_AGENT } from '../../../../contract/host.ts';
import { insideHooks, RULES, TASK } from './explanation.ts';
import { metrics } from './metrics.ts';
import { eraseNotes, learn, type Outcome } from './notes.ts';
import { params } from './params.ts';
import { FIRST_LEAD, hasLead } from './roles.ts';
import { scaling } from './scaling.ts';
import { teamScene } from './scenes.ts';
import { createState, percentRight, STEP_TIMER, type TeamState, TIMERS } from './state.ts';
import { changeMethod, scheduleChange } from './tasks.ts';
import { turnTo, USE_IDS, USES } from './time.ts';
import { abandonWork, addTask, assignTasks, endStep } from './work.ts';

/** A report stops spreading once each agent has made about this many later ones. */
const SLOTS_PER_AGENT = 8;

/**
 * A team that learns by trial and error which method solves each kind of task. work.ts has an agent's cycle,
 * roles.ts the architectures and notes.ts the learning rules. The protocol carries the reports.
 */
export const learningTeam = defineEnvironment<typeof params, TeamState>({
  id: 'learning-team',
  label: 'Learning team',
  summary: 'Agents learn by trial and error how to solve each kind of task, and report what they find.',
  words: 'team design, generalists, specialists, orchestrator',
  source: 'Our own model, whose costs and success rates are assumed.',
  profile: {
    ignoresSkill: true,
    sharesThroughProtocol: true,
    isFalsifiable: true,
    hasTimedWork: true,
    hasOwnPicture: true,
    maxAgents: 128,
  },
  demo: {
    topic: 'workloads',
    tagline: 'Architecture, communication and learning in one team',
    scenario: { agents: 16, network: { id: 'constant', meanSeconds: 0.2 }, protocol: { id: 'broadcast' } },
    view: {
      main: 'environment',
      charts: ['environment.known', 'environment.output'],
      controls: [
        'agents',
        'environment.roles',
        'environment.rule',
        'environment.models',
        'environment.readSeconds',
      ],
      pace: 1,
      duration: 60,
    },
  },
  params,
  timers: TIMERS,
  physicalTimers: TIMERS,
  slots: (_values, n) => SLOTS_PER_AGENT * n,
  channels: [
    {
      id: 'activity',
      label: 'Use of time',
      categories: USE_IDS.map((use) => USES[use].label.toLowerCase()),
      colours: USE_IDS.map((use) => USES[use].colour),
      meanings: { main: USE_IDS.indexOf('solving'), down: [USE_IDS.indexOf('down')] },
      read: ({ time }) => time.doing.map((use) => USE_IDS.indexOf(use)),
    },
    {
      id: 'known',
      label: 'Kinds learnt',
      read: (state, host) => perAgent(host, (agent) => percentRight(state, agent)),
    },
    { id: 'solved', label: 'Tasks solved', read: ({ solved }) => solved },
  ],
  metrics,
  rules: RULES,
  scenes: (state, host, values) => [teamScene(state, host, values)],
  scaling,
  ...insideHooks,
  agentName: (_state, host, values, agent) =>
    agent === FIRST_LEAD && hasLead(host, values) ? 'Lead' : undefined,
  paceSeconds: ({ taskSeconds }) => taskSeconds,

  init: createState,

  begin(state, host, values) {
    for (let task = 0; task < values.openTasks * host.n; task++) addTask(state, host, values);
    assignTasks(state, host, values);
    scheduleChange(host, values, 0);
  },

  onTimer(state, host, values, agent, timer, kind) {
    if (timer === STEP_TIMER) endStep(state, host, values, agent);
    else changeMethod(state, host, values, kind);
  },

  learned({ notes }, host, values, agent, slot, from) {
    const report = host.items.bodies[slot] as Outcome | null;
    if (from === NO_AGENT || !report || !learn(notes, values, agent, report)) return;
    host.log?.followed(agent, RULES.learn);
    host.log?.kept(agent, TASK, from, report);
  },

  crash(state, host, values, agent) {
    abandonWork(state, host, values, agent);
    assignTasks(state, host, values);
  },

  restart(state, host, values, agent, wiped) {
    if (wiped && !values.standby) eraseNotes(state.notes, agent);
    state.messagesRead[agent] = host.messagesReceived[agent];
    turnTo(state.time, host, agent, 'waiting');
    assignTasks(state, host, values);
  },
});
