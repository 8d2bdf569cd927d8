/** Places workers, managers and the orchestrator from left to right, on their reporting lines. */
import { range, sort, group, mean } from 'd3';
import { type Cast, columnBox, labelModel, placeAgents } from '../cast.ts';
import { bow, curve, type Route, shift } from '../routes.ts';
import { addLabel, addLink, type Draft } from '../script.ts';
import type { Ends } from '../trays.ts';

/** Between the tiles beside the workers and whoever they report to. */
const LINK_ROOM = 24;

export interface Tree {
  workers: Cast;
  /** The free width to the right of the workers. */
  deskWidth: number;
  /** The column that an agent is in. */
  castOf(agent: number): Cast;
  /** The route of a message between two agents. */
  between(from: number, to: number): Route;
}

export function addTree(draft: Draft, ends: Ends): Tree {
  const { replay, isNarrow } = draft;
  const { orchestrator, managers } = replay;
  const others = range(replay.agents).filter((agent) => agent !== orchestrator);
  const parentOf = (agent: number): number => managers?.[agent] || orchestrator;
  const children = group(orchestrator < 0 ? [] : others, parentOf);
  const listLeaves = (agent: number): number[] => children.get(agent)?.flatMap(listLeaves) ?? [agent];
  const depthOf = (agent: number): number => (agent === orchestrator ? 0 : 1 + depthOf(parentOf(agent)));
  // The agents that have subordinates, by depth: the orchestrator, then each level of managers.
  const levels = sort(group([...children.keys()], depthOf), ([depth]) => depth).map(([, level]) =>
    sort(level),
  );
  const span = ends.end.x - ends.start.x;
  // The columns of the workers and of the orchestrator, as shares of the way from the task to the answer.
  const [workerShare, orchestratorShare] = levels.length > 1 ? [0.15, 0.84] : [isNarrow ? 0.2 : 0.17, 0.82];
  const leaves = orchestrator < 0 ? others : listLeaves(orchestrator);
  const prefix = orchestrator < 0 ? undefined : 'W';
  const workers = placeAgents(draft, leaves, columnBox(draft, ends.xAt(workerShare), span * 0.22), {
    prefix,
  });
  const casts = new Map(leaves.map((agent) => [agent, workers]));
  const gap = (orchestratorShare - workerShare) / levels.length;
  for (const [depth, level] of levels.entries()) {
    const heightOf = (agent: number) =>
      mean(listLeaves(agent), (leaf) => workers.centre(leaf).y) ?? draft.axis;
    const box = columnBox(draft, ends.xAt(orchestratorShare - depth * gap), span * gap * 0.4);
    const orchestratorRadius = isNarrow ? 15 : 18;
    const maxRadius = depth > 0 ? Math.min(10, span * gap * 0.25) : orchestratorRadius;
    const cast = placeAgents(draft, level, box, {
      decides: true,
      maxRadius,
      heightOf: workers.isCrowd ? undefined : heightOf,
    });
    for (const agent of level) casts.set(agent, cast);
  }
  const castOf = (agent: number): Cast => casts.get(agent) ?? workers;
  const between = (from: number, to: number): Route => {
    const [a, b] = [castOf(from), castOf(to)];
    if (a === b)
      return bow(a.entry(from), b.entry(to), {
        x: -10 - Math.abs(a.entry(from).y - b.entry(to).y) / 5,
        y: 0,
      });
    return a.bounds.x < b.bounds.x ? curve(a.exit(from), b.entry(to)) : between(to, from).toReversed();
  };
  for (const agent of leaves) addLink(draft, 'dotted', curve(ends.start, workers.entry(agent)));
  if (orchestrator < 0) {
    for (const agent of leaves) addLink(draft, 'dotted', curve(workers.exit(agent), ends.end));
    labelModel(draft, workers);
  } else {
    for (const agent of others) addLink(draft, 'solid', between(agent, parentOf(agent)));
    addLink(draft, 'dotted', [castOf(orchestrator).exit(orchestrator), ends.end]);
    labelOrchestrator(draft, castOf(orchestrator), levels.length > 1);
  }
  const next = levels.length > 0 ? castOf(levels[levels.length - 1][0]).bounds.x - LINK_ROOM : ends.end.x;
  return { workers, castOf, between, deskWidth: next - workers.bounds.x - workers.bounds.width };
}

function labelOrchestrator(draft: Draft, { bounds }: Cast, hasManagers: boolean): void {
  const { area, isNarrow, replay } = draft;
  const at = { x: bounds.x + bounds.width / 2 - (isNarrow ? 8 : 0), y: bounds.y + bounds.height + 13 };
  addLabel(draft, 'Orchestrator', at, { tone: isNarrow ? 'soft' : 'ink' });
  const job = replay.reviews.length > 0 && !hasManagers ? 'checks' : 'assigns';
  if (!isNarrow && at.y + 22 <= area.y + area.height) addLabel(draft, job, shift(at, 0, 15));
}
