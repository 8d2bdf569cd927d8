/**
 * Guesses what each node of a flowchart stands for, from its label, shape, style and position. A label that names an
 * action is work (a model call or a tool), and one that names a thing is data. Start at `guessKinds`, at the end.
 *
 * A node's `label` is its text as drawn, `words` is that text in lower-case words, and `title` only its first line.
 * `area` is the title of the subgraph around it. `readActivity` tells from the words who does the work: a 'model',
 * plain 'code', or 'either'.
 */

import { END, START, type WorkflowNode } from '../../engine/contract/workflow.ts';
import { type Activity, isVerb, namesModel, readActivity, readPhrase, startsWithVerb } from './activity.ts';
import type { Chart, ChartNode } from './flowchart.ts';
import { WORDS } from './meanings.ts';
import {
  CHECK,
  CODE_STYLE,
  DATA_NAME,
  FILE_NAME,
  FIXED_TEXT,
  FLOW_CONTROL,
  HUMAN_STEP,
  INPUT_NAME,
  INTERRUPT,
  JOB_TITLE,
  JUDGE,
  LLM_STYLE,
  LONE_PARTICIPLE,
  MILESTONE,
  MODEL_STYLE,
  NO_WORK_NAMES,
  OUTPUT_NAME,
  QUALITY_WORD,
  QUESTION_MARK,
  REQUEST,
  STARTS_WITH_ADJECTIVE,
  STEP_OR_PRODUCT,
  STORE_AREA,
  STORE_BRAND,
  STORE_NAME,
  TEST_IN_CODE,
  TOOL_RESULT,
} from './nodePatterns.ts';
import { linksFrom, reachableAfter } from './shape.ts';
import { DISPATCHER_NAME, FOR_EACH, PERSON_NAME, toJob, toWords } from './vocabulary.ts';

/**
 * 'tool' is any work other than a model call. 'noWork' is an input, an output, a result on the way or a test that takes
 * no time. A 'store' is a database or a file, and a 'junction' only joins or splits arrows.
 */
export type NodeKind = 'modelCall' | 'tool' | 'noWork' | 'store' | 'junction';

export const ASSUMED_TIME = { seconds: 3 } satisfies WorkflowNode;
export const ASSUMED_TOKENS = { input: 1000, output: 300 } satisfies WorkflowNode;

/** In a smaller chart, all nodes may have one shape by chance. */
const MIN_NODES_FOR_USUAL_SHAPE = 5;

const STATED_KINDS = { model: 'modelCall', tool: 'tool', none: 'noWork' } as const;

export const isWork = (kind?: NodeKind): boolean => kind === 'modelCall' || kind === 'tool';

/** Whether the label names a language model, or the node has a style class such as "llm". */
const isMarkedAsModel = (node: ChartNode): boolean => namesModel(node) || LLM_STYLE.test(toWords(node.style));

/** Where a node stands in the chart. */
interface Place {
  isFirst: boolean;
  isLast: boolean;
  isOnLoop: boolean;
  /** An arrow leads from it to a node such as "End". */
  isBeforeEnd: boolean;
  /** Its shape is that of a terminal or of data, and the other steps have another. */
  isDrawnAsData: boolean;
  /** A node before it also leads to a namesake, as to "Voter 1" and "Voter 2". */
  hasTwin: boolean;
  /** The nodes that lead to it, also through decisions. */
  before: ChartNode[];
}

/** Whether a label without a verb names data. The more ambiguous its words, the more the node's place has to agree. */
function namesData({ title, words, label }: ChartNode, place: Place): boolean {
  const { isFirst, isLast, isBeforeEnd, isDrawnAsData, before } = place;
  if (isFirst && INPUT_NAME.test(title)) return true;
  if (isLast && (OUTPUT_NAME.test(title) || FIXED_TEXT.test(label))) return true;
  if (LONE_PARTICIPLE.test(title)) return true;

  const isOuter = isFirst || isLast;
  const isOneWord = !title.includes(' ');
  const hasAdjective = STARTS_WITH_ADJECTIVE.test(title);
  // A word such as "plan" or "answer" names a step about as often as its product.
  const mayBeProduct = STEP_OR_PRODUCT.test(title);
  const followsModel = before.some((one) => readActivity(one) === 'model');
  if (mayBeProduct && hasAdjective && followsModel) return true;
  // If the end has a node of its own, the one before it is a step, such as "Direct answer".
  if (mayBeProduct && isBeforeEnd && !isDrawnAsData) return hasAdjective;
  if (DATA_NAME.test(title)) return isOuter || isOneWord || isDrawnAsData || hasAdjective;
  if (mayBeProduct && isOneWord) return isLast && isDrawnAsData;
  if (mayBeProduct) return isOuter || isDrawnAsData;
  return isOuter && STARTS_WITH_ADJECTIVE.test(words) && STEP_OR_PRODUCT.test(words);
}

