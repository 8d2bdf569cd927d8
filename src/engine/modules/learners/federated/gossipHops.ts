/**
 * Records and draws how gossip learning's models travel from agent to agent. No learner reads these records.
 */
import { formatFixed } from '../../../contract/format.ts';
import type { Host } from '../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import { agentModel, type ModelState } from './shared/models.ts';
import { observeRound } from './shared/trace.ts';

export const HOPS_LABEL = 'How the models travel';

const MAX_AGENTS_SHOWN = 8;
const ROUNDS_SHOWN = 3;
/** In rounds: room for the discs of the oldest round. */
const LEFT_MARGIN = 0.45;
const SENT: SceneStyle = { label: 'Model, trained and sent', colour: 'blue' };
const UNSENT: SceneStyle = { label: 'Not sent', colour: 'grey', pale: true };
const HOP: SceneStyle = { label: 'Hop to a peer', colour: 'pink' };
const MERGED: SceneStyle = { label: 'Merged into the next model', colour: 'blue', pale: true };

/** The model that an agent trained in a round. */
interface Journey {
  agent: number;
  round: number;
  firstWeight: number;
  /** The peers' models that went into it. */
  sources: readonly { origin: number; round: number }[];
  /** When it first reached each agent, in rounds. If it was sent, the first entry is the agent that trained it. */
  arrivals: { agent: number; sender: number; time: number }[];
}

export interface Journeys {
  /** The models of the latest rounds. Empty unless the run is recorded. */
  journeys: Journey[];
  /** When the latest round began, in simulated seconds. */
  roundAt: number;
}

const isShown = ({ log }: Host, agent: number): boolean => log !== null && agent < MAX_AGENTS_SHOWN;

const findJourney = (journeys: readonly Journey[], origin: number, round: number): Journey | undefined =>
  journeys.find((one) => one.agent === origin && one.round === round);

function recordTraining(state: Journeys, host: Host, model: Omit<Journey, 'arrivals'>): void {
  if (!isShown(host, model.agent)) return;
  state.journeys = state.journeys.filter(({ round }) => round > model.round - ROUNDS_SHOWN);
  state.journeys.push({ ...model, arrivals: [] });
}

interface GossipObserver {
  merged(received: Journey['sources'], models: readonly ArrayLike<number>[]): void;
  trained(): void;
}

/** Follows one agent through a round. Call it before the merge. The observer is absent in studies. */
export function observeGossip(
  state: Journeys & ModelState,
  host: Host,
  agent: number,
): GossipObserver | undefined {
  const own = agentModel(state, agent);
  // `state.rounds` already counts this round, which the trace draws from `rounds - 1` to `rounds`.
  const moves = observeRound(state.trace, host, agent, state.rounds - 1, own);
  if (!moves) return undefined;
  let sources: Journey['sources'] = [];
  return {
    merged(received, models) {
      sources = received.map(({ origin, round }) => ({ origin, round }));
      moves.merged(
        sources.map(({ origin, round }, i) => ({ from: origin, round, model: models[i] })),
        own,
      );
    },
    trained() {
      recordTraining(state, host, { agent, round: state.rounds, firstWeight: own[0], sources });
      moves.trained(own);
    },
  };
}

/** The observer is absent in studies, and for agents that are not shown. */
export function observeArrivals(
  { journeys, rounds, roundAt }: Journeys & ModelState,
  host: Host,
  periodSeconds: number,
  agent: number,
): { arrived(origin: number, round: number, sender: number): void } | undefined {
  if (!isShown(host, agent)) return undefined;
  const time = rounds + (host.now - roundAt) / periodSeconds;
  return {
    arrived: (origin, round, sender) =>
      findJourney(journeys, origin, round)?.arrivals.push({ agent, sender, time }),
  };
}

/** The height of an agent's row in the plot. */
type Lane = (agent: number) => number;

const findArrival = (journey: Journey | undefined, agent: number) =>
  journey?.arrivals.find((arrival) => arrival.agent === agent);

/** A dashed line from each model's arrival at an agent to the model that the agent merged it into. */
function linkMerges(journeys: readonly Journey[], lane: Lane): PlotLine[] {
  const lines: PlotLine[] = [];
  for (const { agent, round, sources } of journeys)
    for (const source of sources) {
      const arrival = findArrival(findJourney(journeys, source.origin, source.round), agent);
      if (!arrival) continue;
      const positions = [[arrival.time, lane(agent)] as const, [round, lane(agent)] as const];
      lines.push({ positions, style: MERGED, look: 'dashed' });
    }
  return lines;
}

function linkHops(journeys: readonly Journey[], lane: Lane): PlotLine[] {
  const lines: PlotLine[] = [];
  for (const journey of journeys)
    for (const { agent, sender, time } of journey.arrivals) {
      const start = findArrival(journey, sender);
      if (!start) continue;
      const positions = [[start.time, lane(sender)] as const, [time, lane(agent)] as const];
      lines.push({ positions, style: HOP });
    }
  return lines;
}

/** A large disc where the model was trained, and a dot for its arrival at each peer. */
function markJourney(
  { agent: origin, round, arrivals, firstWeight }: Journey,
  lane: Lane,
  dimension: number,
): PlotPoint[] {
  const name = `Agent ${origin}’s model of round ${round}`;
  const disc: PlotPoint = {
    name,
    at: [round, lane(origin)],
    style: arrivals.length > 0 ? SENT : UNSENT,
    text: dimension === 1 ? formatFixed(firstWeight, 1) : undefined,
    size: 'node',
    agent: origin,
  };
  const style = { ...HOP, label: '' };
  const dots = arrivals
    .slice(1)
    .map(({ agent, time }): PlotPoint => ({ name, at: [time, lane(agent)], style, size: 'small' }));
  return [disc, ...dots];
}

/** Time runs to the right, in one row (lane) per agent. A hop starts when its sender first had the model. */
export function hopsScene(
  { journeys, rounds, dimension }: Journeys & { rounds: number; dimension: number },
  { n }: Host,
): PlotScene {
  const count = Math.min(n, MAX_AGENTS_SHOWN);
  const lane = (agent: number): number => count - 1 - agent;
  const end = Math.max(rounds, ROUNDS_SHOWN) + 1;
  return {
    kind: 'plot',
    label: HOPS_LABEL,
    caption:
      n > count
        ? `among the first ${count} of ${n} agents`
        : `each model hops from peer to peer${dimension === 1 ? '; the number is its parameter x' : ''}`,
    x: { label: 'Round', isInteger: true, range: [end - ROUNDS_SHOWN - LEFT_MARGIN, end] },
    y: {
      label: 'Agent',
      range: [-0.5, count - 0.5],
      categories: Array.from({ length: count }, (_, position) => String(lane(position))),
    },
    lines: [...linkMerges(journeys, lane), ...linkHops(journeys, lane)],
    points: journeys.flatMap((journey) => markJourney(journey, lane, dimension)),
  };
}
