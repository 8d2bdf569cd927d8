/** The pictures of selfish workers: how much effort each makes, and whether effort pays. */
import type { Host } from '../../../../contract/host.ts';
import { drawBlock, drawEmptyBalance, ribbonBetween } from '../../../../contract/plotLayout.ts';
import type {
  BarsScene,
  PlotLine,
  PlotPoint,
  PlotScene,
  Scene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import { type EffortLearner, hasLearned, weighFullEffort } from './effort.ts';
import type { Incentive } from './params.ts';

const MAX_DISCS = 12;
/** A worker shirks if it makes less than this share of the full effort. */
const SHIRKING_BELOW = 0.5;
/** The picture is a unit square. `load` is the highest load. */
const BEAM = { x: 0.63, y: 0.41, arm: 0.21, tilt: 0.085, foot: 0.25, stem: 0.08, panWidth: 0.242 };
const PAN = { width: 0.22, load: 0.44 };
/** The highest load is at least this many costs, so that equal costs look alike in compared runs. */
const FULL_LOAD = 4;
/** How far a label stands above its load. */
const LABEL_RISE = 0.07;
const ROW = { left: 0.18, right: 0.84, y: 0.09, height: 0.17, nameY: -0.045 };
/** A gain with more shares is not drawn share by share. */
const MAX_SHARES = 12;

const KEPT: SceneStyle = { label: '', colour: 'green' };
const ORCHESTRATOR: SceneStyle = { label: '', colour: 'ink' };
const COST: SceneStyle = { label: '', colour: 'wrong' };
const SHIRKING: SceneStyle = { label: 'Eases off', colour: 'wrong' };
const WORKING: SceneStyle = { label: 'Works hard', colour: 'blue' };

interface Marks {
  lines: PlotLine[];
  points: PlotPoint[];
  landmarks: NonNullable<PlotScene['landmarks']>[number][];
}

function describeBalance(gain: number, cost: number): string {
  if (gain === cost) return 'breaks even';
  return gain > cost ? 'pays off' : 'does not pay off';
}

function describeGain(incentive: Incentive, { n, traits }: Host): { label: string; shares: number } {
  // A partly selfish worker also values the team's result, so its gain is no share of the pay.
  if (traits.selfishness.some((weight) => weight > 0 && weight < 1)) return { label: 'Gain', shares: 1 };
  if (incentive === 'wage' || incentive === 'shapley') return { label: 'Extra pay', shares: 1 };
  const shares = incentive === 'team' ? n : 1;
  return { label: shares > 1 ? `Keeps 1/${shares}` : 'Keeps all', shares };
}

/** The others' shares stand beside the balance, because they weigh nothing for the worker. */
function drawLostShares(count: number, x: number, bottom: number, height: number): PlotLine[] {
  const parts = count > MAX_SHARES ? 1 : count;
  const pitch = height / parts;
  return Array.from({ length: parts }, (_, part) => ({
    positions: ribbonBetween(
      [x, bottom + part * pitch + (0.15 * height) / count],
      [x, bottom + (part + 1) * pitch],
      PAN.width,
    ),
    style: KEPT,
    look: 'area',
  }));
}

/** A balance with what hard work pays a worker on the left, and its cost on the right. */
function drawBalance({ bars }: BarsScene, incentive: Incentive, host: Host): Marks {
  // An estimate that is missing or negative weighs nothing.
  const [gain, cost] = bars.map(({ value }) => (value > 0 ? value : 0));
  const { label, shares } = describeGain(incentive, host);
  // The beam reaches its stop when one load is twice the other.
  const { lines, points, pans } = drawEmptyBalance(BEAM, (2 * (gain - cost)) / (Math.max(gain, cost) || 1));
  const [[left, leftY], [right, rightY]] = pans;
  if (Number.isNaN(bars[0].value))
    return { lines, points, landmarks: [{ at: [BEAM.x, 0.7], text: 'Hard work has yet to be tried' }] };
  const [kept, spent] = [gain, cost].map(
    (value) => (PAN.load * value) / (Math.max(shares * gain, FULL_LOAD * cost) || 1),
  );
  const lost = kept * (shares - 1);
  const aside = PAN.width / 2;
  lines.push(...drawLostShares(shares - 1, aside, BEAM.foot, lost));
  points.push(
    drawBlock(`Hard work pays ${bars[0].value}`, KEPT, pans[0], [PAN.width, kept]),
    drawBlock(`Hard work costs ${cost}`, COST, pans[1], [PAN.width, spent]),
  );
  const payLabel = { colour: KEPT.colour, isLarge: true };
  return {
    lines,
    points,
    landmarks: [
      { ...payLabel, at: [left, leftY + kept + LABEL_RISE], text: label },
      ...(lost > 0
        ? [{ ...payLabel, at: [aside, BEAM.foot + lost + LABEL_RISE], text: 'To others' } as const]
        : []),
      {
        at: [right, rightY + spent + LABEL_RISE],
        text: 'Cost of effort',
        colour: COST.colour,
        isLarge: true,
      },
    ],
  };
}

const readEffort = ({ recent }: EffortLearner, { traits }: Host, agent: number): number =>
  traits.selfishness[agent] === 0 ? 1 : recent[agent];

/** A disc per worker, whose area is filled as far as its recent effort. */
function drawWorkers(
  effort: EffortLearner,
  host: Host,
  workers: readonly number[],
  nameAgent: (agent: number) => string,
): PlotPoint[] {
  const pitch = (ROW.right - ROW.left) / workers.length;
  return workers.flatMap((agent, place): PlotPoint[] => {
    const share = readEffort(effort, host, agent);
    const disc = {
      name: nameAgent(agent),
      // Even the lowest level of effort is above 0.
      note: share > 0 ? `${Math.round(100 * share)}% effort` : 'no task finished yet',
      agent,
      at: [ROW.left + (place + 0.5) * pitch, ROW.y],
      size: 'node',
    } as const;
    const fit = (area: number) => [0.92 * pitch * Math.sqrt(area), ROW.height * Math.sqrt(area)] as const;
    return [
      { ...disc, room: fit(1), style: { label: '', colour: 'grey', pale: true } },
      {
        ...disc,
        room: fit(host.alive[agent] ? share : 1),
        style: share < SHIRKING_BELOW ? SHIRKING : WORKING,
      },
    ];
  });
}

/** What workers expect hard work to pay and to cost. Until one has learned that, the means are NaN and draw no bar. */
function payoffBars(effort: EffortLearner, workers: readonly number[]): BarsScene {
  const estimates = workers
    .filter((agent) => hasLearned(effort, agent))
    .map((agent) => weighFullEffort(effort, agent));
  const roundedMean = (field: 'gain' | 'cost'): number =>
    Math.round((100 * estimates.reduce((sum, one) => sum + one[field], 0)) / estimates.length) / 100;
  const [gain, cost] = [roundedMean('gain'), roundedMean('cost')];
  return {
    kind: 'bars',
    label: 'Hard work on a task',
    caption:
      estimates.length > 0 ? `${describeBalance(gain, cost)} for a selfish worker` : 'has yet to be tried',
    bars: [
      { label: 'Pays', value: gain, unit: 'points', colour: 'green' },
      { label: 'Costs', value: cost, unit: 'points', colour: 'grey' },
    ],
  };
}

/** Empty if nobody is selfish. The workers are the agents from `firstWorker` on. */
export function effortScenes(
  effort: EffortLearner,
  host: Host,
  incentive: Incentive,
  firstWorker: number,
  nameAgent: (agent: number) => string,
): Scene[] {
  if (!host.traits.selfishness.some((weight) => weight > 0)) return [];
  const workers = Array.from({ length: host.n - firstWorker }, (_, i) => firstWorker + i);
  const payoff = payoffBars(effort, workers);
  const { lines, points, landmarks } = drawBalance(payoff, incentive, host);
  if (firstWorker > 0) {
    const name = nameAgent(0);
    const room = [0.6 * ROW.left, ROW.height] as const;
    points.push({ name, agent: 0, at: [room[0] / 2, ROW.y], size: 'node', room, style: ORCHESTRATOR });
    landmarks.push({ at: [0, ROW.nameY], text: name, colour: 'ink', anchor: 'start' });
  }
  const balance: PlotScene = {
    kind: 'plot',
    label: 'Each worker’s effort',
    caption: workers.length > MAX_DISCS ? `the first ${MAX_DISCS} of ${workers.length}` : undefined,
    main: true,
    isLabelled: true,
    data: [
      ...payoff.bars.map(({ label, value }) => ({
        Quantity: `Hard work ${label.toLowerCase()} (points)`,
        Value: value,
      })),
      ...workers.slice(0, MAX_DISCS).map((agent) => ({
        Quantity: `${nameAgent(agent)}: effort (%)`,
        Value: 100 * readEffort(effort, host, agent) || NaN,
      })),
    ],
    x: { range: [0, 1] },
    y: { range: [ROW.nameY, 1] },
    lines,
    points: [...points, ...drawWorkers(effort, host, workers.slice(0, MAX_DISCS), nameAgent)],
    landmarks: [
      ...landmarks,
      { at: [ROW.right + 0.01, ROW.y], text: 'Effort', colour: 'ink', isLarge: true, anchor: 'start' },
    ],
  };
  return [balance, payoff];
}