/**
 * The kind of a diamond. Most only test what the step before them has found, which is no work. `marksModels` says
 * that the chart's author marks model calls, so that a diamond without a mark is probably none.
 */
function guessDecision(
  node: ChartNode,
  { before, isFirst, isOnLoop }: Place,
  marksModels: boolean,
): NodeKind {
  const { title, words, label } = node;
  if (isMarkedAsModel(node)) return 'modelCall';
  if (HUMAN_STEP.test(title) || INTERRUPT.test(label)) return QUESTION_MARK.test(label) ? 'noWork' : 'tool';
  if (TEST_IN_CODE.test(label) || FOR_EACH.test(words)) return 'noWork';
  const isJudged = before.some((one) => JUDGE.test(one.title) || CHECK.test(one.title));
  if (QUESTION_MARK.test(label) && !JUDGE.test(title)) {
    // A question such as "Relevant?" needs a model's judgement, unless the step before has made it.
    return QUALITY_WORD.test(words) && !marksModels && !isJudged ? 'modelCall' : 'noWork';
  }
  if (FLOW_CONTROL.test(title) || (isFirst && INPUT_NAME.test(title))) return 'noWork';
  const activity = readActivity(node);
  // A lone verb, such as "Test", is a command too, unless it names what the step before has done.
  const isCommand =
    startsWithVerb(title) || (isVerb(title) && !before.some((one) => one.title.includes(title)));
  if (activity === 'code') return isCommand && !CHECK.test(title) ? 'tool' : 'noWork';
  if (activity === 'model' && !CHECK.test(title)) return 'modelCall';
  // A check that sends work back does the judging itself, unless the step before it has.
  if (CHECK.test(title) && isOnLoop && !isJudged) return 'modelCall';
  const isDecided = before.some((one) => ['model', 'either'].includes(readActivity(one) ?? ''));
  return marksModels || isDecided ? 'noWork' : 'modelCall';
}

/**
 * The kind of a node that is data, a marker, a store or a person's step. Undefined for any other step, of which
 * `callsModel` decides. The first rule that applies wins.
 */
function guessNonWork(node: ChartNode, place: Place): NodeKind | undefined {
  const { title, words, label, area } = node;
  const isOuter = place.isFirst || place.isLast;
  if (NO_WORK_NAMES.some((pattern) => pattern.test(words))) return 'noWork';
  // A person at the edge of the chart gives the input or gets the output. One in the middle takes time, like a tool.
  if (PERSON_NAME.test(title)) return isOuter ? 'noWork' : 'tool';
  if (FILE_NAME.test(label)) return 'store';
  if (TOOL_RESULT.test(words) || (place.isDrawnAsData && MILESTONE.test(title))) return 'noWork';

  const handsOverOutput = isOuter && /^(?:return|display|show|stop) /.test(title);
  const hasVerb = startsWithVerb(title) && !handsOverOutput;
  if (STORE_NAME.test(title) && !hasVerb) return 'store';
  const namesInput = REQUEST.test(title) || (!hasVerb && INPUT_NAME.test(title));
  if (place.isFirst && namesInput) return 'noWork';

  if (isMarkedAsModel(node)) return undefined;
  const isAgent = / agent$|^agent \S+s /.test(title);
  if (isOuter && place.isDrawnAsData && !isAgent) return 'noWork';
  if (hasVerb || isAgent) return undefined;

  if (node.shape === 'data' && place.isDrawnAsData) return 'noWork';
  if (namesData(node, place)) return 'noWork';
  if (STORE_BRAND.test(title) || STORE_AREA.test(area)) return place.isLast ? 'store' : 'tool';
  return undefined;
}

/** The activity that the node itself shows. A style class such as "llm" or "tool" overrides the verbs of its label. */
function readOwnActivity(node: ChartNode): Activity | undefined {
  const style = toWords(node.style);
  if (HUMAN_STEP.test(node.title) || INTERRUPT.test(node.label)) return 'code';
  if (isMarkedAsModel(node)) return 'model';
  if (CODE_STYLE.test(style)) return 'code';
  return MODEL_STYLE.test(style) && !/\btools?$/.test(node.title) ? 'model' : readActivity(node);
}

