/**
 * Social learning among analysts. In each round, every analyst receives a noisy private signal about a stock.
 * They either forecast in sequence, seeing the earlier forecasts (which can cause an information cascade), or
 * report independently to an aggregator. Unlike in the papers, forecasts travel over the simulated network,
 * and analysts can crash or lie.
 */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import type { Step } from '../../../../contract/task.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { honestyActions } from '../../../actions/traitActions.ts';
import { inside } from './inside.ts';
import { params, type Values } from './params.ts';
import {
  advanceTimetable,
  ANALYSIS_TIMER,
  EARLIER_FORECASTS,
  hasRoundsLeft,
  onAnalysisDone,
  onEarlierForecasts,
  onReport,
  onTimeout,
  recordDecision,
  ROUND_TIMER,
  startRound,
  TIMEOUT_TIMER,
  timeoutSeconds,
} from './round.ts';
import { RULES } from './rules.ts';
import { analystsScaling } from './scaling.ts';
import { scenes } from './scenes.ts';
import { signalLogOdds } from './signals.ts';
import { type AnalystsState, createState } from './state.ts';

/** The most steps in a task that is offered to an architecture. */
const MAX_TASK_STEPS = 24;
/**
 * A team agent's log-odds of success are this slope × (skill − difficulty). The difficulty is chosen so that an
 * agent of skill 0.5 gets its step right as often as a private signal is correct.
 */
const SUCCESS_SLOPE = 8;
const NO_DEPENDENCIES: readonly number[] = [];

export const analysts = defineEnvironment<typeof params, AnalystsState>({
  id: 'analysts',
  label: 'Financial analysts',
  summary:
    'Each analyst has a private signal about a stock. Seeing earlier forecasts can trigger an information cascade.',
  words:
    'finance, herding, information cascade, social learning, wisdom of crowds, Condorcet, bank, trading, market, investors',
  source:
    'Bikhchandani, Hirshleifer & Welch, Journal of Political Economy 100(5), 1992; Bates & Granger, OR Quarterly 20, 1969; Condorcet 1785.',
  demo: {
    topic: 'industries',
    tagline: 'Analysts forecast in turn and may follow the herd',
    values: { thinkSeconds: 0.5, pauseSeconds: 2 },
    scenario: { agents: 15, network: { id: 'constant', meanSeconds: 0.1 }, protocol: { id: 'broadcast' } },
    view: {
      main: 'environment',
      charts: ['environment.calls-right', 'environment.against'],
      controls: ['environment.precision', 'agents', 'environment.order'],
      pace: 2,
      start: 36,
      duration: 100,
      window: 20,
    },
  },
  params,
  profile: { ignoresSkill: true },
  // Messages and timers are in the order of their numbers in round.ts.
  messages: [
    { id: 'calls', label: 'Earlier forecasts', glyph: 'payload' },
    { id: 'report', label: 'Report', glyph: 'vote' },
  ],
  timers: ['ask', 'think', 'watch'],
  physicalTimers: ['think'],
  timerSeconds: (values, host) => ({
    ask: values.pauseSeconds,
    think: values.thinkSeconds,
    watch: timeoutSeconds(host, values),
  }),
  actions: honestyActions({ help: 'From now on it reports the opposite of what it believes.' }),
  channels: [
    {
      id: 'call',
      label: 'Forecast',
      categories: ['silent', 'good', 'bad'],
      colours: ['grey', 'green', 'purple'],
      meanings: { main: 1 },
      read: ({ forecast }) => forecast,
    },
    {
      id: 'against',
      label: 'Use of private signal',
      categories: ['followed', 'overruled'],
      colours: ['grey', 'ochre'],
      read: ({ overruledSignal }) => overruledSignal,
    },
    { id: 'signal', label: 'Private signal', read: ({ signal }) => signal },
  ],
  metrics: [
    {
      id: 'right',
      label: 'Group accuracy',
      unit: '%',
      better: 'more',
      help: 'Percentage of correct group forecasts: the last analyst’s when sequential, otherwise the aggregate.',
      primary: true,
      count: ({ decisions }) => decisions,
      read: ({ correctDecisions, decisions }) => percent(correctDecisions, decisions),
    },
    {
      id: 'calls-right',
      label: 'Individual accuracy',
      unit: '%',
      help: 'Percentage of individual forecasts that are correct.',
      better: 'more',
      primary: true,
      count: ({ forecasts }) => forecasts,
      read: ({ correctForecasts, forecasts }) => percent(correctForecasts, forecasts),
    },
    {
      id: 'wrong-cascades',
      label: 'Incorrect cascades',
      unit: '%',
      help: 'Percentage of decisions that ended in a cascade on the wrong answer.',
      better: 'less',
      primary: true,
      count: ({ decisions }) => decisions,
      read: ({ wrongCascades, decisions }) => percent(wrongCascades, decisions),
    },
    {
      id: 'against',
      label: 'Herding rate',
      unit: '%',
      help: 'Percentage of forecasts that contradict the analyst’s private signal.',
      count: ({ forecasts }) => forecasts,
      read: ({ herdingForecasts, forecasts }) => percent(herdingForecasts, forecasts),
    },
    {
      id: 'error',
      label: 'Mean squared error',
      unit: '',
      help: 'Mean of (group estimate − true value)², for Gaussian signals.',
      better: 'less',
      count: ({ decisions }) => decisions,
      read: ({ squaredError, decisions }) => ratio(squaredError, decisions),
    },
    {
      id: 'questions',
      label: 'Decisions',
      unit: '',
      help: 'Group decisions completed.',
      read: ({ decisions }) => decisions,
    },
    {
      id: 'seconds',
      label: 'Time per decision',
      unit: 's',
      help: 'Mean time to reach a group forecast.',
      leavesOut: { metric: 'unserved', clause: 'of rounds end without a forecast' },
      better: 'less',
      count: ({ decisions }) => decisions,
      read: ({ decisionSeconds, decisions }) => ratio(decisionSeconds, decisions),
    },
    {
      id: 'signals-used',
      label: 'Signals used per decision',
      short: 'Signals used',
      unit: '',
      help: 'Mean number of private signals behind a group forecast. Those of analysts in a cascade are lost.',
      better: 'more',
      count: ({ decisions }) => decisions,
      read: ({ signalsUsed, decisions }) => ratio(signalsUsed, decisions),
    },
    {
      id: 'unserved',
      label: 'Abandoned rounds',
      unit: '%',
      help: 'Percentage of rounds that ended without a group forecast.',
      better: 'less',
      count: ({ decisions, abandoned }) => decisions + abandoned,
      read: ({ decisions, abandoned }) => percent(abandoned, decisions + abandoned),
    },
  ],

  agentName: (_state, _host, _values, agent) => `Analyst ${agent}`,
  rules: RULES,
  scenes,
  inside,
  scaling: analystsScaling,

  init: (host) => createState(host.n),
  begin: (_state, host) => host.after(NO_AGENT, ROUND_TIMER, 0),
  onTimer(state, host, values, agent, timer) {
    if (timer === ANALYSIS_TIMER) onAnalysisDone(state, host, values, agent);
    else if (timer === TIMEOUT_TIMER) onTimeout(state, host, values);
    else if (timer === ROUND_TIMER && !state.isOpen) openRound(state, host, values);
  },
  receive(state, host, values, to, from, kind, value, payload) {
    // Earlier forecasts carry their round as the value. A report carries the signal, and its round as the payload.
    if (kind === EARLIER_FORECASTS) onEarlierForecasts(state, host, values, to, value);
    else if (state.isOpen && payload === state.round) onReport(state, host, values, from, value);
    else host.redundant();
  },
  changed(state, host, values, key) {
    // The grid would show decisions of the old order under the caption of the new one.
    if (key === 'order') state.pastDecisions = [];
    // A round that began under other rules cannot be scored under these.
    if ((key === 'order' || key === 'evidence') && state.isOpen && !state.usesArchitecture)
      startRound(state, host, values);
    if (key === 'limit' && !state.isOpen && hasRoundsLeft(state, values))
      host.after(NO_AGENT, ROUND_TIMER, 0);
  },
  answered(state, host, values, answer) {
    if (!state.usesArchitecture || answer.serial !== state.round) return;
    // `partial` is the share of the task's steps that are correct.
    const isMajorityCorrect = 2 * answer.partial > 1;
    recordDecision(state, host, values, isMajorityCorrect);
  },

  verdict(state, _host, values) {
    if (values.limit === 0 || state.decisions < values.limit) return null;
    return {
      state: 'done',
      text: `Completed all ${state.decisions} decisions, ${state.correctDecisions} correctly.`,
    };
  },
  paceSeconds: (values) => 10 * values.thinkSeconds,
});

