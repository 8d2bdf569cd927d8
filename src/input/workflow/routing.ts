/**
 * Guesses whether a node of a flowchart takes one of its outgoing arrows or all of them, and writes that as workflow
 * branches. `guessRouting`, at the end, tries the cases in order. `own` is always a list of one node's outgoing
 * links.
 */

import { group, sum } from 'd3';
import { type Branch, END, MAX_NAME_LENGTH, START } from '../../engine/contract/workflow.ts';
import { type Link, plainLink } from './diagram.ts';
import type { Chart, ChartNode } from './flowchart.ts';
import type { NodeKind } from './kinds.ts';
import { goesBack, reachableAlong } from './shape.ts';
import { goRoundOnce } from './wiring.ts';
import {
  CHOOSER_NAME,
  COORDINATOR_NAME,
  ENDING,
  EXCEPTION,
  FORK_NAME,
  isCondition,
  NUMBERED,
  OPTIONAL,
  OUTCOME,
  PARALLEL,
  comparesValue,
  MERGER_NAME,
  namesMeasure,
  ROUTER_NAME,
  readShare,
  SPLITTER_NAME,
  toWords,
  UNCONDITIONAL,
} from './vocabulary.ts';

/** Rounded percentages may miss 100 by this share. */
const ROUNDING = 0.015;

export interface Routing {
  next: Branch[];
  /** Set if the notation does not say how many arrows are taken. */
  guess?: 'one' | 'all' | 'calls' | 'always' | 'sometimes';
  /** Links that are taken besides the main flow. */
  sideEffects: Link[];
  /** Labels with a percentage that is not taken for a probability. */
  thresholds: string[];
}

type Route = Omit<Routing, 'sideEffects'>;

/** The links that leave a node: all of them, and the same divided into the main flow and side effects. */
interface Arrows {
  own: readonly Link[];
  main: readonly Link[];
  sideEffects: Link[];
}

/** `links` are those of the whole flow. */
interface Context extends Chart {
  kinds: ReadonlyMap<string, NodeKind>;
}

const isConditional = ({ label }: Link): boolean => isCondition(label);

const loopsBack = ({ links }: Context, { source, target }: Link): boolean =>
  reachableAlong(links, [target]).has(source);

/** Whether the link leads to a way for the run to end, such as "Aborted", and not to a by-product. */
function endsRun({ links, nodes, kinds }: Context, { target, arrowheads }: Link): boolean {
  if (arrowheads !== 1 || kinds.get(target) !== 'terminal' || links.some(({ source }) => source === target))
    return false;
  return (
    ENDING.test(nodes.get(target)?.words ?? '') ||
    links.some((link) => link.target === target && !link.isDotted)
  );
}

/**
 * Whether a link is taken in addition to the main flow. That is a link to a store after which no model is called, or
 * a dotted or undirected link beside a solid arrow, unless it has a condition, ends the run or loops back.
 */
function isSideEffect(context: Context, link: Link, own: readonly Link[], node: ChartNode): boolean {
  if (link.target === END || isConditional(link) || endsRun(context, link)) return false;
  const after = [...reachableAlong(context.links, [link.target])];
  const isLeaf = after.every(
    (name) => name !== END && name !== link.source && context.kinds.get(name) !== 'call',
  );
  if (node.takes === 'one' && !link.isDotted && link.arrowheads === 1) return false;
  if (isLeaf && context.kinds.get(link.target) === 'store') return true;
  const isMain = ({ isDotted, arrowheads }: Link): boolean => !isDotted && arrowheads === 1;
  if (isMain(link) || !own.some(isMain) || loopsBack(context, link)) return false;
  return node.takes !== 'one' || own.filter(isMain).length > 1;
}

/** Whether all of the links' paths first meet at a node such as "Merge". */
function meetAtMerger({ nodes, links }: Context, own: readonly Link[]): boolean {
  const onward = links.filter(({ source }) => source !== own[0].source);
  const [first, ...others] = own.map(({ target }) => reachableAlong(onward, [target]));
  const meeting = [...first].find((name) => others.every((reached) => reached.has(name)));
  return MERGER_NAME.test(nodes.get(meeting ?? END)?.words ?? '');
}

/**
 * The links that act as subroutine calls: their targets are reached only from this node and return to it. Returns
 * none unless exactly one other link continues the flow.
 */
