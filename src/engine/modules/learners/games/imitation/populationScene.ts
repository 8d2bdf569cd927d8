/**
 * Two sample matches against the same strategy, above the population, in a unit square. A match is a row of blocks, one
 * for each round and as long as its payoff.
 */
import { formatRounded } from '../../../../contract/format.ts';
import type { Hue } from '../../../../contract/frame.ts';
import type { PlotPoint, PlotScene } from '../../../../contract/scene.ts';
import { sum } from '../../../../math/sum.ts';
import type { MatchRecord } from './state.ts';
import { DEFECT, DEFECTOR, STRATEGIES } from './strategies.ts';

/** Of a larger population, always the same sample is drawn, so that an agent can be followed. */
const MAX_DISCS = 100;
const CROWD = { bottom: 0.06, height: 0.19, columnsPerRow: 6.25 };
const STACK = { height: 0.22, gap: 0.005, labelOffset: 0.165 };
const COOPERATOR_Y = 0.81;
const DEFECTOR_Y = 0.45;
/** The width that the word "punished" needs. */
const NOTE_WIDTH = 0.24;
/** Shorter matches keep the scale of this many rounds, so that compared runs draw equal payoffs alike. */
const MIN_SCALE_ROUNDS = 10;

type Landmark = NonNullable<PlotScene['landmarks']>[number];
type Marks = Required<Pick<PlotScene, 'points' | 'landmarks' | 'data'>>;

/** The latest matches of the `featured` strategy. The defector is the first player. */
interface Samples {
  featured: number;
  againstDefector?: readonly [MatchRecord, MatchRecord];
  againstItself?: MatchRecord;
}

interface Stack {
  name: string;
  colour: Hue;
  y: number;
  payoffs: number[];
}

/** The band fills column by column, so that the defectors' width is their share. */
function drawCrowd(strategies: readonly number[]): PlotPoint[] {
  const count = Math.min(MAX_DISCS, strategies.length);
  const sample = Array.from({ length: count }, (_, i) => Math.floor((i * strategies.length) / count));
  sample.sort((a, b) => strategies[b] - strategies[a]);
  const rows = Math.ceil(Math.sqrt(count / CROWD.columnsPerRow));
  const [width, height] = [1 / Math.ceil(count / rows), CROWD.height / rows];
  return sample.map((agent, place) => {
    const strategy = strategies[agent];
    return {
      name: STRATEGIES[strategy].label,
      agent,
      at: [(Math.floor(place / rows) + 0.5) * width, CROWD.bottom + (rows - (place % rows) - 0.5) * height],
      size: 'node',
      room: [width, height],
      style:
        strategy === DEFECTOR
          ? { label: 'Always defects', colour: 'wrong' }
          : { label: 'Cooperates at first', colour: 'blue' },
    };
  });
}

function drawStack({ name, colour, y, payoffs }: Stack, measure: (payoffs: number[]) => number): PlotPoint[] {
  return payoffs.map((payoff, round) => {
    const length = measure([payoff]);
    const width = Math.max(length - STACK.gap, length / 2);
    return {
      name: `${name}, round ${round + 1}: earns ${formatRounded(payoff, 1)}`,
      text: formatRounded(payoff, 1),
      at: [measure(payoffs.slice(0, round)) + width / 2, y],
      size: 'tile',
      room: [width, STACK.height],
      style: { label: '', colour },
    };
  });
}

const labelStack = ({ name, colour, y, payoffs }: Stack): Landmark => ({
  at: [0, y + STACK.labelOffset],
  text: `${name}: ${formatRounded(sum(payoffs), 1)} ${sum(payoffs) === 1 ? 'point' : 'points'}`,
  colour,
  isLarge: true,
  anchor: 'start',
});

/** Whether the partner went from cooperating to mostly defecting, at the defector's expense. */
function isPunished([first, ...later]: readonly number[], replies: readonly number[]): boolean {
  const punishments = later.filter((payoff, round) => replies[round + 1] === DEFECT && payoff < first);
  return 2 * punishments.length > later.length;
}

