import { pow } from '../../../../engine/math/index.ts';
import type { JsonObject } from '../../../../engine/contract/values.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import type { SoccerState } from '../../../../engine/modules/environments/games/soccer/index.ts';
import { MOVES, STATE_COUNT } from '../../../../engine/modules/environments/games/soccer/rules.ts';
import { layerState } from '../../layerState.ts';
import { type GameResults, evaluateAgainstBestResponse } from '../../theory/soccerBestResponse.ts';
import type { Experiment } from '../../types.ts';
import { startWorld } from '../../simulation.ts';
import { defineExperiment, rlScenario } from '../learning/runs.ts';

const PAPER =
  'Littman, Markov games as a framework for multi-agent reinforcement learning, ICML 1994, table 3';
/** Training steps, as in the paper. */
const STEPS = 1_000_000;
const DRAW_PROBABILITY = 0.1;

/** Littman's settings: γ = 0.9, ε = 0.2, initial values 1, and a learning rate that decays from 1 to 0.01. */
const selfPlay = (id: string, seed: number): JsonObject =>
  rlScenario(
    { id: 'soccer', draw: 0 },
    {
      id,
      alpha: 1,
      stepSize: 'exponential',
      stepDecay: pow(0.01, 1 / STEPS),
      leastStep: 0.001,
      gamma: 0.9,
      epsilon: 0.2,
      firstValue: 1,
    },
    2,
    seed,
  );

const trainingCache = new Map<string, { world: World; policy: Float64Array }>();

/** The first player's policy after training, without exploration. Cached per learner and seed. */
function trainBySelfPlay(id: string, seed: number): { world: World; policy: Float64Array } {
  const key = `${id} ${seed}`;
  const cached = trainingCache.get(key);
  if (cached) return cached;
  // Steps are at whole seconds, so both of these times lie just after the last training step.
  const world = startWorld(selfPlay(id, seed), [{ time: STEPS - 0.4, do: 'exploit' }]);
  world.advance(STEPS - 0.3);
  const layer = world.layer('learner');
  const allStates = Int32Array.from({ length: STATE_COUNT }, (_, state) => state);
  const view = layer?.module.policy?.(layer.state, layer.host, layer.values, 0, allStates);
  const result = {
    world,
    policy: Float64Array.from(view?.chances ?? new Float64Array(STATE_COUNT * MOVES.length)),
  };
  trainingCache.set(key, result);
  return result;
}

const winPercentage = ({ won, lost }: GameResults): number =>
  won + lost > 0 ? (100 * won) / (won + lost) : 0;

interface ChallengerCase extends Pick<Experiment, 'expected' | 'tol'> {
  learner: string;
  /** The paper's name: QQ is Q-learning trained against itself, and MM the same for minimax-Q. */
  name: 'QQ' | 'MM';
  note: string;
}

const challengerCase = ({ learner, name, expected, tol, note }: ChallengerCase): Experiment =>
  defineExperiment({
    id: `LITTMAN-${name}-challenger`,
    family: 'games',
    metric: `share of decided games, in %, that ${name} wins against its best challenger`,
    expected,
    tol,
    source: PAPER,
    note: `${note}; the challenger here is the exact best response, where the paper trains one by Q-learning`,
    setup: { game: 'soccer 4 × 5', learner: name, challenger: 'best response', draw: DRAW_PROBABILITY },
    run(seed) {
      const record = evaluateAgainstBestResponse(trainBySelfPlay(learner, seed).policy, DRAW_PROBABILITY);
      const percent = (x: number): string => (100 * x).toFixed(1);
      return {
        value: winPercentage(record),
        reps: 1,
        scenario: selfPlay(learner, seed),
        reading: `won ${percent(record.won)} %, lost ${percent(record.lost)} %, drawn ${percent(record.drawn)} % of all games`,
      };
    },
  });

/** The percentage of decided games that the trained first player wins against a random one. */
function winRateAgainstRandom(id: string, seed: number): number {
  const { world } = trainBySelfPlay(id, seed);
  const { won, lost } = layerState<SoccerState>(world, 'environment');
  // Continue in the trained world, with learning frozen and the second player acting at random.
  const before = { won: won[0], lost: lost[0] };
  const time = world.now;
  world.addCommand({ time, do: 'set', path: 'environment.draw', value: DRAW_PROBABILITY });
  world.addCommand({ time, do: 'set', path: 'learner.epsilon', value: 1 });
  world.addCommand({ time, do: 'freeze' });
  world.addCommand({ time, do: 'exploit', agent: 1, value: false });
  world.advance(time + 20_000);
  const wins = won[0] - before.won;
  const losses = lost[0] - before.lost;
  return (100 * wins) / (wins + losses);
}

/** Littman's soccer: policies learned by self-play, tested against random players and best responses. */
export const soccerCases: readonly Experiment[] = [
  challengerCase({
    learner: 'q-learning',
    name: 'QQ',
    expected: 0,
    tol: { type: 'le', value: 5 },
    note: 'the table: 0.0 %',
  }),
  challengerCase({
    learner: 'minimax-q',
    name: 'MM',
    expected: 37.5,
    tol: { type: 'band', lo: 30, hi: 50 },
    note: 'the table: 37.5 %; read as 30 to 50',
  }),
  ...[
    { id: 'minimax-q', name: 'MM', expected: 99.3 },
    { id: 'q-learning', name: 'QQ', expected: 99.5 },
  ].map(({ id, name, expected }) =>
    defineExperiment({
      id: `LITTMAN-${name}-random`,
      family: 'games',
      metric: `share of decided games, in %, that ${name} wins against a random player`,
      expected,
      tol: { type: 'ge', value: 97 },
      source: PAPER,
      note: `the table: ${expected} %; read as 97 % at least`,
      setup: { game: 'soccer 4 × 5', learner: name, challenger: 'random', draw: DRAW_PROBABILITY },
      run: (seed) => ({ value: winRateAgainstRandom(id, seed), reps: 1, scenario: selfPlay(id, seed) }),
    }),
  ),
];