function findCalls({ links, kinds }: Context, own: readonly Link[], { words, takes }: ChartNode): Link[] {
  const labels = new Set(own.map(({ label }) => label).filter(Boolean));
  const others = links.filter((link) => !own.includes(link));
  // If every arrow has a labelled one back, the labels name requests and responses, and no cases.
  const isDialogue = own.every(
    ({ source, target, label }) =>
      label &&
      !/tool/i.test(label) &&
      (target === END ||
        others.some((link) => link.source === target && link.target === source && link.label)),
  );
  // "Task 1" to "Task N" are the parts of one job.
  const numbered = own.filter(({ label }) => NUMBERED.test(label));
  const areNumberedParts =
    numbered.length > 1 && new Set(numbered.map(({ label }) => label.replace(NUMBERED, ''))).size === 1;
  if (
    takes ||
    (labels.size > 1 && !isDialogue && !areNumberedParts) ||
    own.some(isConditional) ||
    ROUTER_NAME.test(words)
  )
    return [];
  const earlier = reachableAlong(others, [START]);
  const calls = own.filter(({ source, target }) => {
    const onward = others.filter((link) => link.source === target);
    // A dotted arrow back, beside a solid one that goes on, is a loop and no return.
    const continuesElsewhere = onward.some(
      (link) => link.target !== source && !link.isDotted && isConditional(link),
    );
    return (
      !earlier.has(target) &&
      onward.some((link) => link.target === source && !(link.isDotted && continuesElsewhere))
    );
  });
  // An agent chooses among its workers, and decides whether to use its tools.
  const isChosen = CHOOSER_NAME.test(words) && calls.length > 1;
  const isToolLoop = calls.some(
    ({ target }) =>
      kinds.get(target) === 'tool' && others.filter(({ source }) => source === target).length === 1,
  );
  const usesServices = isDialogue && calls.some(({ target }) => kinds.get(target) !== 'call');
  return calls.length === own.length - 1 && (usesServices || (!isChosen && !isToolLoop)) ? calls : [];
}

/** Whether the links lead into a subgraph with a title such as "Parallel research". */
const entersParallelArea = ({ nodes }: Context, own: readonly Link[]): boolean =>
  own.every(({ target }) => PARALLEL.test(nodes.get(target)?.area ?? ''));

/** Whether one of the links is taken or all. The signs are tested from the strongest to the weakest. */
function guessTaken(context: Context, own: readonly Link[], { words, takes }: ChartNode): 'one' | 'all' {
  const looping = own.filter((link) => loopsBack(context, link));
  if (own.some((link) => isConditional(link) || link.target === END)) return 'one';
  if (looping.length > 0 && looping.length < own.length) return 'one';
  const backward = own.filter((link) => goesBack(context.links, link));
  if (backward.length > 0 && backward.length < own.length) return 'one';
  const written = own.map(({ label }) => toWords(label)).filter(Boolean);
  const isDispatch = written.length > 0 && written.every((label) => FORK_NAME.test(label));
  if (isDispatch || SPLITTER_NAME.test(words) || entersParallelArea(context, own)) return 'all';
  if (takes) return takes;
  const labels = new Set(
    own.map(({ label }) => toWords(label)).filter((label) => label && !UNCONDITIONAL.test(label)),
  );
  if (labels.size === 0 && own.some(({ label }) => label)) return 'all';
  if (ROUTER_NAME.test(words)) return 'one';
  if (meetAtMerger(context, own)) return 'all';
  // Services that lead nowhere are all used, and their labels say for what.
  const isService = ({ target }: Link): boolean =>
    ['tool', 'store'].includes(context.kinds.get(target) ?? '') &&
    context.links.every(({ source }) => source !== target);
  if (!CHOOSER_NAME.test(words) && own.filter((link) => !isService(link)).length < 2) return 'all';
  // Phrases on a coordinator's arrows describe the parts of the work, whereas single words name cases.
  const namesParts = 2 * [...labels].filter((label) => label.includes(' ')).length > labels.size;
  if (COORDINATOR_NAME.test(words) && namesParts && looping.length === 0) return 'all';
  if (labels.size > 1 || own.every(({ isDotted }) => isDotted)) return 'one';
  // Outcomes such as "Success" and "Failure" exclude each other, and so do a call and a return.
  const outcomes = own.filter(({ target }) => OUTCOME.test(context.nodes.get(target)?.title ?? ''));
  if (2 * outcomes.length >= own.length) return 'one';
  const returns = ({ source, target }: Link): boolean =>
    context.links.some((link) => link.source === target && link.target === source);
  return own.some(returns) ? 'one' : 'all';
}

