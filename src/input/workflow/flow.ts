/** Finds the order of work in a chart: where a run starts, and which links only supply data. */
import { greatest } from 'd3';
import { END, START } from '../../engine/contract/workflow.ts';
import { type Link, plainLink } from './diagram.ts';
import type { Chart } from './flowchart.ts';
import { isWork, type NodeKind } from './kinds.ts';
import { reachableAlong } from './shape.ts';
import { PERSON_NAME, REQUEST_WORD, START_WORD } from './vocabulary.ts';

type Kinds = ReadonlyMap<string, NodeKind>;

/** A source that looks like the start beats one that leads to one node more. */
const MARGIN = 1.5;

export interface Flow {
  /** Only those that a run can take. */
  links: Link[];
  /** Links from a store that start nothing. */
  reads: Link[];
  /** Links back to the person or input that started the run. They end it. */
  replies: Link[];
  /** The first node, if the chart does not show which it is. */
  guessedEntry?: string;
}

/** A store's link is a read if its target runs without it, unless it is how the store's writer goes on. */
function isRead(link: Link, links: readonly Link[], kinds: Kinds): boolean {
  if (kinds.get(link.source) !== 'store') return false;
  const steps = links.filter(({ source }) => kinds.get(source) !== 'store');
  const writers = links.filter(({ target }) => target === link.source).map(({ source }) => source);
  const before = reachableAlong(steps, [link.target]);
  const runsWithout =
    steps.some(({ target }) => target === link.target) || writers.some((one) => before.has(one));
  const isOnlyWayOn = writers.some((writer) =>
    links.every(({ source, target }) => source !== writer || target === link.source),
  );
  return runsWithout && (link.isDotted || !isOnlyWayOn);
}

/** One node of each part of the chart that nothing else leads to. In a cycle, it is a user or the first written. */
function findSources({ nodes }: Chart, links: readonly Link[]): Map<string, Set<string>> {
  const names = [...nodes].filter(([name]) => name !== START);
  const later = new Map(names.map(([name]) => [name, reachableAlong(links, [name])]));
  const inputsFirst = [
    ...names.filter(([, { words }]) => PERSON_NAME.test(words) || START_WORD.test(words)),
    ...names,
  ];
  const sources = new Map<string, Set<string>>();
  for (const [name] of inputsFirst) {
    const own = later.get(name) ?? new Set();
    const isPreceded = [...later].some(
      ([other, reached]) => reached.has(name) && (!own.has(other) || sources.has(other)),
    );
    if (!isPreceded) sources.set(name, own);
  }
  return sources;
}

/** The source that leads to the most nodes, and those that do work of their own before they meet its paths. */
function findEntries(chart: Chart, links: readonly Link[], kinds: Kinds): string[] {
  const sources = findSources(chart, links);
  if (links.length === 0) return [...sources.keys()];
  const isAside = (name: string): boolean =>
    kinds.get(name) === 'store' || links.every(({ source, isDotted }) => source !== name || isDotted);
  const takesRequest = (name: string): boolean => REQUEST_WORD.test(chart.nodes.get(name)?.words ?? '');
  const [main, reached] =
    greatest(
      sources,
      ([name, { size }]) => size + MARGIN * (Number(takesRequest(name)) - Number(isAside(name))),
    ) ?? [];
  return [...sources].flatMap(([name, own]) => {
    const meets = [...own].some((node) => node !== END && reached?.has(node));
    const works = [...own].some((node) => !reached?.has(node) && isWork(kinds.get(node)));
    return name === main || (meets && works && !isAside(name)) ? name : [];
  });
}

export function findFlow(chart: Chart, kinds: Kinds): Flow {
  const reads = chart.links.filter((link) => isRead(link, chart.links, kinds));
  let links = chart.links.filter((link) => !reads.includes(link));
  const hasStart = links.some(({ source }) => source === START);
  const entries = hasStart ? [] : findEntries(chart, links, kinds);
  const isReturnedTo = (name: string): boolean => links.some(({ target }) => target === name);
  const guessedEntry = entries.find(isReturnedTo);
  const people = entries.filter((name) => kinds.get(name) === 'terminal');
  const replies = links.filter(({ target }) => people.includes(target));
  links = [
    ...entries.map((name) => plainLink(START, name)),
    ...links.map((link) => (replies.includes(link) ? { ...link, target: END } : link)),
  ];
  const reached = reachableAlong(links, [START]);
  const isReached = ({ source }: Link): boolean => reached.has(source);
  return {
    links: links.filter(isReached),
    reads: reads.filter(isReached),
    replies: replies.filter(isReached),
    guessedEntry,
  };
}
