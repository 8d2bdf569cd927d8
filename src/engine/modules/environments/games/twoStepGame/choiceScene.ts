/**
 * The game as a tree in a unit square: the choice at the top, then each game with what the learner expects of it, then
 * its payoffs. Agents stand under the payoff that their learned moves lead to.
 */
import { formatRounded } from '../../../../contract/format.ts';
import { curveBetween, placeInGrid } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';

const ROOT: PlotPosition = [0.5, 1];
const GAME_Y = 0.78;
const OUTCOME_Y = 0.48;
const CROWD_TOP = 0.37;
const TILE_HEIGHT = 0.18;
/** A game's tile is as wide as its outcomes, up to this width. */
const MAX_GAME_WIDTH = 0.46;
/** The share of its column that an outcome's tile and its crowd take. */
const COLUMN_SHARE = 0.92;
const MIN_CROWD_COLUMNS = 4;

const BEST: SceneStyle = { label: 'Agent on the best move', colour: 'blue' };
const WORSE: SceneStyle = { label: 'Agent that settles for less', colour: 'wrong' };
const PLAIN: SceneStyle = { label: '', colour: 'paleGrey' };
const UNDERRATED: SceneStyle = { label: '', colour: 'wrong', isMissing: true };

/** The arrays are indexed by joint action. */
export interface Game {
  label: string;
  payoffs: number[];
  estimates: number[];
  /** The agents that would play it if they did not explore. */
  players: number[][];
}

/** A leaf of the tree, which stands for one or more joint actions. */
interface Outcome {
  game: Game;
  payoffs: number[];
  condition: string;
  agents: number[];
}

type Column = Outcome & { x: number; width: number; isBest: boolean };

const isCertain = (payoffs: readonly number[]): boolean => payoffs.every((payoff) => payoff === payoffs[0]);
const expectedOf = ({ estimates }: Game): number => Math.max(...estimates);
const bestOf = ({ payoffs }: Game | Outcome): number => Math.max(...payoffs);

/** A game is safe if its payoff does not depend on the moves, while the other's does. */
function nameGame({ label, payoffs }: Game, other: Game): string {
  if (isCertain(payoffs) === isCertain(other.payoffs)) return label;
  return isCertain(payoffs) ? 'Safe' : 'Risky';
}

/** A game's lower payoffs, if it has any, and then its best one. */
function listOutcomes(game: Game): Outcome[] {
  const { payoffs, players } = game;
  const best = bestOf(game);
  const gather = (condition: string, includes: (payoff: number) => boolean): Outcome => ({
    game,
    condition,
    payoffs: payoffs.filter(includes),
    agents: players.filter((_, joint) => includes(payoffs[joint])).flat(),
  });
  if (isCertain(payoffs)) return [gather('always', () => true)];
  const needsBoth = payoffs.indexOf(best) === payoffs.lastIndexOf(best);
  return [
    gather(needsBoth ? 'if one strays' : 'otherwise', (payoff) => payoff < best),
    gather(needsBoth ? 'together' : 'at best', (payoff) => payoff === best),
  ];
}

/** A branch is coloured if any agent takes it, and bold if at least half of them do. */
function drawBranch(
  from: PlotPosition,
  to: PlotPosition,
  leadsTo: readonly Column[],
  agentCount: number,
): PlotLine {
  const positions = curveBetween(from, to);
  const taken = leadsTo.filter(({ agents }) => agents.length > 0);
  if (taken.length === 0) return { positions, style: { label: '', colour: 'grey' }, look: 'thin' };
  const { colour } = taken.some(({ isBest }) => isBest) ? BEST : WORSE;
  const isBold = 2 * taken.flatMap(({ agents }) => agents).length >= agentCount;
  return { positions, style: { label: '', colour }, look: isBold ? 'thick' : 'thin' };
}

/** A game is underrated if it can pay more than the other, and the learner expects less of it. */
function drawGame(game: Game, other: Game, x: number, width: number): PlotPoint {
  const name = nameGame(game, other);
  const isUnderrated = bestOf(game) > bestOf(other) && expectedOf(game) < expectedOf(other);
  return {
    name,
    text: name,
    note: `expects ${isUnderrated ? 'only ' : ''}${formatRounded(expectedOf(game), 1)}`,
    at: [x, GAME_Y],
    size: 'tile',
    room: [Math.min(width, MAX_GAME_WIDTH), TILE_HEIGHT],
    style: isUnderrated ? UNDERRATED : PLAIN,
  };
}

function drawOutcome({ payoffs, condition, x, width, isBest }: Column): PlotPoint {
  const name = `Pays ${isCertain(payoffs) ? '' : '≤ '}${formatRounded(Math.max(...payoffs), 1)}`;
  return {
    name,
    text: name,
    note: condition,
    at: [x, OUTCOME_Y],
    size: 'tile',
    room: [width, TILE_HEIGHT],
    style: isBest ? { label: '', colour: 'paleBlue' } : PLAIN,
  };
}

/** Every column has room for all `agentCount` agents. Rows have an even length, so that partners stand together. */
function drawCrowd({ agents, x, width, isBest }: Column, agentCount: number): PlotPoint[] {
  const side = Math.max(MIN_CROWD_COLUMNS, 2 * Math.ceil(Math.sqrt(agentCount) / 2));
  return agents.map((agent, place) => ({
    ...placeInGrid(place, Math.min(side, agents.length), [x, CROWD_TOP], [width / side, CROWD_TOP / side]),
    name: `Agent ${agent}`,
    style: isBest ? BEST : WORSE,
    agent,
  }));
}

export function choiceScene(games: readonly Game[]): PlotScene {
  const columns = games.flatMap(listOutcomes).map(
    (outcome, place, all): Column => ({
      ...outcome,
      x: (place + 0.5) / all.length,
      width: COLUMN_SHARE / all.length,
      isBest: bestOf(outcome) === Math.max(...games.map(bestOf)),
    }),
  );
  const agentCount = columns.flatMap(({ agents }) => agents).length;
  const lines: PlotLine[] = [];
  const points: PlotPoint[] = [];
  for (const [index, game] of games.entries()) {
    const own = columns.filter((column) => column.game === game);
    const x = own.reduce((sum, column) => sum + column.x, 0) / own.length;
    lines.push(drawBranch(ROOT, [x, GAME_Y + TILE_HEIGHT / 2], own, agentCount));
    points.push(drawGame(game, games[1 - index], x, own.length * own[0].width));
    for (const column of own) {
      lines.push(
        drawBranch(
          [x, GAME_Y - TILE_HEIGHT / 2],
          [column.x, OUTCOME_Y + TILE_HEIGHT / 2],
          [column],
          agentCount,
        ),
      );
      points.push(drawOutcome(column), ...drawCrowd(column, agentCount));
    }
  }
  return {
    kind: 'plot',
    label: 'Choice of game',
    caption: 'player 1 picks a game, then both move at once',
    isLabelled: true,
    showsFigure: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines,
    points: [{ name: 'Start', at: ROOT, style: { label: '', colour: 'ink' } }, ...points],
  };
}
