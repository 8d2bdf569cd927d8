/** Turns a chart into a workflow. It has no numbers, so all are assumed, and each guess is marked and reported. */
import {
  type AssumableField,
  END,
  START,
  type Workflow,
  type WorkflowNode,
} from '../../engine/contract/workflow.ts';
import { listSome, quote } from '../report.ts';
import type { Link } from './diagram.ts';
import { type Flow, findFlow } from './flow.ts';
import type { Chart, ChartNode } from './flowchart.ts';
import { ASSUMED_TIME, ASSUMED_TOKENS, guessKinds, isWork, type NodeKind } from './kinds.ts';
import { guessRouting, type Routing } from './routing.ts';
import { AGENT_NAME, REPEAT_LIMIT, toWords } from './vocabulary.ts';
import { ASSUMED_REPEATS, boundLoops, findJoins, mapNodes, runsOut } from './wiring.ts';

const LISTED_NAMES = 12;

interface Reading extends ChartNode, Routing {
  name: string;
  kind: NodeKind;
}

function describeWork({ name, kind, isWide }: Reading): WorkflowNode {
  if (name === START) return {};
  if (kind === 'junction') return { instant: true };
  if (!isWork(kind)) return { instant: true, assumed: ['kind'] };
  const assumed: AssumableField[] =
    kind === 'tool' ? ['kind', 'seconds'] : ['kind', 'seconds', 'input', 'output'];
  if (isWide) assumed.push('copies');
  return {
    ...(isWide && { copies: 'width' }),
    ...(kind === 'tool' ? { tool: true } : ASSUMED_TOKENS),
    ...ASSUMED_TIME,
    assumed,
  };
}

function createNode(reading: Reading): WorkflowNode {
  const { next, guess, sideEffects } = reading;
  const { assumed: own = [], ...work } = describeWork(reading);
  const assumed = [...own];
  if (next.length > 1 && next.some(({ p }) => p === undefined)) assumed.push('next');
  if (guess || sideEffects.length > 0) assumed.push('routing');
  return { ...work, next, ...(assumed.length > 0 && { assumed }) };
}

/** A label such as "retry, max 3" replaces the assumed bound. */
const withStatedBounds = ({ next = [], ...node }: WorkflowNode): WorkflowNode => ({
  ...node,
  next: next.map((branch) => {
    const stated = REPEAT_LIMIT.exec(toWords(branch.label ?? ''))?.[1];
    return branch.atMost !== undefined && stated ? { ...branch, atMost: Number(stated) } : branch;
  }),
});

function listGuesses(
  chart: Chart,
  flow: Flow,
  readings: readonly Reading[],
  nodes: Workflow['nodes'],
): string[] {
  const line = (text: string, items: readonly string[]): string[] =>
    items.length > 0 ? [`${text}: ${listSome(items, LISTED_NAMES)}.`] : [];
  const named = (text: string, holds: (reading: Reading, node: WorkflowNode) => unknown): string[] =>
    line(
      text,
      readings.filter((reading) => holds(reading, nodes[reading.name])).map(({ name }) => name),
    );
  const linked = (text: string, links: readonly Link[]): string[] =>
    line(
      text,
      links.map(({ source, target }) => `${source} → ${target}`),
    );
  const stores = readings.filter(({ kind }) => kind === 'store').map(({ name }) => name);
  // No list of words can tell every input or output from a step, so the doubtful ones are named.
  const isOuter = (name: string): boolean =>
    flow.links.every(({ source, target }) => target !== name || source === START) ||
    flow.links.every(({ source, target }) => source !== name || target === END || stores.includes(target));
  const mayBeData = ({ name, kind, shape, words }: Reading): boolean =>
    kind === 'call' &&
    !chart.isLangGraph &&
    !AGENT_NAME.test(words) &&
    (isOuter(name) || shape === 'terminal' || shape === 'data');
  const hasCopies = Object.values(nodes).some(({ copies }) => copies);
  return [
    'Each node is assumed to be a model call, unless it is listed below. Select a node to change what is marked “Assumed”.',
    ...line(
      'Left out, because no path from the start leads there',
      [...chart.nodes.keys()].filter((name) => !Object.hasOwn(nodes, name)),
    ),
    ...line('Assumed to be the first node', flow.guessedEntry === undefined ? [] : [flow.guessedEntry]),
    ...named(
      `No link leaves its loop, so the run is assumed to end after ${ASSUMED_REPEATS} repeats`,
      (_, node) => runsOut(node),
    ),
    ...named('Assumed to take one arrow, not all', ({ guess }) => guess === 'one'),
    ...named('Assumed to take all arrows in parallel', ({ guess }) => guess === 'all'),
    ...named(
      'Assumed to call once per run, and to go on when the nodes that it calls return',
      ({ guess }) => guess === 'calls',
    ),
    ...linked(
      'Assumed to be side effects, which always run',
      readings.flatMap(({ sideEffects }) => sideEffects),
    ),
    ...linked('Assumed to be reads, which start nothing', flow.reads),
    ...linked('Assumed to be replies, which end the run', flow.replies),
    ...line(
      'Percentages that are assumed to be no probabilities',
      readings.flatMap(({ thresholds }) => thresholds.map(quote)),
    ),
    ...named('Assumed to be terminals, without work', ({ kind }) => kind === 'terminal'),
    ...named('Assumed to be stores or notes, without work', ({ kind }) => kind === 'store'),
    ...named('Assumed to be tools, without tokens', ({ kind }) => kind === 'tool'),
    ...named('Assumed to be model calls, though they may be inputs or outputs', mayBeData),
    ...named('Decisions that are assumed to be model calls', ({ shape }) => shape === 'decision'),
    ...named('Assumed to wait for the paths that meet there', (_, { join }) => join),
    ...named('Assumed to run as many copies as the width', (_, { copies }) => copies),
    ...(hasCopies
      ? []
      : [
          'No node has copies, so the width changes nothing. To choose one, select it and set Fan-out to Width.',
        ]),
  ];
}

export function createSkeleton(chart: Chart, warnings: string[]): Workflow {
  const kinds = guessKinds(chart);
  const flow = findFlow(chart, kinds);
  const reached = new Set([START, ...flow.links.map(({ target }) => target)]);
  const context = { ...chart, links: flow.links, kinds };
  const readings = [...chart.nodes]
    .filter(([name]) => reached.has(name))
    .map(
      ([name, node]): Reading => ({
        name,
        ...node,
        kind: kinds.get(name) ?? 'call',
        ...guessRouting(context, name, node),
      }),
    );
  if (readings.length === 1) throw new RangeError('no node follows the start; expected a link from it');
  const bounded = boundLoops(
    Object.fromEntries(readings.map((reading) => [reading.name, createNode(reading)])),
  );
  const joins = findJoins(bounded);
  const nodes = mapNodes(bounded, (node, name) => ({ ...withStatedBounds(node), join: joins.get(name) }));
  warnings.unshift(...listGuesses(chart, flow, readings, nodes));
  return { schedule: 'steps', joins: 'inclusive', nodes };
}
