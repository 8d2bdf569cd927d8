/** Pictures of the game that a minimax learner has learned for one state. */
import { formatShare } from '../../../contract/format.ts';
import type { Play } from '../../../contract/play.ts';
import type { MatrixScene, PlotLine, PlotScene, Scene } from '../../../contract/scene.ts';
import { actionNames, MAX_ACTIONS_SHOWN, numberCell, workingsScene } from '../shared/workings.ts';

interface LearnedGame {
  /** Indexed by own action × actions + the opponent's action. */
  q: Float64Array;
  /** The probability of each own action, and the expected payoff that this mix guarantees. */
  policy: readonly number[];
  value: number;
}

/** Payoffs that differ by less are equally bad, up to the rounding errors of the linear program. */
const TOLERANCE = 1e-9;
const REPLY_COLOURS = ['ochre', 'cyan'] as const;

const payoffAgainst = (q: Float64Array, policy: readonly number[], reply: number): number =>
  policy.reduce((sum, share, action) => sum + share * q[action * policy.length + reply], 0);

/**
 * With two actions, the payoff against each of the opponent's replies is linear in the probability of the
 * first action. The worst case is the lower of the two lines, and the minimax policy is at its highest point.
 */
function envelopeScene(
  { q, policy, value }: LearnedGame,
  names: readonly string[],
  agent: number,
): PlotScene {
  const payoffAt = (share: number, reply: number): number => payoffAgainst(q, [share, 1 - share], reply);
  // The probability at which the two lines meet. qij is the payoff of action i against reply j.
  const [q00, q01, q10, q11] = q;
  const crossing = (q11 - q10) / (q00 - q01 - q10 + q11);
  const corners = crossing > 0 && crossing < 1 ? [0, crossing, 1] : [0, 1];
  const replies = REPLY_COLOURS.map(
    (colour, reply): PlotLine => ({
      positions: [0, 1].map((share) => [100 * share, payoffAt(share, reply)]),
      style: { label: `Against ${names[reply]}`, colour },
      look: 'dashed',
    }),
  );
  const worst: PlotLine = {
    positions: corners.map((share) => [100 * share, Math.min(payoffAt(share, 0), payoffAt(share, 1))]),
    style: { label: 'Worst case', colour: 'purple' },
  };
  return {
    kind: 'plot',
    label: `Agent ${agent}’s learned payoffs`,
    caption: 'it plays the mix whose worst case is highest',
    main: true,
    x: { label: `Probability of ${names[0]}`, unit: '%', range: [0, 100] },
    y: { label: 'Expected payoff', range: [Math.floor(Math.min(-1, ...q)), Math.ceil(Math.max(1, ...q))] },
    lines: [...replies, worst],
    points: [
      { name: 'Policy', at: [100 * policy[0], value], style: { label: 'Its policy', colour: 'purple' } },
    ],
  };
}

function tableScene({ q, policy }: LearnedGame, names: readonly string[], agent: number): MatrixScene {
  const payoffs = names.map((_, reply) => payoffAgainst(q, policy, reply));
  const worst = Math.min(...payoffs);
  return workingsScene({
    label: `Agent ${agent}’s learned payoffs`,
    caption: 'the worst case of its mix is shaded',
    columns: names.map((name) => `Against ${name}`),
    rows: [
      ...names.map((label, action) => ({
        label,
        cells: names.map((_, reply) => numberCell(q[action * names.length + reply])),
        note: `plays ${formatShare(policy[action])}`,
      })),
      {
        label: 'Its mix',
        cells: payoffs.map((payoff) => numberCell(payoff, payoff - worst < TOLERANCE)),
        isSummary: true,
      },
    ],
  });
}

export function worstCaseScene(play: Play, agent: number, game: LearnedGame): Scene | null {
  const names = actionNames(play);
  if (names.length > MAX_ACTIONS_SHOWN) return null;
  return names.length === 2 ? envelopeScene(game, names, agent) : tableScene(game, names, agent);
}
