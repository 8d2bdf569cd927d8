/**
 * Guesses what each node of a flowchart stands for, from its label, shape, style and position. A label that names an
 * action is work (a model call or a tool), and one that names a thing is data. The patterns match the lower-case
 * words of `toWords` unless they are tested on `label`; `guessKinds`, at the end, applies them.
 */

import { END, START, type WorkflowNode } from '../../engine/contract/workflow.ts';
import { type Activity, namesModel, readActivity, readPhrase, startsWithVerb } from './activity.ts';
import type { Chart, ChartNode } from './flowchart.ts';
import {
  anyOf,
  contains,
  END_WORD,
  ENDS,
  FOR_EACH,
  isExactly,
  PERSON,
  PERSON_NAME,
  DISPATCHER_NAME,
  START_WORD,
  STARTS,
  toWords,
} from './vocabulary.ts';

/** A terminal is an input, an output or a result on the way. */
export type NodeKind = 'call' | 'tool' | 'terminal' | 'store' | 'junction';

export const ASSUMED_TIME = { seconds: { base: 3, variation: 0.3 } } satisfies WorkflowNode;
export const ASSUMED_TOKENS = { input: 1000, output: 300 } satisfies WorkflowNode;

export const isWork = (kind?: NodeKind): boolean => kind === 'call' || kind === 'tool';

const startsWith = (words: string): RegExp => new RegExp(`^${anyOf(words)}(?: |$)`);
const endsWith = (words: string): RegExp => new RegExp(`(?:^| )${anyOf(words)}$`);

/** As in "Human review" or "User feedback", but not "User intent classifier". */
const HUMAN_STEP =
  /^(?:human|manual|hitl)\b|^user (?:feedback|review|approv|confirm|clarif|select|deci)\w*(?: |$)(?!.*(?:er|or|agent)$)/;

