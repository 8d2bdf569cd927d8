/** The way that each model of gossip learning took from agent to agent, for the picture. */
import type { Hue } from '../../../contract/frame.ts';
import type { Host } from '../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import { formatValue } from '../shared/workings.ts';

export const HOPS_LABEL = 'How the models travel';

const MAX_AGENTS_SHOWN = 8;
const ROUNDS_SHOWN = 3;
const COLOURS: readonly Hue[] = ['blue', 'ochre', 'green', 'purple', 'pink', 'cyan'];
const MERGED: SceneStyle = { label: 'Copy merged into the next model', colour: 'ink', pale: true };
const UNSENT: SceneStyle = {
  label: 'Trained but not sent, as in a dropout',
  colour: 'grey',
  pale: true,
  glyph: '×',
};

/** The model that an agent trained in a round. */
interface Journey {
  agent: number;
  round: number;
  firstWeight: number;
  /** The peers' models that went into it. */
  merged: readonly { origin: number; round: number }[];
  /** Its first arrival at each agent, beginning with its own if it was sent. `at` is in rounds. */
  arrivals: { agent: number; from: number; at: number }[];
}

export interface Journeys {
  /** Those of the latest rounds. Empty unless the run is recorded. */
  journeys: Journey[];
}

const isShown = ({ log }: Host, agent: number): boolean => log !== null && agent < MAX_AGENTS_SHOWN;

const findJourney = (journeys: readonly Journey[], origin: number, round: number): Journey | undefined =>
  journeys.find((one) => one.agent === origin && one.round === round);

export function recordTraining(state: Journeys, host: Host, model: Omit<Journey, 'arrivals'>): void {
  if (!isShown(host, model.agent)) return;
  state.journeys = state.journeys.filter(({ round }) => round > model.round - ROUNDS_SHOWN);
  state.journeys.push({ ...model, arrivals: [] });
}

export function recordArrival(
  { journeys }: Journeys,
  origin: number,
  round: number,
  arrival: Journey['arrivals'][number],
): void {
  if (arrival.agent < MAX_AGENTS_SHOWN) findJourney(journeys, origin, round)?.arrivals.push(arrival);
}

const colourOf = (agent: number): Hue => COLOURS[agent % COLOURS.length];

/** From each copy that an agent received to the model that it went into. */
const linkMerges = (journeys: readonly Journey[], lane: (agent: number) => number): PlotLine[] =>
  journeys.flatMap(({ agent, round, merged }) =>
    merged.flatMap((source): PlotLine[] => {
      const copy = findJourney(journeys, source.origin, source.round)?.arrivals.find(
        (one) => one.agent === agent,
      );
      if (!copy) return [];
      return [{ positions: [copy.at, round].map((at) => [at, lane(agent)]), style: MERGED, look: 'dashed' }];
    }),
  );

/** A lane for each agent. A hop is drawn from the moment at which its sender first had the model. */
export function hopsScene(
  { journeys, rounds, dimension }: Journeys & { rounds: number; dimension: number },
  { n }: Host,
): PlotScene {
  const count = Math.min(n, MAX_AGENTS_SHOWN);
  const lane = (agent: number): number => count - 1 - agent;
  const end = Math.max(rounds, ROUNDS_SHOWN) + 1;
  const lines = journeys.flatMap(({ agent: origin, arrivals }) =>
    arrivals.flatMap(({ agent, from, at }): PlotLine[] => {
      const start = arrivals.find((arrival) => arrival.agent === from);
      if (!start) return [];
      const positions = [[start.at, lane(from)] as const, [at, lane(agent)] as const];
      return [{ positions, style: { label: '', colour: colourOf(origin) } }];
    }),
  );
  const points = journeys.flatMap(({ agent: origin, round, arrivals }): PlotPoint[] => {
    const name = `Agent ${origin}’s model of round ${round}`;
    const style = { label: '', colour: colourOf(origin) };
    return [
      {
        name,
        at: [round, lane(origin)],
        style: arrivals.length > 0 ? { ...style, glyph: String(origin) } : UNSENT,
        size: 'large',
        agent: origin,
      },
      ...arrivals
        .slice(1)
        .map(({ agent, at }): PlotPoint => ({ name, at: [at, lane(agent)], style, size: 'small' })),
    ];
  });
  return {
    kind: 'plot',
    label: HOPS_LABEL,
    caption:
      n > count
        ? `among the first ${count} of ${n} agents`
        : `each model hops from peer to peer${dimension === 1 ? '; its value x is beside it' : ''}`,
    x: { label: 'Round', range: [end - ROUNDS_SHOWN - 0.45, end] },
    y: {
      label: 'Agent',
      range: [-0.5, count - 0.5],
      categories: Array.from({ length: count }, (_, position) => String(lane(position))),
    },
    lines: [...linkMerges(journeys, lane), ...lines],
    points,
    landmarks: (dimension === 1 ? journeys : []).map(({ agent, round, firstWeight }) => ({
      at: [round - 0.22, lane(agent) + 0.05 * count],
      text: formatValue(firstWeight, 1),
    })),
  };
}