/** Arrows with the same label are taken together, if another label is the alternative. */
function groupAlternatives(links: readonly Link[]): Link[][] {
  const byLabel = group(links, (link) => link.label || link);
  const hasSeveralLabels = [...byLabel.keys()].filter((key) => typeof key === 'string').length > 1;
  return hasSeveralLabels ? [...byLabel.values()] : links.map((link) => [link]);
}

/** The probabilities that the labels state, or NaN where one states none. */
function readProbabilities(labels: readonly string[]): number[] {
  const shares = labels.map(readShare);
  if (!labels.some(comparesValue) && Math.abs(sum(shares) - 1) <= ROUNDING && !shares.some(Number.isNaN))
    return shares;
  const stated = labels.map((label, i) =>
    comparesValue(label) || namesMeasure(label) ? Number.NaN : shares[i],
  );
  return stated.some(Number.isNaN) && sum(stated) <= 1 ? stated : labels.map(() => Number.NaN);
}

function targetsOf(links: readonly Link[]): string[] {
  const targets = [...new Set(links.map(({ target }) => target))].filter((target) => target !== END);
  return targets.length > 0 ? targets : [END];
}

const toBranchLabel = ({ label }: Link): string => label.replace(/\s+/g, ' ').slice(0, MAX_NAME_LENGTH);

function createBranches(
  own: readonly Link[],
  alternatives: readonly Link[],
): Pick<Routing, 'next' | 'thresholds'> {
  if (new Set(alternatives.map(({ target }) => target)).size < 2)
    return { next: [{ to: targetsOf(own) }], thresholds: [] };
  const always = own.filter((link) => !alternatives.includes(link));
  const groups = groupAlternatives(alternatives);
  const labels = groups.map(([{ label }]) => label.replace(/\s+/g, ' '));
  const stated = readProbabilities(labels);
  return {
    next: groups.map((links, i) => ({
      to: targetsOf([...links, ...always]),
      ...(stated[i] >= 0 && { p: stated[i] }),
      ...(labels[i] && { label: toBranchLabel(links[0]) }),
    })),
    thresholds: labels.filter((label, i) => readShare(label) >= 0 && Number.isNaN(stated[i])),
  };
}

/**
 * Whether a node's only arrow is taken just in an exceptional case. In "Test -->|fails| Fix -->|retry| Test" that
 * holds for "fails", but not for "retry", whose node is itself only reached under a condition.
 */
function isException({ nodes, links }: Context, { source, label }: Link): boolean {
  const { shape, takes } = nodes.get(source) ?? {};
  if (!EXCEPTION.test(toWords(label))) return false;
  // A state waits until its only transition fires.
  if (takes) return shape === 'decision';
  return !links.filter(({ target }) => target === source).every(isConditional);
}

/** The only arrow of a node may have a condition, and the chart then does not say what happens otherwise. */
function routeOneWay(context: Context, own: readonly Link[], main: readonly Link[]): Route {
  const [link] = main;
  const always = createBranches(own, []);
  if (main.length !== 1 || link.target === END || !isConditional(link)) return always;
  if (isException(context, link)) {
    const otherwise = plainLink(link.source, END);
    return { ...createBranches([...own, otherwise], [link, otherwise]), guess: 'sometimes' };
  }
  return { next: [{ ...always.next[0], label: toBranchLabel(link) }], guess: 'always', thresholds: [] };
}

const hasAlternatives = ({ shape }: ChartNode, links: readonly Link[]): boolean =>
  shape === 'junction' || new Set(links.map(({ label }) => label)).size > 1;

/**
 * Whether the node's arrows follow LangGraph's conventions. A hand-written chart may also have "__start__", but it
 * labels solid arrows or lets them end the run.
 */
function isExported({ isLangGraph }: Context, own: readonly Link[], { takes }: ChartNode): boolean {
  if (!isLangGraph || takes) return false;
  return own.some(({ isDotted }) => isDotted) || own.every(({ label, target }) => !label && target !== END);
}

