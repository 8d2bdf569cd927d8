/**
 * Places workers, managers and the orchestrator in columns from left to right, and links each to its superior.
 * `replay.orchestrator` is negative if there is none. A `Draft` is the animation under construction (see
 * ../script.ts), and a `Cast` is a group of placed agents, here one column (see ../cast.ts).
 */
import { range, sort, group, mean } from 'd3';
import type { TaskReplay } from '../../../../../engine/contract/replay.ts';
import { type Cast, columnBox, labelModel, placeAgents } from '../cast.ts';
import { bow, curve, type Route, shift } from '../routes.ts';
import { addLabel, addLink, type Draft } from '../script.ts';
import type { Ends } from '../trays.ts';

/** Between the tiles beside the workers and whoever they report to. */
const LINK_ROOM = 24;
const BEND_WIDTH = 72;

/** An orchestrator that only hands out steps by their skill stands before the workers. One that checks stands after. */
export const isDispatching = ({ specialties, reviews, managers, orchestrator }: TaskReplay): boolean =>
  orchestrator >= 0 && specialties !== undefined && reviews.length === 0 && !managers?.some(Boolean);

export interface Tree {
  workers: Cast;
  /** The free width to the right of the workers. */
  deskWidth: number;
  /** The column that an agent is in. */
  castOf(agent: number): Cast;
  /** The route of a message between two agents. */
  between(from: number, to: number): Route;
  /** The route of a step from the task to a worker. */
  toWorker(agent: number): Route;
}

/** Who reports to whom. */
interface Hierarchy {
  /** Every agent but the orchestrator. */
  members: number[];
  /** The agents without subordinates, in the order in which they are drawn. */
  workers: number[];
  /** The agents that have subordinates, by depth: the orchestrator, then each level of managers. */
  levels: number[][];
  superiorOf(agent: number): number;
  workersUnder(agent: number): number[];
}

export function addTree(draft: Draft, ends: Ends): Tree {
  const { orchestrator } = draft.replay;
  const hierarchy = readHierarchy(draft);
  const { members, levels } = hierarchy;
  const { workers, castOf } = placeColumns(draft, ends, hierarchy);
  const between = (from: number, to: number): Route => routeBetween(castOf, from, to);

  const dispatches = isDispatching(draft.replay);
  const toWorker = (agent: number): Route =>
    dispatches ? [ends.start, ...between(orchestrator, agent)] : curve(ends.start, workers.entry(agent));

  if (dispatches) addLink(draft, 'dotted', [ends.start, castOf(orchestrator).entry(orchestrator)]);
  else for (const agent of hierarchy.workers) addLink(draft, 'dotted', toWorker(agent));
  if (dispatches || orchestrator < 0)
    for (const agent of hierarchy.workers) addLink(draft, 'dotted', curve(workers.exit(agent), ends.end));
  if (orchestrator < 0) labelModel(draft, workers);
  else {
    for (const agent of members) addLink(draft, 'solid', between(agent, hierarchy.superiorOf(agent)));
    if (!dispatches) addLink(draft, 'dotted', [castOf(orchestrator).exit(orchestrator), ends.end]);
    labelOrchestrator(draft, castOf(orchestrator), levels.length > 1);
  }
  const lowestLevel = dispatches ? undefined : levels.at(-1);
  const deskRight = lowestLevel ? castOf(lowestLevel[0]).bounds.x - LINK_ROOM : ends.end.x;
  const deskWidth = deskRight - workers.bounds.x - workers.bounds.width;
  return { workers, castOf, between, toWorker, deskWidth };
}

function readHierarchy({ replay }: Draft): Hierarchy {
  const { orchestrator, managers } = replay;
  const members = range(replay.agents).filter((agent) => agent !== orchestrator);
  const superiorOf = (agent: number): number => managers?.[agent] || orchestrator;
  const subordinates = group(orchestrator < 0 ? [] : members, superiorOf);
  const workersUnder = (agent: number): number[] => subordinates.get(agent)?.flatMap(workersUnder) ?? [agent];
  const depthOf = (agent: number): number => (agent === orchestrator ? 0 : 1 + depthOf(superiorOf(agent)));
  const superiorsByDepth = group([...subordinates.keys()], depthOf);
  const levels = sort(superiorsByDepth, ([depth]) => depth).map(([, level]) => sort(level));
  const workers = orchestrator < 0 ? members : workersUnder(orchestrator);
  return { members, workers, levels, superiorOf, workersUnder };
}

