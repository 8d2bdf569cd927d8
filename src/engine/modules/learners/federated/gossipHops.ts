/**
 * Records and draws how gossip learning's models travel from agent to agent. No learner reads these records.
 */
import type { Host } from '../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import { formatValue } from '../shared/workings.ts';
import { agentModel, type ModelState } from './shared/models.ts';
import { observeRound } from './shared/trace.ts';

export const HOPS_LABEL = 'How the models travel';

const MAX_AGENTS_SHOWN = 8;
const ROUNDS_SHOWN = 3;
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
  merged: readonly { origin: number; round: number }[];
  /**
   * When it first reached each agent, in rounds. If it was sent, the first entry is the agent that trained
   * it.
   */
  arrivals: { agent: number; from: number; at: number }[];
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
  merged(received: Journey['merged'], models: readonly ArrayLike<number>[]): void;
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
  let merged: Journey['merged'] = [];
  return {
    merged(received, models) {
      merged = received.map(({ origin, round }) => ({ origin, round }));
      moves.merged(
        merged.map(({ origin, round }, i) => ({ from: origin, round, model: models[i] })),
        own,
      );
    },
    trained() {
      recordTraining(state, host, { agent, round: state.rounds, firstWeight: own[0], merged });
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
): { arrived(origin: number, round: number, from: number): void } | undefined {
  if (!isShown(host, agent)) return undefined;
  const at = rounds + (host.now - roundAt) / periodSeconds;
  return {
    arrived: (origin, round, from) =>
      findJourney(journeys, origin, round)?.arrivals.push({ agent, from, at }),
  };
}

/** A dashed line from each model's arrival at an agent to the model that the agent merged it into. */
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

const linkHops = (journeys: readonly Journey[], lane: (agent: number) => number): PlotLine[] =>
  journeys.flatMap(({ arrivals }) =>
    arrivals.flatMap(({ agent, from, at }): PlotLine[] => {
      const start = arrivals.find((arrival) => arrival.agent === from);
      if (!start) return [];
      const positions = [[start.at, lane(from)] as const, [at, lane(agent)] as const];
      return [{ positions, style: HOP }];
    }),
  );

/** Time runs to the right, in one row (lane) per agent. A hop starts when its sender first had the model. */
export function hopsScene(
  { journeys, rounds, dimension }: Journeys & { rounds: number; dimension: number },
  { n }: Host,
): PlotScene {
  const count = Math.min(n, MAX_AGENTS_SHOWN);
  const lane = (agent: number): number => count - 1 - agent;
  const end = Math.max(rounds, ROUNDS_SHOWN) + 1;
  const hops = linkHops(journeys, lane);
  const points = journeys.flatMap(({ agent: origin, round, arrivals, firstWeight }): PlotPoint[] => {
    const name = `Agent ${origin}’s model of round ${round}`;
    const style = { ...HOP, label: '' };
    const text = dimension === 1 ? formatValue(firstWeight, 1) : undefined;
    return [
      {
        name,
        at: [round, lane(origin)],
        style: arrivals.length > 0 ? SENT : UNSENT,
        text,
        size: 'node',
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
        : `each model hops from peer to peer${dimension === 1 ? '; the number is its parameter x' : ''}`,
    x: { label: 'Round', isInteger: true, range: [end - ROUNDS_SHOWN - 0.45, end] },
    y: {
      label: 'Agent',
      range: [-0.5, count - 0.5],
      categories: Array.from({ length: count }, (_, position) => String(lane(position))),
    },
    lines: [...linkMerges(journeys, lane), ...hops],
    points,
  };
}
