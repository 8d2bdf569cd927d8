/** What a node of a flowchart stands for. A label that names an action is work, and one that names a thing is none. */
import { START, type WorkflowNode } from '../../engine/contract/workflow.ts';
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
  START_WORD,
  STARTS,
} from './vocabulary.ts';

/** A terminal is an input, an output or a result on the way. */
export type NodeKind = 'call' | 'tool' | 'terminal' | 'store' | 'junction';

export const ASSUMED_TIME = { seconds: { base: 3, variation: 0.3 } } satisfies WorkflowNode;
export const ASSUMED_TOKENS = { input: 1000, output: 300 } satisfies WorkflowNode;

export const isWork = (kind?: NodeKind): boolean => kind === 'call' || kind === 'tool';

const startsWith = (words: string): RegExp => new RegExp(`^${anyOf(words)}(?: |$)`);
const endsWith = (words: string): RegExp => new RegExp(`(?:^| )${anyOf(words)}$`);

const MODEL = contains('llms? (?:sub)?agents? model gpt claude gemini open_?ai anthropic ollama');
const MODEL_VERB =
  startsWith(`select choose pick decide plan generate summari[sz]e analy[sz]e extract answer ask
  assess build check classify combine compare compile compose create critique decompose define design detect draft
  evaluate expand explain finali[sz]e find fix format grade identify implement improve judge make merge optimi[sz]e
  polish prepare process produce propose rank refine reflect regenerate repair review revise rewrite route
  score synthesi[sz]e transform translate validate verify write aggregate collect gather handle get apply`);
const TOOL_VERB =
  startsWith(`fetch load save store persist read retrieve search embed index upload download send
  notify log record deploy commit publish scrape crawl parse chunk cache initiali[sz]e authenticate
  (?:run|execute)_(?:the_)?(?:tests?|code|sql|query|tools?|commands?)`);
const OTHER_VERB =
  startsWith(`add clear update query run execute call invoke split clean filter ingest convert rerank
  rephrase reformulate enrich normali[sz]e interpret understand solve test edit scan inspect assemble \\S+_(?:the|a|an|all|each)`);
const TOOL =
  endsWith(`tools?(?:_(?:executor|execution|calls?))? apis? servers? services? gateway adapter endpoint ui
  app frontend backend cli sandbox browser parser loader retriever retrieval search scraper crawler embeddings?
  (?:http|api)_(?:request|call)s? embedder chunking chunker auth(?:entication)? logger`);
const HUMAN_STEP = /^(?:human|manual) /;

const PRODUCT =
  'redis postgres postgre_sql my_sql sqlite mongo_db neo4j chroma qdrant pinecone faiss weaviate milvus s3 kafka';
const STORE = endsWith(`databases? db stores? storage cache memory logs? checkpointer knowledge_base
  registry dashboard ${PRODUCT}`);
/** Unlike a store, it passes its work on. */
const QUEUE = /^(?:\S+ )?(?:queue|buffer)$/;
const STORE_PRODUCT = startsWith(`${PRODUCT} prometheus grafana langfuse lang_smith`);
const STORE_AREA = contains('storage stores? databases? persistence legend');
const FILE_NAME = /^\S*\.(?:md|json|jsonl|ya?ml|csv|txt|pdf|html|toml|env|ipynb|db)$/i;

/** These are hardly ever the name of a step. */
const DATA =
  endsWith(`inputs? outputs? results? responses? requests? quer(?:y|ies) questions? parameters? config
  configuration files? json documents? docs data datasets? artifacts? events? chunks pdfs?`);
/** As in "Tool response" or "Search results", whose first word is no verb. */
const RETURNED = isExactly(
  `${anyOf('tool api search retrieval query test execution evaluation')} ${anyOf('results? responses? outputs?')}`,
);
/** These name a step about as often as its product. */
const PRODUCT_OF_STEP = endsWith(
  'answer report summary prompt message topic task goal objective problem readme text content',
);
/** As in "Final report" or "Validated object". */
const DESCRIBED = new RegExp(
  `^(?:${anyOf('final raw new initial incoming original structured relevant top')}|${PERSON}|\\w{3,}[^e]ed) `,
);
const ENTRY = isExactly(
  `(?:${STARTS}|input|trigger|${PERSON})(?: .*)?|prompt|message|topic|task|goal|problem|idle`,
);
const EXIT = isExactly(
  `(?:${ENDS}|return|display|exit|output)(?: .*)?|finish|success|failure|error|abort|(?:.* )?(?:complete|done|ready|\\w{3,}[^e]ed)`,
);
/** As in "Agent start" or "Supervisor end", but not "Front end". */
const MARKER = /^(?!front |back )\S+ (?:start|end)$|^(?:fan ?(?:out|in)|fork|join|idle)$/;
/** As in "Section complete" or "Fan out sections". */
const MILESTONE = /^fan ?(?:out|in) | (?:complete|done|ready)$/;
/** A comparison, or the diamond that LangGraph4j draws for a conditional edge. */
const TEST_IN_CODE = /[<>≤≥]|[=!]=|^check state$/;
/** A question with one of these words needs a judgement, unless the step before it has made that. */
const QUALITY =
  contains(`good correct accurate (?:ir)?relevant grounded supported hallucinat\\w+ useful helpful
  (?:in)?sufficient enough satisf\\w+ acceptable (?:un)?safe clear ambiguous complex`);
