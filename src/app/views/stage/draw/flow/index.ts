/** The stage with many tasks at once. One enters with each beat, and they cross the team's graph in turn. */
import { greatest, sum } from 'd3';
import { type TaskFlow, type TaskReplay, teamOf } from '../../../../../engine/contract/replay.ts';
import type { Marks } from '../../../drawing/draw/marks.ts';
import type { Size } from '../../../drawing/draw/surface.ts';
import { layOutEnds } from '../ends.ts';
import { type Branch, namesCause } from '../figures.ts';
import { isNarrowStage, layOutRows, type StageRow } from '../rows.ts';
import type { Script } from '../script.ts';
import { drawCase } from './cases.ts';
import { layOutChain } from './chain.ts';
import { layOutFan } from './fan.ts';
import { findLatest, type Graph, type Pane, ramp } from './pane.ts';

const USUAL_RIVER = 76;
const MAX_ROWS = 2;
const MAX_PARTS = 30;
const MAX_AGENTS = { chain: 8, fan: 17 };
/** No graph has more legs. */
export const MAX_TASKS_IN_SIGHT = MAX_AGENTS.chain + 1;
/** A chain's row is higher, since tasks fall out of it. */
const CHAIN_WEIGHT = 1.75;
/** In beats: how long a task moves, and by how much the last one starts after the first. */
const [MOVE, STAGGER] = [0.4, 0.35];
/** From this share of a beat on, no task moves. */
export const AT_REST = MOVE + STAGGER;

export interface PlannedRow extends StageRow {
  script?: Script;
  /** Only while tasks flow. */
  flowing?: { team: TaskReplay; graph: Graph };
}

const isChain = ({ links, agents }: TaskReplay): boolean => links === 'line' && agents > 1;

function suitsFlow(team: TaskReplay): boolean {
  const { agents, steps, links, rule, isRelay, models, managers, dishonest } = team;
  if (isRelay || models || managers || dishonest.length > 0) return false;
  if (steps.length === 1 || steps.length > MAX_PARTS) return false;
  const worksTogether = links !== undefined || rule === 'join' || rule === 'vote';
  return agents === 1 || (worksTogether && agents <= MAX_AGENTS[isChain(team) ? 'chain' : 'fan']);
}

/** `tasks` has any task of each run, or null while that is unknown. */
export const canFlow = (tasks: readonly (TaskReplay | null)[]): boolean =>
  tasks.length <= MAX_ROWS && tasks.some(Boolean) && tasks.every((task) => !task || suitsFlow(teamOf(task)));

export function layOutFlow(tasks: readonly TaskReplay[], size: Size): PlannedRow[] {
  const teams = tasks.map(teamOf);
  const isAlone = ({ agents }: TaskReplay): boolean => agents === 1;
  const weights = teams.map((team) => (isChain(team) && teams.some(isAlone) ? CHAIN_WEIGHT : 1));
  const namesShare = isNarrowStage(size.width) ? 0.4 : 0.335;
  const width = size.width * (teams.some(isChain) ? 0.72 : 1) * namesShare;
  return layOutRows(weights, size).map((room, i) => {
    const team = teams[i];
    const row = {
      ...room,
      riverWidth: USUAL_RIVER * room.unit,
      shore: { ...room.shore, x: size.width - width, width },
    };
    // A chain's river runs along the top of its row.
    if (isChain(team)) row.shore.height *= 0.7;
    const graph = (isChain(team) ? layOutChain : layOutFan)(team, row);
    const { discs, pills, outlet } = graph;
    const script = {
      discs,
      pills,
      links: [],
      trays: [],
      tiles: [],
      dots: [],
      bars: [],
      labels: [],
      omitted: [],
    };
    return { ...row, outlet, script, flowing: { team, graph } };
  });
}

const countSolved = (branches: readonly Branch[]): number =>
  sum(branches, ({ kind, outcome }) => (kind === 'right' || kind === 'saved' ? outcome.percent : 0));

/** A pane keeps a case of its largest cause. Specialists keep a success, while they lead all `compared` runs. */
export function planPane(
  row: PlannedRow,
  branches: readonly Branch[],
  compared: readonly (readonly Branch[])[],
  flow?: TaskFlow,
): Pane {
  if (!row.flowing || !flow) return { ends: layOutEnds(row, branches) };
  const isLeading = compared.every((other) => countSolved(other) <= countSolved(branches));
  const drained = isChain(row.flowing.team)
    ? branches.find(({ outcome }) => outcome.has === 'stateLost')
    : undefined;
  const kept =
    isLeading && flow.matchedShare > 0.5
      ? branches.at(0)
      : greatest(branches.filter(namesCause), ({ outcome }) => outcome.percent);
  const keptTask = kept && findLatest(flow.groups, kept.outcome);
  return { ends: layOutEnds(row, branches, { kept, drained }), flow, keptTask, drained };
}

/** A task of another team does not fit the graph. */
const fitsTeam = (task: TaskReplay, team: TaskReplay): boolean =>
  task.agents === team.agents && teamOf(task).links === team.links;

/** The flowing task that reaches an agent in the present beat, if one does. */
export function findTaskAt({ flowing }: PlannedRow, { flow }: Pane, agent: number): TaskReplay | undefined {
  const task = flowing && flow?.sample.at(-1 - flowing.graph.legOf(agent));
  return task && fitsTeam(task, flowing.team) ? task : undefined;
}

/** Draws what lies under the agents. `beats` have passed since the last task of the sample entered. */
export function paintFlow(
  marks: Marks,
  { flowing }: PlannedRow,
  pane: Pane,
  beats: number,
  alive?: Uint8Array,
): void {
  if (!flowing) return;
  const { graph, team } = flowing;
  const isDown = (agent: number): boolean => alive?.[agent] === 0;
  graph.drawStill(marks, pane);
  if (pane.keptTask) for (const end of pane.ends) drawCase(marks, end, pane.keptTask);
  for (const [earlier, task] of (pane.flow?.sample.toReversed() ?? []).entries()) {
    const age = beats + earlier;
    const leg = Math.floor(age);
    // The task in front moves first, which frees its place.
    const start = STAGGER * (1 - leg / (graph.legs - 1));
    const progress = leg + ramp(age - leg, start, start + MOVE);
    if (task && progress > 0 && progress < graph.legs && fitsTeam(task, team))
      graph.drawMoving(marks, pane, task, { progress, age, isDown });
  }
}