function drawMatches({ featured, againstDefector, againstItself }: Samples): Marks {
  const partner = STRATEGIES[featured].label;
  const cooperator = featured === DEFECTOR ? undefined : againstItself;
  const rows = [
    {
      match: cooperator,
      name: cooperator?.moves.includes(DEFECT) ? partner : 'Cooperate',
      colour: 'blue',
      y: COOPERATOR_Y,
    },
    { match: againstDefector?.[0], name: 'Defect', colour: 'wrong', y: DEFECTOR_Y },
  ] as const;
  const matches = rows.flatMap(({ match }) => match ?? []);
  if (matches.length === 0) return { points: [], landmarks: [], data: [] };
  // Totals compare only over equally many rounds, and one match may predate a change of their number.
  const rounds = Math.min(...matches.map(({ payoffs }) => payoffs.length));
  const stacks = rows.flatMap(({ match, ...row }) =>
    match ? { ...row, payoffs: match.payoffs.slice(0, rounds) } : [],
  );
  // With negative payoffs, lengths count from the lowest, which keeps the order of the totals.
  const lowest = Math.min(0, ...stacks.flatMap(({ payoffs }) => payoffs));
  const excess = (payoffs: number[]): number => sum(payoffs) - lowest * payoffs.length;
  const leastScale = (excess(stacks[0].payoffs) / rounds) * MIN_SCALE_ROUNDS;
  const longest = Math.max(leastScale, ...stacks.map(({ payoffs }) => excess(payoffs))) || 1;
  const measure = (payoffs: number[]): number => excess(payoffs) / longest;
  const part = rounds === 1 ? 'round 1' : `${rounds} rounds`;
  const text = `${matches.some((match) => match.rounds > rounds) ? `${part} ` : ''}against ${partner}`;
  const landmarks: Landmark[] = [
    ...stacks.map(labelStack),
    { at: [1, COOPERATOR_Y + STACK.labelOffset], text, colour: 'ink', anchor: 'end' },
  ];
  const { payoffs } = stacks[stacks.length - 1];
  if (againstDefector && isPunished(payoffs, againstDefector[1].moves)) {
    const end = measure(payoffs);
    const place: Landmark =
      end + NOTE_WIDTH < 1
        ? { at: [end + 0.015, DEFECTOR_Y], text: '← punished', anchor: 'start' }
        : { at: [end, DEFECTOR_Y + STACK.labelOffset], text: 'punished', anchor: 'end' };
    landmarks.push({ ...place, colour: 'ink', isLarge: true });
  }
  if (againstDefector?.[0].rounds === 1 && measure(payoffs) < 1 - 3 * NOTE_WIDTH) {
    const at = [measure(payoffs) + 0.015, DEFECTOR_Y] as const;
    landmarks.push({ at, text: '← never punished', anchor: 'start', colour: 'ink', isLarge: true });
  }
  const data = stacks.flatMap((stack) =>
    stack.payoffs.map((payoff, round) => ({
      Quantity: `${stack.name} against ${partner}: payoff in round ${round + 1}`,
      Value: payoff,
    })),
  );
  return { data, points: stacks.flatMap((stack) => drawStack(stack, measure)), landmarks };
}

/** `strategies` has each agent's index into `STRATEGIES`. */
export function populationScene(strategies: readonly number[], samples: Samples): PlotScene {
  const { points, landmarks, data } = drawMatches(samples);
  const defectors = strategies.filter((strategy) => strategy === DEFECTOR).length;
  return {
    kind: 'plot',
    label: 'Agents by strategy',
    caption: `${formatRounded(defectors)} of ${formatRounded(strategies.length)} always defect`,
    main: true,
    isLabelled: true,
    data: [
      { Quantity: 'Agents', Value: strategies.length },
      { Quantity: 'Agents that always defect', Value: defectors },
      ...data,
    ],
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: [],
    points: [...points, ...drawCrowd(strategies)],
    landmarks: [
      ...landmarks,
      { at: [0, 0], text: 'Agents copy higher earners', colour: 'ink', anchor: 'start' },
    ],
  };
}