/** Adds a column for the workers and one for each level. A superior stands at the mean height of its workers. */
function placeColumns(draft: Draft, ends: Ends, hierarchy: Hierarchy): Pick<Tree, 'workers' | 'castOf'> {
  const { levels } = hierarchy;
  const width = ends.end.x - ends.start.x;
  // The columns of the workers and of the orchestrator, as shares of the way from the task to the answer.
  const hasManagers = levels.length > 1;
  const flatWorkerShare = draft.isNarrow ? 0.2 : 0.17;
  const usualShares = hasManagers ? [0.15, 0.84] : [flatWorkerShare, 0.82];
  const dispatchShares = draft.isNarrow ? [0.64, 0.27] : [0.78, 0.33];
  const [workerShare, orchestratorShare] = isDispatching(draft.replay) ? dispatchShares : usualShares;
  const levelShare = Math.abs(orchestratorShare - workerShare) / levels.length;

  const prefix = draft.replay.orchestrator < 0 ? undefined : 'W';
  const workerBox = columnBox(draft, ends.xAt(workerShare), width * 0.22);
  const workers = placeAgents(draft, hierarchy.workers, workerBox, { prefix });
  const heightOf = (agent: number): number =>
    mean(hierarchy.workersUnder(agent), (worker) => workers.centre(worker).y) ?? draft.axis;
  const orchestratorRadius = draft.isNarrow ? 15 : 18;
  const managerRadius = Math.min(10, width * levelShare * 0.25);
  const superiorCasts = new Map<number, Cast>();
  for (const [depth, level] of levels.entries()) {
    const box = columnBox(draft, ends.xAt(orchestratorShare - depth * levelShare), width * levelShare * 0.4);
    const cast = placeAgents(draft, level, box, {
      decides: true,
      maxRadius: depth > 0 ? managerRadius : orchestratorRadius,
      heightOf: workers.isCrowd ? undefined : heightOf,
    });
    for (const agent of level) superiorCasts.set(agent, cast);
  }
  return { workers, castOf: (agent) => superiorCasts.get(agent) ?? workers };
}

/** A curve between two columns, or an arc to the left within one column. */
function routeBetween(castOf: (agent: number) => Cast, sender: number, recipient: number): Route {
  const [source, target] = [castOf(sender), castOf(recipient)];
  if (source === target) {
    const [start, end] = [source.entry(sender), target.entry(recipient)];
    return bow(start, end, { x: -10 - Math.abs(start.y - end.y) / 5, y: 0 });
  }
  if (source.bounds.x >= target.bounds.x) return routeBetween(castOf, recipient, sender).toReversed();
  const [start, end] = [source.exit(sender), target.entry(recipient)];
  // A long link first runs level, along the row of tiles beside its worker.
  const levelLength = source.isCrowd ? 0 : end.x - start.x - BEND_WIDTH;
  return levelLength > 0 ? [start, ...curve(shift(start, levelLength), end)] : curve(start, end);
}

function labelOrchestrator(draft: Draft, { bounds }: Cast, hasManagers: boolean): void {
  const { area, isNarrow, replay } = draft;
  const at = { x: bounds.x + bounds.width / 2 - (isNarrow ? 8 : 0), y: bounds.y + bounds.height + 13 };
  addLabel(draft, 'Orchestrator', at, { tone: isNarrow ? 'soft' : 'ink' });
  const job = replay.reviews.length > 0 && !hasManagers ? 'checks' : 'assigns';
  if (!isNarrow && at.y + 22 <= area.y + area.height) addLabel(draft, job, shift(at, 0, 15));
}