/** LangGraph's pause for a person. */
const INTERRUPT = /\binterrupt\(/;

const DATABASE_BRANDS =
  'redis postgres postgre_sql my_sql sqlite mongo_db neo4j chroma qdrant pinecone faiss weaviate milvus s3 kafka';
const STORE = endsWith(`databases? db stores? storage cache memory logs? checkpointer knowledge_base
  registry dashboard ledger telemetry ${DATABASE_BRANDS}`);
/** A queue is no store, because the flow continues through it. */
const QUEUE = /^(?:\S+ )?(?:queue|buffer)$/;
const STORE_BRAND = startsWith(`${DATABASE_BRANDS} prometheus grafana langfuse lang_smith`);
const STORE_AREA = contains(
  'storage stores? databases? persistence legend observability monitoring tracking',
);
const FILE_NAME = /^\S*\.(?:md|json|jsonl|ya?ml|csv|txt|pdf|html|toml|env|ipynb|db)$/i;

/** Names of data, which are hardly ever the name of a step. */
const DATA =
  endsWith(`inputs? outputs? results? responses? requests? quer(?:y|ies) questions? parameters? config
  configuration files? json documents? docs data datasets? artifacts? summaries reports events? chunks pdfs?`);
/** As in "Tool response" or "Search results", whose first word is no verb. */
const RETURNED = isExactly(
  `${anyOf('tool api search retrieval query test execution evaluation')} ${anyOf('results? responses? outputs?')}`,
);
/** These name a step about as often as its product. */
const PRODUCT_OF_STEP = endsWith(
  'answer report summary plan prompt message topic task goal objective problem readme text content',
);
/** As in "Final report" or "Validated object". */
const DESCRIBED = new RegExp(
  `^(?:${anyOf('final raw new initial incoming original structured relevant top')}|${PERSON}|\\w{3,}[^e]ed) `,
);
/** As in "Approved". */
const STATE = /^\w{3,}[^e]ed$/;
const ENTRY = isExactly(
  `(?:${STARTS}|input|trigger|${PERSON})(?: .*)?|prompt|message|topic|task|goal|problem|idle`,
);
/** As in "Research topic", whose first word is no verb. */
const REQUEST = isExactly(
  `${anyOf('research search chat')} ${anyOf('topic question query request goal message')}`,
);
const EXIT = isExactly(
  `(?:${ENDS}|return|display|exit|output)(?: .*)?|finish|success|failure|error|abort|(?:.* )?(?:complete|done|ready|\\w{3,}[^e]ed)`,
);
/** As in "Agent start" or "Supervisor end", but not "Front end". */
const MARKER = /^(?!front |back )\S+ (?:start|end)$|^(?:fan ?(?:out|in)|fork|join|idle)$/;
/** As in "Section complete" or "Fan out sections". */
const MILESTONE = /^fan ?(?:out|in) | (?:complete|done|ready)$/;
/** A function that only directs the flow, as "should_continue" or "search_join". */
const CONTROL =
  /^(?:should|is|has|needs) \S+(?: \S+)?$|^route (?:after|by|on|to) |(?:^| )(?:condition|join|dispatch|fan ?(?:in|out))$/;
const QUESTION = /[?？]/;
/** A comparison, or the diamond that LangGraph4j draws for a conditional edge. */
const TEST_IN_CODE = /[<>≤≥]|[=!]=|^check state$/;
/** A question with one of these words needs a judgement, unless the step before it has made that. */
const QUALITY = contains('good (?:ir)?relevant grounded faithful hallucinat\\w+ useful helpful');
const JUDGE = contains(
  'grad(?:e|er|ing) evaluat\\w+ judge critic critique review(?:er)? verif\\w+ assess\\w* reflect\\w*',
);
const CHECK = contains('check(?:er)? validat\\w+');
/** The outcome of a decision, drawn as a node. */
const ANSWER = isExactly('yes|no|true|false');
/** A fixed reply, or the name of a message. */
const FIXED_TEXT = /^["'“].*["'”]$|^(?:I (?:don|do not|can)|Sorry)/;
/** As in "Recruiter" or "Economist". */
const ROLE = /^\S+(?:er|or|ist)$/;
const MODEL_STYLE = contains('llms? ai models? agents?');
const CODE_STYLE = contains('tools? code det deterministic functions? util\\w* io data infra external human');

const LLM_STYLE = contains('llms?');

/** Whether the label names a language model, or the node has a style class such as "llm". */
const isMarkedAsModel = (node: ChartNode): boolean => namesModel(node) || LLM_STYLE.test(toWords(node.style));

/** Where a node stands in the chart. */
interface Place {
  isFirst: boolean;
  isLast: boolean;
  /** An arrow leads from it to a node such as "End". */
  isBeforeEnd: boolean;
  /** Its shape is that of a terminal or of data, and the other steps have another. */
  isDrawnAsData: boolean;
  /** The nodes that lead to it, also through decisions. */
  before: ChartNode[];
}

function namesData({ title, words, label }: ChartNode, place: Place): boolean {
  const { isFirst, isLast, isBeforeEnd, isDrawnAsData, before } = place;
  if ((isFirst && ENTRY.test(title)) || (isLast && (EXIT.test(title) || FIXED_TEXT.test(label)))) return true;
  const followsModel = before.some((one) => readActivity(one) === 'model');
  if (STATE.test(title) || (followsModel && DESCRIBED.test(title) && PRODUCT_OF_STEP.test(title)))
    return true;
  const isOuter = isFirst || isLast;
  const isOneWord = !title.includes(' ');
  // If the end has a node of its own, the one before it is a step, such as "Direct answer".
  if (isBeforeEnd && PRODUCT_OF_STEP.test(title) && !isDrawnAsData) return DESCRIBED.test(title);
  if (DATA.test(title)) return isOuter || isOneWord || isDrawnAsData || DESCRIBED.test(title);
  if (PRODUCT_OF_STEP.test(title)) return isOneWord ? isLast && isDrawnAsData : isOuter || isDrawnAsData;
  return isOuter && DESCRIBED.test(words) && PRODUCT_OF_STEP.test(words);
}

/** The kind of a diamond. Most only test what the step before them has found, which is no work. */
function guessDecision(node: ChartNode, { before, isFirst }: Place, marksModels: boolean): NodeKind {
  const { title, words, label } = node;
  if (isMarkedAsModel(node)) return 'call';
  if (HUMAN_STEP.test(title) || INTERRUPT.test(label)) return QUESTION.test(label) ? 'terminal' : 'tool';
  if (TEST_IN_CODE.test(label) || FOR_EACH.test(words)) return 'terminal';
  if (QUESTION.test(label) && !JUDGE.test(title)) {
    const isJudged = before.some((one) => JUDGE.test(one.title) || CHECK.test(one.title));
    return QUALITY.test(words) && !marksModels && !isJudged ? 'call' : 'terminal';
  }
  if (CONTROL.test(title) || (isFirst && ENTRY.test(title))) return 'terminal';
  const activity = readActivity(node);
  if (activity === 'code') return startsWithVerb(title) && !CHECK.test(title) ? 'tool' : 'terminal';
  if (activity === 'model' && !CHECK.test(title)) return 'call';
  const isDecided = before.some((one) => ['model', 'either'].includes(readActivity(one) ?? ''));
  return marksModels || isDecided ? 'terminal' : 'call';
}

/** The kind of a node that is no step of work, or that is a person's step or a store's. Otherwise undefined. */
function guessNonWork(node: ChartNode, place: Place): NodeKind | undefined {
  const { title, words, label, area } = node;
  const isOuter = place.isFirst || place.isLast;
  if ([START_WORD, END_WORD, PERSON_NAME, MARKER, QUEUE, ANSWER, FOR_EACH].some((one) => one.test(words)))
    return 'terminal';
  if (PERSON_NAME.test(title)) return isOuter ? 'terminal' : 'tool';
  if (FILE_NAME.test(label)) return 'store';
  if (RETURNED.test(words) || (place.isDrawnAsData && MILESTONE.test(title))) return 'terminal';
  const hasVerb = startsWithVerb(title) && !(isOuter && /^(?:return|display|show|stop) /.test(title));
  if (STORE.test(title) && !hasVerb) return 'store';
  if (place.isFirst && ((!hasVerb && ENTRY.test(title)) || REQUEST.test(title))) return 'terminal';
  if (isMarkedAsModel(node)) return undefined;
  const isAgent = / agent$/.test(title);
  if (isOuter && place.isDrawnAsData && !isAgent) return 'terminal';
  if (hasVerb || isAgent) return undefined;
  if (node.shape === 'data' && place.isDrawnAsData) return 'terminal';
  if (namesData(node, place)) return 'terminal';
  if (STORE_BRAND.test(title) || STORE_AREA.test(area)) return place.isLast ? 'store' : 'tool';
  return undefined;
}

/** A class such as "llm" or "tool" is the author's own word for the kind. */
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
function callsModel(node: ChartNode, { before }: Place, steps: readonly ChartNode[]): boolean {
  const own = readOwnActivity(node);
  const area = /\b(?:agents|llms?|tools)$/.test(node.area) ? readPhrase(node.area) : undefined;
  const activity = own === 'model' || own === 'code' ? own : (readPeers(node, steps) ?? area);
  if (activity) return activity === 'model';
  if (marksModelCalls(steps)) return false;
  if (own === 'either') return true;
  // Among known words, an unknown one mostly describes code, unless it names a role or a router's specialist.
  const isSpecialist = ROLE.test(node.title) || before.some(({ title }) => DISPATCHER_NAME.test(title));
  return isSpecialist || steps.every((step) => readOwnActivity(step) !== 'model');
}

export function guessKinds({ nodes, links, isLangGraph }: Chart): Map<string, NodeKind> {
  // Some authors draw every step with round ends.
  const isMostly = (shape: ChartNode['shape']): boolean =>
    nodes.size > 4 &&
    [...nodes.values()].every((node) => [shape, 'junction', 'decision'].includes(node.shape));
  const sourcesOf = (name: string): string[] =>
    links.flatMap(({ source, target }) => (target === name ? source : []));
  const locate = (name: string, { shape }: ChartNode): Place => ({
    isFirst: sourcesOf(name).every((source) => source === START),
    isLast: links.every(({ source, target }) => source !== name || !nodes.has(target)),
    isBeforeEnd: links.some(({ source, target }) => source === name && target === END),
    isDrawnAsData: (shape === 'terminal' || shape === 'data') && !isMostly(shape),
    before: sourcesOf(name)
      .flatMap((source) =>
        nodes.get(source)?.shape === 'decision' ? [source, ...sourcesOf(source)] : source,
      )
      .flatMap((source) => (source === name ? [] : (nodes.get(source) ?? []))),
  });
  const marksModels = marksModelCalls([...nodes.values()]);

  function guessByPlace(node: ChartNode, place: Place): NodeKind | undefined {
    const { shape, title } = node;
    if (shape === 'junction') return 'junction';
    // Some authors draw their agents as cylinders.
    const isAgent = shape === 'store' && /\bagent$/.test(node.words);
    if (!isAgent && (shape === 'store' || shape === 'note'))
      return PERSON_NAME.test(title) ? 'terminal' : 'store';
    if (shape === 'decision') return guessDecision(node, place, marksModels);
    if (CONTROL.test(title) && !namesModel(node)) return 'terminal';
    // Every node of an exported graph is a function.
    return isLangGraph ? undefined : guessNonWork(node, place);
  }
  const guesses = Array.from(nodes, ([name, node]) => {
    const place = locate(name, node);
    return { name, node, place, kind: guessByPlace(node, place) };
  });
  const steps = guesses.flatMap(({ node, kind }) => (kind === undefined || kind === 'call' ? node : []));
  return new Map(
    guesses.map(({ name, node, place, kind }) => [
      name,
      kind ?? (callsModel(node, place, steps) ? 'call' : 'tool'),
    ]),
  );
}