/** The scenario's architecture (a team of agents) decides the round if there is one, and else the analysts do. */
function openRound(state: AnalystsState, host: Host, values: Values): void {
  advanceTimetable(state, host, values);
  if (state.round < 0 || state.usesArchitecture)
    state.usesArchitecture = offerToArchitecture(state, host, values);
  if (!state.usesArchitecture) startRound(state, host, values);
}

/**
 * Offers the next round as a task with one independent step per signal. Returns false, and leaves the round
 * unopened, if the scenario has no architecture.
 */
function offerToArchitecture(state: AnalystsState, host: Host, values: Values): boolean {
  const { skills } = host.traits;
  const difficulty = Math.max(0, 0.5 - signalLogOdds(values) / SUCCESS_SLOPE);
  const steps = Array.from(
    { length: Math.min(host.n, MAX_TASK_STEPS) },
    (_, index): Step =>
      Object.freeze({
        needs: NO_DEPENDENCIES,
        skill: index % skills,
        difficulty,
        work: values.thinkSeconds,
        tools: 0,
        evidence: 1,
      }),
  );
  const serial = state.round + 1;
  const previous = { isOpen: state.isOpen, round: state.round, startedAt: state.startedAt };
  // The round is opened first, because the architecture may answer before `offer` returns.
  Object.assign(state, { isOpen: true, round: serial, startedAt: host.now, usesArchitecture: true });
  const task = Object.freeze({ serial, arrivedAt: host.now, deadline: Infinity, value: 1, steps });
  if (host.offer(task)) return true;
  Object.assign(state, previous);
  return false;
}
