/**
 * A benchmark of one-step tasks, offered to a team one at a time. How attempts turn out follows the model in
 * `tasks/attemptCurves.ts`, with the numbers of real LLMs, and does not depend on the agents' skill.
 */
import { defineEnvironment } from '../../../../contract/environment.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { type AttemptOdds, isHandedIn, type Step } from '../../../../contract/task.ts';
import { normalCdf, normalQuantile, sqrt } from '../../../../math/index.ts';
import type { AttemptModel } from '../../../tasks/attemptCurves.ts';
import { attemptsDemo } from '../demos.ts';
import { successAt, tabulateDifficulty } from './difficulty.ts';
import { metrics, type Totals } from './metrics.ts';
import { modelsOf, params, type Values } from './params.ts';
import { presets } from './presets.ts';
import { attemptScaling } from './scaling.ts';
import { rememberTask, scenes } from './scenes.ts';
import type { AttemptsState } from './state.ts';

const ARRIVAL_TIMER = 0;
/**
 * Each task's rank in difficulty is the previous one plus this, modulo 1. That spreads the ranks evenly (a
 * low-discrepancy sequence), so even a short run has its share of hard tasks.
 */
const GOLDEN_RATIO = 0.6180339887498949;
/** The pause after a team gave up at once, without which the clock would never advance. */
const IDLE_SECONDS = 1;

const isFinished = ({ answered }: Totals, { limit }: Values): boolean => limit > 0 && answered >= limit;

/** Draws how hard the next task is for each model, and returns the task's only step. */
function drawStep(state: AttemptsState, host: Host, values: Values): Step {
  const { cheap, strong, modelCorrelation: correlation } = modelsOf(values);
  state.rank = (state.rank + GOLDEN_RATIO) % 1;
  // A Gaussian copula: the strong model's rank is correlated with the cheap model's.
  const strongScore =
    correlation * normalQuantile(state.rank) +
    host.moduleRandom.normal(0, sqrt(1 - correlation * correlation));
  state.strongRank = normalCdf(strongScore);
  const oddsOf = (model: AttemptModel, table: Float64Array, rank: number, price: number): AttemptOdds => ({
    success: successAt(model, table, rank),
    sameError: model.sameError,
    noAnswer: model.noAnswer,
    price,
  });
  const models = {
    use: values.model,
    cheap: oddsOf(cheap, state.cheapTable, state.rank, values.price),
    strong: oddsOf(strong, state.strongTable, state.strongRank, values.strongPrice),
  };
  // Only `models` decides whether an attempt succeeds, and not `difficulty`.
  return { needs: [], skill: 0, difficulty: 0.5, work: 1, tools: 1, evidence: 1, models };
}

function offerTask(state: AttemptsState, host: Host, values: Values): void {
  state.arrivedAt = host.now;
  const steps = [drawStep(state, host, values)];
  host.offer(
    Object.freeze({ serial: state.answered, arrivedAt: host.now, deadline: Infinity, value: 1, steps }),
  );
}

export const attempts = defineEnvironment<typeof params, AttemptsState>({
  id: 'attempts',
  label: 'LLM benchmark',
  words: 'LLM evaluation, evals, repeated attempts, samples, pass@k, test-time compute, inference scaling',
  summary:
    'Questions for simulated LLMs whose accuracy and errors were measured on real models. Each attempt has a price.',
  source:
    'Beta-binomial attempts, with wrong answers as in Ewens 1972. Presets from the records of Best-of-Infinity, CRUXEval and DyLAN.',
  profile: { usualArchitecture: 'sampling', maxAgents: 1000, ignoresSkill: true },
  demo: attemptsDemo,
  params,
  timers: ['arrival'],
  metrics,
  scenes,
  scaling: attemptScaling,

  init(host, values) {
    const { cheap, strong } = modelsOf(values);
    return {
      answered: 0,
      handedIn: 0,
      solved: 0,
      found: 0,
      calls: 0,
      replies: 0,
      cost: 0,
      seconds: 0,
      longestSeconds: 0,
      cheapTable: tabulateDifficulty(cheap),
      strongTable: tabulateDifficulty(strong),
      rank: host.moduleRandom.uniform(),
      strongRank: 0,
      arrivedAt: 0,
      recent: [],
    };
  },
  begin: offerTask,
  onTimer: offerTask,
  answered(state, host, values, answer) {
    const { right, attempts: made } = answer;
    state.answered += 1;
    state.solved += Number(right);
    state.found += Number(right || (made?.isFound ?? false));
    state.calls += made?.calls ?? 0;
    if (made?.count !== undefined) state.replies += made.calls - made.count;
    state.cost += made?.cost ?? 0;
    const seconds = host.now - state.arrivedAt;
    state.arrivedAt = Infinity;
    if (isHandedIn(answer)) {
      state.handedIn += 1;
      state.seconds += seconds;
      state.longestSeconds = Math.max(state.longestSeconds, seconds);
    }
    if (host.log) rememberTask(state, values, answer);
    if (!isFinished(state, values)) host.after(NO_AGENT, ARRIVAL_TIMER, seconds > 0 ? 0 : IDLE_SECONDS);
  },
  verdict: (state, _host, values) =>
    isFinished(state, values)
      ? { state: 'done', text: `Solved ${state.solved} of ${state.answered} tasks.` }
      : null,
  warnings(_host, { preset, model }, scenario) {
    const needsStrong = model !== 'cheap' || scenario?.architecture?.strategy === 'cascade';
    return preset !== 'custom' && needsStrong && !presets[preset].strong
      ? [`“${presets[preset].label}” has only one model, which also serves as the strong one.`]
      : [];
  },
});
