/**
 * Finds, for each recorded visit to a node, the nodes that it led to, and the joins: nodes that wait for several
 * others. `structure.ts` turns these choices into branches with probabilities.
 *
 * There are two entry points, `findStepEdges` and `findEagerEdges`. A step is a set of visits that ran side by side,
 * and a run's path is the node names of each of its steps. A visit's `after` are the visits that it waited for.
 */

import { group, max } from 'd3';
import { END, START } from '../../../engine/contract/workflow.ts';
import { createNamer } from '../../../input/workflow/shape.ts';
import { getOrCreate } from '../values.ts';
import { type RecordedRun, type Visit, visitsOf } from './runs.ts';

/** The choices that were recorded, before their probabilities are estimated. */
export interface Edges {
  choices: Choice[];
  joins: Map<string, string[]>;
  /** The nodes for which the traces allow several predecessors, with those. */
  ambiguous: Map<string, string[]>;
  /** Nodes without work, each of which joins several others and then draws one branch for them all. */
  junctions: string[];
}

/** One visit's choice of a branch. */
export interface Choice {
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
function createSuccessionShare(paths: readonly string[][][]): (from: string, to: string) => number {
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
  // From LangGraph's name for a node to ours.
  const nodes = new Map(visits.map(({ graphTask, node }) => [graphTask?.node, node]));
  const joins = new Map<string, string[]>();
  for (const { graphTask, node } of visits) {
    // As in "join:search+read:write", where write waits for search and read.
    const trigger = graphTask?.triggers.find((one) => one.startsWith('join:'));
    const named = trigger?.split(':')[1].split('+') ?? [];
    const sources = named.flatMap((source) => nodes.get(source) ?? []);
    if (named.length > 1 && sources.length === named.length) joins.set(node, sources);
  }
  return joins;
}

/** For runs in which each step waits for the whole previous one. A node is taken to follow its likeliest predecessor. */
export function findStepEdges(runs: readonly RecordedRun[]): Edges {
  const joins = findStatedJoins(runs.flatMap(visitsOf));
  const ambiguous = new Map<string, string[]>();
  // Nothing is known about what would have followed the last step of a failed run.
  const paths = runs.map((run) => (run.hasFailed ? stepNodes(run) : [...stepNodes(run), []]));
  const shareOf = createSuccessionShare(paths);
  const joinsOf = (source: string): string[] =>
    [...joins].flatMap(([node, sources]) => (sources.includes(source) ? node : []));

  function findPredecessors(node: string, previous: readonly string[]): string[] {
    const bestShare = max(previous, (from) => shareOf(from, node));
    const likeliest = previous.filter((from) => shareOf(from, node) === bestShare).toSorted();
    // The source of a join already has a known successor, so others are preferred.
    const withoutJoin = likeliest.filter((from) => joinsOf(from).length === 0);
    const candidates = withoutJoin.length > 0 ? withoutJoin : likeliest;
    // Each of these is always followed by the node, so all of them can lead to it.
    if (bestShare === 1) return candidates;
    if (candidates.length > 1) ambiguous.set(node, candidates);
    // If several nodes each drew the same branch, it would be taken too often.
    return candidates.slice(0, 1);
  }

  const choices = paths.flatMap((path, run) =>
    path.slice(0, -1).flatMap((step, index) => {
      // A node that was started by its join needs no predecessor: `joinsOf` adds it to the targets of every source.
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

/** Some visits, and the nodes that waited for exactly those. `sources` is empty at the start of a run. */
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

/** Where the same sources lead to different targets, a junction between them draws the branch once for them all. */
function nameJunctions(runs: readonly RecordedRun[], joining: readonly Link[]): Map<Link, string> {
  const createName = createNamer();
  // Reserve the names of the real nodes.
  for (const node of new Set(namesOf(runs.flatMap(visitsOf)))) createName(node);
  const junctionOf = new Map<Link, string>();
  for (const links of group(joining, ({ sources }) => namesOf(sources).join('\n')).values()) {
    const outcomes = new Set(links.map(({ targets }) => targets.join('\n')));
    if (outcomes.size === 1) continue;
    const name = createName('join');
    for (const link of links) junctionOf.set(link, name);
  }
  return junctionOf;
}

/** For runs in which each node waits only for those that lead to it. Several of those are a join. */
export function findEagerEdges(runs: readonly RecordedRun[]): Edges {
  const linksByRun = runs.map(listLinks);
  const joining = linksByRun.flat().filter(({ sources }) => sources.length > 1);
  const junctionOf = nameJunctions(runs, joining);
  /** The nodes that a link's sources lead to directly: its junction if it has one, or else its targets. */
  const entriesOf = (link: Link): string[] => [junctionOf.get(link) ?? link.targets].flat();
  const joins = new Map<string, string[]>();
  for (const link of joining)
    for (const node of entriesOf(link))
      if (node !== END) joins.set(node, [...new Set([...(joins.get(node) ?? []), ...namesOf(link.sources)])]);

  const choices = linksByRun.flatMap((links, run) => {
    // One choice per visit. The start and a junction have no visit, so their link is the key.
    const choiceOf = new Map<Visit | Link, Choice>();
    const addTargets = (from: Visit | Link, node: string, targets: readonly string[]): void => {
      getOrCreate(choiceOf, from, () => ({ node, run, targets: [] })).targets.push(...targets);
    };
    for (const link of links) {
      const junction = junctionOf.get(link);
      if (link.sources.length === 0) addTargets(link, START, link.targets);
      for (const source of link.sources) addTargets(source, source.node, entriesOf(link));
      if (junction) addTargets(link, junction, link.targets);
    }
    return Array.from(choiceOf.values(), (choice) => ({ ...choice, targets: choice.targets.toSorted() }));
  });
  return { choices, joins, ambiguous: new Map(), junctions: [...new Set(junctionOf.values())] };
}