/** In a chart that LangGraph has exported, the dotted arrows are the alternatives. */
function routeExported(context: Context, own: readonly Link[], { title }: ChartNode): Route {
  const dotted = own.filter(({ isDotted }) => isDotted);
  // A function that returns a list of nodes is drawn like one that picks a node, but its paths are then joined.
  const fansOut = dotted.length > 1 && FORK_NAME.test(title) && meetAtMerger(context, dotted);
  if (!fansOut) return { ...createBranches(own, dotted), guess: dotted.length > 1 ? 'one' : undefined };
  const parallel = own.filter(({ target }) => !MERGER_NAME.test(context.nodes.get(target)?.words ?? ''));
  return { ...createBranches(parallel.length > 0 ? parallel : own, []), guess: 'all' };
}

function splitArrows(context: Context, own: readonly Link[], node: ChartNode): Arrows {
  const aside = own.filter(({ target }) =>
    own.every((link) => link.target !== target || isSideEffect(context, link, own, node)),
  );
  const sideEffects = aside.length < own.length ? aside : [];
  return { own, main: own.filter((link) => !sideEffects.includes(link)), sideEffects };
}

/** Arrows that are labelled as optional, beside ones without a label, are sometimes taken as well. */
function routeDetours({ own, main }: Arrows, { takes }: ChartNode): Route | undefined {
  const detours = main.filter(({ label }) => OPTIONAL.test(toWords(label)));
  const usual = main.filter((link) => !detours.includes(link));
  if (takes || detours.length === 0 || usual.length === 0 || usual.some(({ label }) => label))
    return undefined;
  const withoutDetours = targetsOf(own.filter((link) => !detours.includes(link)));
  return { next: [{ to: withoutDetours }, { to: targetsOf(own) }], guess: 'sometimes', thresholds: [] };
}

function routeCalls(context: Context, { own, main }: Arrows, node: ChartNode): Route | undefined {
  const calls = findCalls(context, main, node);
  if (calls.length === 0) return undefined;
  const onward = own.filter((link) => !calls.includes(link));
  return { next: goRoundOnce(targetsOf(calls), targetsOf(onward)), guess: 'calls', thresholds: [] };
}

/** Beside solid arrows, a dotted one that ends the run or stays in a loop is taken instead of them. */
function routeDottedAlternatives(
  context: Context,
  { own, main, sideEffects }: Arrows,
  node: ChartNode,
): Route | undefined {
  const solid = main.filter(({ isDotted }) => !isDotted);
  const dotted = main.filter(({ isDotted }) => isDotted);
  const isInstead = (link: Link): boolean =>
    link.target === END ||
    endsRun(context, link) ||
    (link.arrowheads === 1 && loopsBack(context, link) && !UNCONDITIONAL.test(toWords(link.label)));
  if (node.takes || solid.length === 0 || dotted.length === 0 || !dotted.every(isInstead)) return undefined;
  if (solid.length === 1) return { ...createBranches(own, main), guess: 'one' };
  if (guessTaken(context, solid, node) !== 'all') return undefined;
  const together = { to: targetsOf([...solid, ...sideEffects]) };
  const instead = dotted.map((link) => ({ to: targetsOf([link, ...sideEffects]) }));
  return { next: [together, ...instead], guess: 'sometimes', thresholds: [] };
}

function routeOneOrAll(context: Context, { own, main }: Arrows, node: ChartNode): Route {
  // Authors also draw a diamond or a state before work in parallel, and then leave its arrows without conditions.
  const isSettled = node.takes === 'all' || (node.takes === 'one' && hasAlternatives(node, main));
  const taken = isSettled ? node.takes : guessTaken(context, main, node);
  return { ...createBranches(own, taken === 'one' ? main : []), guess: isSettled ? undefined : taken };
}

export function guessRouting(context: Context, name: string, node: ChartNode): Routing {
  const own = context.links.filter(({ source }) => source === name);
  if (isExported(context, own, node)) return { ...routeExported(context, own, node), sideEffects: [] };
  const arrows = splitArrows(context, own, node);
  const { main, sideEffects } = arrows;
  if (new Set(main.map(({ target }) => target)).size < 2)
    return { ...routeOneWay(context, own, main), sideEffects };
  const route =
    routeDetours(arrows, node) ??
    routeCalls(context, arrows, node) ??
    routeDottedAlternatives(context, arrows, node) ??
    routeOneOrAll(context, arrows, node);
  return { ...route, sideEffects };
}