/** The activity that the steps with this node's style agree on. A style that all steps have says nothing. */
function readPeers(node: ChartNode, steps: readonly ChartNode[]): Activity | undefined {
  const peers = steps.filter(({ style }) => style === node.style);
  if (node.style === '' || peers.length === steps.length) return undefined;
  const known = new Set(peers.map(readOwnActivity).filter((one) => one === 'model' || one === 'code'));
  return known.size === 1 ? [...known][0] : undefined;
}

/** An author who names the model on several steps would have named it on the others too. */
const marksModelCalls = (nodes: readonly ChartNode[]): boolean => nodes.filter(isMarkedAsModel).length > 1;

/** The label decides if it can, then the author's styles and subgraphs, and then the rest of the chart. */
function callsModel(node: ChartNode, { before, hasTwin }: Place, steps: readonly ChartNode[]): boolean {
  const own = readOwnActivity(node);
  const area = /\b(?:agents|llms?|tools)$/.test(node.area) ? readPhrase(node.area) : undefined;
  const activity = own === 'model' || own === 'code' ? own : (readPeers(node, steps) ?? area);
  if (activity) return activity === 'model';
  if (node.copies && own === 'either') return true;
  if (hasTwin && WORDS.rivals.test(node.title)) return true;
  if (marksModelCalls(steps)) return false;
  if (own === 'either') return true;
  // Among known words, an unknown one mostly describes code, unless it names a role or a router's specialist.
  const isSpecialist = JOB_TITLE.test(node.title) || before.some(({ title }) => DISPATCHER_NAME.test(title));
  return isSpecialist || steps.every((step) => readOwnActivity(step) !== 'model');
}

function locateNode({ nodes, links }: Chart, name: string, { shape, title }: ChartNode): Place {
  const sourcesOf = (target: string): string[] =>
    links.filter((link) => link.target === target).map(({ source }) => source);
  const isDecision = (source: string): boolean => nodes.get(source)?.shape === 'decision';
  const earlier = sourcesOf(name).flatMap((source) =>
    isDecision(source) ? [source, ...sourcesOf(source)] : source,
  );
  // Some authors draw every step with round ends.
  const isUsualShape =
    nodes.size >= MIN_NODES_FOR_USUAL_SHAPE &&
    [...nodes.values()].every((node) => [shape, 'junction', 'decision'].includes(node.shape));
  return {
    isFirst: sourcesOf(name).every((source) => source === START),
    isLast: links.every(({ source, target }) => source !== name || !nodes.has(target)),
    isOnLoop: reachableAfter(links, name).has(name),
    isBeforeEnd: links.some(({ source, target }) => source === name && target === END),
    isDrawnAsData: (shape === 'terminal' || shape === 'data') && !isUsualShape,
    hasTwin: sourcesOf(name)
      .flatMap((source) => linksFrom(links, source))
      .some(({ target }) => target !== name && toJob(nodes.get(target)?.title ?? '') === toJob(title)),
    before: earlier.filter((source) => source !== name).flatMap((source) => nodes.get(source) ?? []),
  };
}

/** The kind that a node's shape, label and place settle, or undefined for a step that may or may not call a model. */
function guessByPlace({ nodes, isLangGraph }: Chart, node: ChartNode, place: Place): NodeKind | undefined {
  const { shape, title } = node;
  if (shape === 'junction') return 'junction';
  if (node.work) return STATED_KINDS[node.work];
  // Some authors draw their agents as cylinders.
  const isAgent = shape === 'store' && /\bagent$/.test(node.words);
  if (!isAgent && (shape === 'store' || shape === 'note'))
    return PERSON_NAME.test(title) ? 'noWork' : 'store';
  if (shape === 'decision') return guessDecision(node, place, marksModelCalls([...nodes.values()]));
  // A hexagon is the symbol for a step that prepares others, so even one that only hands out work takes time.
  if (FLOW_CONTROL.test(title) && !namesModel(node)) return shape === 'preparation' ? 'tool' : 'noWork';
  // Every node of an exported graph is a function.
  return isLangGraph ? undefined : guessNonWork(node, place);
}

/** The kind of each node, by name. Steps are told apart in a second pass, because they are compared with each other. */
export function guessKinds(chart: Chart): Map<string, NodeKind> {
  const guesses = Array.from(chart.nodes, ([name, node]) => {
    const place = locateNode(chart, name, node);
    return { name, node, place, kind: guessByPlace(chart, node, place) };
  });
  const steps = guesses
    .filter(({ kind }) => kind === undefined || kind === 'modelCall')
    .map(({ node }) => node);
  const kinds = new Map<string, NodeKind>();
  for (const { name, node, place, kind } of guesses)
    kinds.set(name, kind ?? (callsModel(node, place, steps) ? 'modelCall' : 'tool'));
  return kinds;
}
