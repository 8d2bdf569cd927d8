/** Tables of cooperative UCB's messages and of an agent's latest consensus step. No learner reads these records. */
import { formatFixed } from '../../../contract/format.ts';
import { degree } from '../../../contract/graph.ts';
import type { Host } from '../../../contract/host.ts';
import type { Detail } from '../../../contract/inspection.ts';
import type { MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import type { Context } from '../shared/algorithm.ts';
import { rowIndex } from '../shared/tableLayout.ts';
import { actionNames, MAX_ACTIONS_SHOWN, textCell, workingsScene } from '../shared/workings.ts';

/** Steps are recorded only for the first agents, and only if their messages fit the table. */
const MAX_AGENTS_RECORDED = 64;
const MAX_MESSAGES_SHOWN = 4;
/** With more neighbours, the rows would be too thin to read at every step. */
const MAX_NEIGHBOURS_SHOWN = 2;
const MAX_ESTIMATES_SHOWN = 50;

const RECEIVED: SceneStyle = { label: '', colour: 'pink', pale: true };
const RESULT: SceneStyle = { label: '', colour: 'purple', pale: true };

/** A neighbour's pull counts. All counts in this file are by arm, for state 0 only. */
interface ReceivedCounts {
  from: number;
  counts: Float64Array;
}

/** One consensus step: after = ownWeight × before + messageWeight × the sum of the received counts. */
interface Averaging {
  before: Float64Array;
  received: ReceivedCounts[];
  after: Float64Array;
  ownWeight: number;
  messageWeight: number;
}

interface AveragingLog {
  /** By recorded agent: the messages that await the next consensus step, and the latest step. */
  inboxes: (ReceivedCounts[] | undefined)[];
  averagings: (Averaging | undefined)[];
}

/** The log, and the fields of `CoopUcbMemory` that the picture reads. */
export interface ObservedAveraging extends AveragingLog {
  states: number;
  actions: number;
  count: Float64Array;
  receivedCount: Float64Array;
  receivedMessages: Float64Array;
  groupSize: Int32Array;
}

export const createAveragingLog = (): AveragingLog => ({ inboxes: [], averagings: [] });

const createObserver = (memory: ObservedAveraging, agent: number) => ({
  received(from: number, estimates: Readonly<Float64Array>): void {
    if (memory.receivedMessages[agent] > MAX_MESSAGES_SHOWN) return;
    (memory.inboxes[agent] ??= []).push({ from, counts: estimates.slice(0, memory.actions) });
  },
  /** Call it before the step changes the counts. */
  averaging(ownWeight: number, messageWeight: number): void {
    const row = rowIndex(memory, agent, 0);
    const received = memory.inboxes[agent]?.splice(0) ?? [];
    const before = memory.count.slice(row, row + memory.actions);
    const after = before.map(
      (count, arm) => ownWeight * count + messageWeight * memory.receivedCount[row + arm],
    );
    // A step with more messages than the inbox keeps is not shown, because its rows would not add up.
    const isComplete = received.length === memory.receivedMessages[agent];
    memory.averagings[agent] = isComplete ? { before, received, after, ownWeight, messageWeight } : undefined;
  },
  reset(): void {
    memory.inboxes[agent] = undefined;
    memory.averagings[agent] = undefined;
  },
});

/**
 * Records an agent's consensus steps. Undefined if the run is not recorded, or the agent is not one of the
 * first.
 */
export const observeAveraging = (memory: ObservedAveraging, { log }: Host, agent: number) =>
  log && agent < MAX_AGENTS_RECORDED ? createObserver(memory, agent) : undefined;

function averagingScene(step: Averaging, agent: number, columns: readonly string[]): MatrixScene {
  const row = (label: string, counts: Float64Array, style?: SceneStyle): MatrixScene['rows'][number] => ({
    label,
    cells: Array.from(counts, (count) => textCell(formatFixed(count), style)),
  });
  const weight = formatFixed(step.messageWeight);
  return workingsScene({
    label: `Agent ${agent} averages with its neighbours`,
    caption: 'pull counts; rewards are averaged alike',
    columns,
    rows: [
      row(`Its own × ${formatFixed(step.ownWeight)}`, step.before),
      ...step.received
        .toSorted((a, b) => a.from - b.from)
        .map(({ from, counts }) => row(`+ from agent ${from} × ${weight}`, counts, RECEIVED)),
      row('= its new count', step.after, RESULT),
    ],
  });
}

/** The latest consensus step, or else the pulls that the agent knows of. */
export function coopUcbScene(
  memory: ObservedAveraging,
  { host, play, values }: Context<{ mixing: number }>,
  agent: number,
): MatrixScene | null {
  const ownPulls = host.policy(agent, Int32Array.of(0))?.counts;
  if (!ownPulls || memory.actions > MAX_ACTIONS_SHOWN) return null;
  const averaging = memory.averagings.at(agent);
  if (averaging && values.mixing > 0 && degree(host.graph, agent) <= MAX_NEIGHBOURS_SHOWN)
    return averagingScene(averaging, agent, actionNames(play));
  const neighbours = values.mixing === 0 ? 0 : degree(host.graph, agent);
  const row = rowIndex(memory, agent, 0);
  const group = memory.groupSize[agent];
  // `count` estimates the pulls per agent.
  const pooled = Array.from(ownPulls, (_, arm) => Math.round(group * memory.count[row + arm]));
  return workingsScene({
    label: `Pulls that agent ${agent} knows of`,
    caption: `it averages counts and rewards with ${neighbours} ${neighbours === 1 ? 'neighbour' : 'neighbours'}`,
    columns: actionNames(play),
    rows: [
      { label: 'Its own', cells: Array.from(ownPulls, (pulls) => textCell(String(pulls))) },
      { label: `Estimate for all ${group}`, cells: pooled.map((pulls) => textCell(String(pulls))) },
    ],
  });
}

/** A message for the inspector. Its first half holds pull counts, and its second half reward sums. */
export function describeEstimates(estimates: Readonly<Float64Array>): Detail[] {
  const width = estimates.length / 2;
  const counts = estimates.subarray(0, Math.min(width, MAX_ESTIMATES_SHOWN));
  const rows = Array.from(counts, (pulls, i) => [
    i + 1,
    pulls,
    pulls > 0 ? estimates[width + i] / pulls : 'untried',
  ]);
  return [
    { label: 'Estimates by context and arm', columns: ['Entry', 'Pulls per agent', 'Mean reward'], rows },
  ];
}
