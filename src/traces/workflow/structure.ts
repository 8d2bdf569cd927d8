/** Learns which nodes follow which, with the probabilities of branches and the bounds of loops. */
import { group, max, rollup, sum } from 'd3';
import { type Branch, END, START, type Workflow } from '../../engine/contract/workflow.ts';
import { createNamer, findLoopBranches } from '../../input/workflow/shape.ts';
import { getOrCreate, round } from '../values.ts';
import { type RecordedRun, type Visit, visitsOf } from './runs.ts';

const CHOICE_ITERATIONS = 200;

export interface Structure {
  /** By node, in order of first appearance, from `START` on. */
  next: Map<string, Branch[]>;
  joins: Map<string, string[]>;
  /** The nodes for which the traces allow several predecessors, with those. */
  ambiguous: Map<string, string[]>;
  /** Nodes without work, each of which joins several others and then draws one branch for them all. */
  junctions: string[];
}

type Edges = Omit<Structure, 'next'> & { choices: Choice[] };

/** One visit's choice of a branch. */
interface Choice {
  node: string;
  run: number;
  targets: string[];
}

/** The nodes of each step, with `START` before them. */
const stepNodes = ({ steps }: RecordedRun): string[][] => [
  [START],
  ...steps.map((step) => step.map(({ node }) => node)),
];

/**
 * Whether all sources of a join have run since the node's previous visit. The trigger alone does not show it,
 * because LangGraph for Python lists all triggers of a node, fired or not.
 */
function isJoined(
  node: string,
  sources: readonly string[] | undefined,
  path: readonly string[][],
  at: number,
): boolean {
  if (!sources) return false;
  const before = path.slice(0, at);
  const previous = before.findLastIndex((step) => step.includes(node));
  const since = before.slice(Math.max(0, previous)).flat();
  return sources.every((source) => since.includes(source));
}

/** The share of the steps with `from` whose next step has `to`. */
function countSuccessions(paths: readonly string[][][]): (from: string, to: string) => number {
  const followers = new Map<string, string[][]>();
  for (const path of paths)
    for (const [index, step] of path.slice(0, -1).entries())
      for (const node of step) getOrCreate(followers, node, () => []).push(path[index + 1]);
  const shares = new Map<string, number>();
  return (from, to) =>
    getOrCreate(shares, `${from}\n${to}`, () => {
      const steps = followers.get(from) ?? [];
      return steps.filter((step) => step.includes(to)).length / steps.length;
    });
}

/** Timing cannot show a join where every step waits for the whole previous one, but LangGraph's triggers name it. */
function findStatedJoins(visits: readonly Visit[]): Map<string, string[]> {
  const nodes = new Map(visits.map(({ stated, node }) => [stated?.node, node]));
  const joins = new Map<string, string[]>();
  for (const { stated, node } of visits) {
    const trigger = stated?.triggers.find((one) => one.startsWith('join:'));
    const named = trigger?.split(':')[1].split('+') ?? [];
    const sources = named.flatMap((source) => nodes.get(source) ?? []);
    if (named.length > 1 && sources.length === named.length) joins.set(node, sources);
  }
  return joins;
}

function findStepEdges(runs: readonly RecordedRun[]): Edges {
  const joins = findStatedJoins(runs.flatMap(visitsOf));
  const ambiguous = new Map<string, string[]>();
  // Nothing is known about what would have followed the last step of a failed run.
  const paths = runs.map((run) => (run.hasFailed ? stepNodes(run) : [...stepNodes(run), []]));
  const shareOf = countSuccessions(paths);
  const joinsOf = (source: string): string[] =>
    [...joins].flatMap(([node, sources]) => (sources.includes(source) ? node : []));

  function findPredecessors(node: string, previous: readonly string[]): string[] {
    const best = max(previous, (from) => shareOf(from, node));
    const likeliest = previous.filter((from) => shareOf(from, node) === best).toSorted();
    const withoutJoin = likeliest.filter((from) => joinsOf(from).length === 0);
    const candidates = withoutJoin.length > 0 ? withoutJoin : likeliest;
    if (best === 1) return candidates;
    if (candidates.length > 1) ambiguous.set(node, candidates);
    // If several nodes each drew the same branch, it would be taken too often.
    return candidates.slice(0, 1);
  }

  const choices = paths.flatMap((path, run) =>
    path.slice(0, -1).flatMap((step, index) => {
      const followers = path[index + 1]
        .filter((node) => !isJoined(node, joins.get(node), path, index + 1))
        .map((node) => ({ node, predecessors: findPredecessors(node, step) }));
      return step.map((node) => {
        const led = followers.filter(({ predecessors }) => predecessors.includes(node));
        const targets = [...new Set([...led.map((follower) => follower.node), ...joinsOf(node)])].toSorted();
        return { node, run, targets: targets.length > 0 ? targets : [END] };
      });
    }),
  );
  return { choices, joins, ambiguous, junctions: [] };
}

/** Some visits, and the nodes that waited for exactly those. No sources stand for the start. */
interface Link {
  sources: Visit[];
  targets: string[];
}

const namesOf = (visits: readonly Visit[]): string[] => visits.map(({ node }) => node).toSorted();