const JUDGE = contains(
  'grad(?:e|er|ing) evaluat\\w+ judge critic critique review(?:er)? verif\\w+ assess\\w* reflect\\w*',
);
/** The outcome of a decision, drawn as a node. */
const ANSWER = isExactly('yes|no|true|false');
const SNAKE_CASE = /^[a-z\d]+(?:_[a-z\d]+)+$/;
/** As in "writer" or "analysis", which make "web_search_writer" a step of its own. */
const ROLE_ENDING = /(?:er|or|ion|sis|ing|ary)$/;

interface Place {
  isFirst: boolean;
  isLast: boolean;
  /** Its shape is that of a terminal or of data, and the other steps have another. */
  isDrawnAsData: boolean;
  /** A step that grades or reviews leads to it. */
  followsJudge: boolean;
}

/** Every node of an exported graph is a function, so the only question is whether it calls a model. */
function guessFunction({ title, label }: ChartNode): NodeKind {
  if (MODEL.test(title) || MODEL_VERB.test(title)) return 'call';
  if (title === 'should continue') return 'terminal';
  if ([TOOL, TOOL_VERB, HUMAN_STEP].some((one) => one.test(title))) return 'tool';
  // An identifier may name its service first, as in "slack_send_message".
  const action = title.slice(title.indexOf(' ') + 1);
  return SNAKE_CASE.test(label) && TOOL_VERB.test(action) && !ROLE_ENDING.test(action) ? 'tool' : 'call';
}

function guessDecision({ title, words, label }: ChartNode, { followsJudge }: Place): NodeKind {
  if (TEST_IN_CODE.test(label) || FOR_EACH.test(words)) return 'terminal';
  if (!label.includes('?') || MODEL.test(words) || JUDGE.test(title)) return 'call';
  return QUALITY.test(words) && !followsJudge ? 'call' : 'terminal';
}

function namesData({ title, words }: ChartNode, { isFirst, isLast, isDrawnAsData }: Place): boolean {
  if ((isFirst && ENTRY.test(title)) || (isLast && EXIT.test(title))) return true;
  const isOuter = isFirst || isLast;
  const isOneWord = !title.includes(' ');
  if (DATA.test(title)) return isOuter || isOneWord || isDrawnAsData || DESCRIBED.test(title);
  if (PRODUCT_OF_STEP.test(title)) return !isOneWord && (isOuter || isDrawnAsData);
  return isOuter && DESCRIBED.test(words) && PRODUCT_OF_STEP.test(words);
}

function guessKind(node: ChartNode, place: Place): NodeKind {
  const { title, words, label, area, shape } = node;
  if (shape === 'decision') return guessDecision(node, place);
  if (
    [START_WORD, END_WORD, PERSON_NAME, MARKER, QUEUE, ANSWER, FOR_EACH].some((pattern) =>
      pattern.test(words),
    )
  )
    return 'terminal';
  if (PERSON_NAME.test(title)) return place.isFirst || place.isLast ? 'terminal' : 'tool';
  if (FILE_NAME.test(label)) return 'store';
  if (RETURNED.test(words) || (place.isDrawnAsData && MILESTONE.test(title))) return 'terminal';
  const hasVerb = title.includes(' ') && [MODEL_VERB, TOOL_VERB, OTHER_VERB].some((verb) => verb.test(title));
  if (STORE.test(title)) return hasVerb ? 'tool' : 'store';
  if (MODEL.test(words) && !(place.isFirst && ENTRY.test(title))) return 'call';
  if (place.isDrawnAsData && (place.isFirst || place.isLast)) return 'terminal';
  if (!hasVerb && namesData(node, place)) return 'terminal';
  if (!hasVerb && (STORE_PRODUCT.test(title) || STORE_AREA.test(area)))
    return place.isLast ? 'store' : 'tool';
  return /\btool$|^mcp /.test(words) ? 'tool' : guessFunction(node);
}

export function guessKinds({ nodes, links, isLangGraph }: Chart): Map<string, NodeKind> {
  // Some authors draw every step with round ends.
  const isMostly = (shape: ChartNode['shape']): boolean =>
    nodes.size > 4 &&
    [...nodes.values()].every((node) => [shape, 'junction', 'decision'].includes(node.shape));

  function guess(name: string, node: ChartNode): NodeKind {
    const { shape } = node;
    if (shape === 'junction') return 'junction';
    if (shape === 'store' || shape === 'note') return PERSON_NAME.test(node.title) ? 'terminal' : 'store';
    if (isLangGraph) return guessFunction(node);
    return guessKind(node, {
      isFirst: links.every(({ source, target }) => target !== name || source === START),
      isLast: links.every(({ source, target }) => source !== name || !nodes.has(target)),
      isDrawnAsData: (shape === 'terminal' || shape === 'data') && !isMostly(shape),
      followsJudge: links.some(
        ({ source, target }) => target === name && JUDGE.test(nodes.get(source)?.title ?? ''),
      ),
    });
  }
  return new Map(Array.from(nodes, ([name, node]) => [name, guess(name, node)]));
}