function listLinks(run: RecordedRun): Link[] {
  const visits = visitsOf(run);
  const indices = new Map(visits.map((visit, index) => [visit, index]));
  const together = group(visits, ({ after }) => after.map((source) => indices.get(source)).join());
  const links = Array.from(together.values(), (own) => ({ sources: own[0].after, targets: namesOf(own) }));
  const followed = new Set(visits.flatMap(({ after }) => after));
  const last = visits.filter((visit) => !followed.has(visit));
  return run.hasFailed ? links : [...links, { sources: last, targets: [END] }];
}

/** For runs in which each node waits only for those that lead to it. Several of those are a join. */
function findEagerEdges(runs: readonly RecordedRun[]): Edges {
  const linksByRun = runs.map(listLinks);
  const joining = linksByRun.flat().filter(({ sources }) => sources.length > 1);
  const createName = createNamer();
  for (const node of new Set(namesOf(runs.flatMap(visitsOf)))) createName(node);
  const junctionOf = new Map<Link, string>();
  for (const same of group(joining, ({ sources }) => namesOf(sources).join('\n')).values()) {
    if (new Set(same.map(({ targets }) => targets.join('\n'))).size === 1) continue;
    const name = createName('join');
    for (const link of same) junctionOf.set(link, name);
  }
  const entriesOf = (link: Link): string[] => [junctionOf.get(link) ?? link.targets].flat();
  const joins = new Map<string, string[]>();
  for (const link of joining)
    for (const node of entriesOf(link))
      if (node !== END) joins.set(node, [...new Set([...(joins.get(node) ?? []), ...namesOf(link.sources)])]);

  const choices = linksByRun.flatMap((links, run) => {
    const targetsOf = new Map<Visit | Link, Choice>();
    const lead = (from: Visit | Link, node: string, targets: readonly string[]): void => {
      getOrCreate(targetsOf, from, () => ({ node, run, targets: [] })).targets.push(...targets);
    };
    for (const link of links) {
      const junction = junctionOf.get(link);
      if (link.sources.length === 0) lead(link, START, link.targets);
      for (const source of link.sources) lead(source, source.node, entriesOf(link));
      if (junction) lead(link, junction, link.targets);
    }
    return Array.from(targetsOf.values(), (choice) => ({ ...choice, targets: choice.targets.toSorted() }));
  });
  return { choices, joins, ambiguous: new Map(), junctions: [...new Set(junctionOf.values())] };
}

/**
 * Maximum-likelihood probabilities when a branch at its bound cannot be chosen, by the MM algorithm (Hunter 2004).
 * For a simple loop, this is the share among the visits below the bound.
 */
function estimateProbabilities(takenByRun: readonly number[][], bounds: readonly number[]): number[] {
  const wins = bounds.map(() => 0);
  const offers: number[][] = [];
  for (const taken of takenByRun) {
    const left = [...bounds];
    for (const branch of taken) {
      const open = left.flatMap((count, i) => (count > 0 ? i : []));
      left[branch] -= 1;
      if (open.length < 2) continue;
      wins[branch] += 1;
      offers.push(open);
    }
  }
  const distinct = [...group(offers, String).values()];
  let p = bounds.map(() => 1 / bounds.length);
  for (let iteration = 0; iteration < CHOICE_ITERATIONS && offers.length > 0; iteration++) {
    const exposure = bounds.map(() => 0);
    for (const same of distinct) {
      const total = sum(same[0], (i) => p[i]);
      for (const i of same[0]) exposure[i] += same.length / total;
    }
    const weights = wins.map((count, i) => (count > 0 ? count / exposure[i] : 0));
    p = weights.map((weight) => weight / sum(weights));
  }
  return p;
}

const keyOf = ({ targets }: Choice): string => targets.join('\n');

export function learnStructure(runs: readonly RecordedRun[], schedule: Workflow['schedule']): Structure {
  const { choices: all, ...edges } = schedule === 'eager' ? findEagerEdges(runs) : findStepEdges(runs);
  const choicesByNode = group(all, ({ node }) => node);
  const successors = new Map(
    Array.from(choicesByNode, ([node, choices]) => [
      node,
      Array.from(group(choices, keyOf).values(), ([{ targets }]) => targets),
    ]),
  );
  const loops = findLoopBranches(successors);
  const next = new Map<string, Branch[]>();
  for (const [node, branches] of successors) {
    const keys = branches.map((targets) => targets.join('\n'));
    const taken = rollup(
      choicesByNode.get(node) ?? [],
      (choices) => choices.map((choice) => keys.indexOf(keyOf(choice))),
      ({ run }) => run,
    );
    const bounds = branches.map((targets, i) =>
      loops.has(targets) ? (max(taken.values(), (own) => own.filter((j) => j === i).length) ?? 1) : Infinity,
    );
    const p = estimateProbabilities([...taken.values()], bounds);
    next.set(
      node,
      branches.map((to, i) => ({
        to,
        ...(branches.length > 1 && { p: round(p[i]) }),
        ...(loops.has(to) && { atMost: bounds[i] }),
      })),
    );
  }
  return { next, ...edges };
}
