/**
 * The words by which `kinds.ts` recognizes what a node of a flowchart stands for. Most patterns match the lower-case
 * words of `toWords`. In a list of words, spaces separate the alternatives, and an underscore joins a phrase.
 */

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

const startsWith = (words: string): RegExp => new RegExp(`^${anyOf(words)}(?: |$)`);

const endsWith = (words: string): RegExp => new RegExp(`(?:^| )${anyOf(words)}$`);

/** A word such as "approved", but not "red" or "proceed". */
const PARTICIPLE = '\\w{3,}[^e]ed';

// Steps that wait for a person.

/** As in "Human review" or "User feedback", but not "User intent classifier". */
export const HUMAN_STEP =
  /^(?:human|manual|hitl)\b|^user (?:feedback|review|approv|confirm|clarif|select|deci)\w*(?: |$)(?!.*(?:er|or|agent)$)/;

/** LangGraph's pause for a person. */
export const INTERRUPT = /\binterrupt\(/;

// Stores.

const DATABASE_BRANDS =
  'redis postgres postgre_sql my_sql sqlite mongo_db neo4j chroma qdrant pinecone faiss weaviate milvus s3 kafka';
export const STORE_NAME =
  endsWith(`databases? db stores? storage cache memory logs? checkpointer knowledge_base
  registry dashboard ledger telemetry ${DATABASE_BRANDS}`);
/** A queue is no store, because the flow continues through it. */
const QUEUE = /^(?:\S+ )?(?:queue|buffer)$/;
export const STORE_BRAND = startsWith(`${DATABASE_BRANDS} prometheus grafana langfuse lang_smith`);
export const STORE_AREA = contains(
  'storage stores? databases? persistence legend observability monitoring tracking',
);
export const FILE_NAME = /^\S*\.(?:md|json|jsonl|ya?ml|csv|txt|pdf|html|toml|env|ipynb|db)$/i;

// Data, inputs and outputs.

/** Names of data, which are hardly ever the name of a step. */
export const DATA_NAME =
  endsWith(`inputs? outputs? results? responses? requests? quer(?:y|ies) questions? parameters? config
  configuration files? json documents? docs data datasets? artifacts? summaries reports events? chunks pdfs?`);
/** As in "Tool response" or "Search results", whose first word is no verb. */
export const TOOL_RESULT = isExactly(
  `${anyOf('tool api search retrieval query test execution evaluation')} ${anyOf('results? responses? outputs?')}`,
);
/** These name a step about as often as its product. */
export const STEP_OR_PRODUCT = endsWith(
  'answer report summary plan prompt message topic task goal objective problem readme text content',
);
/** Starts with an adjective or a participle, as in "Final report" or "Validated object". */
export const STARTS_WITH_ADJECTIVE = new RegExp(
  `^(?:${anyOf('final raw new initial incoming original structured relevant top')}|${PERSON}|${PARTICIPLE}) `,
);
/** As in "Approved". */
export const LONE_PARTICIPLE = isExactly(PARTICIPLE);
/** The first node of a chart, as in "User query". */
export const INPUT_NAME = isExactly(
  `(?:${STARTS}|input|trigger|${PERSON})(?: .*)?|prompt|message|topic|task|goal|problem|idle`,
);
/** As in "Research topic", whose first word is no verb. */
export const REQUEST = isExactly(
  `${anyOf('research search chat')} ${anyOf('topic question query request goal message')}`,
);
/** The last node of a chart, as in "Return result" or "Task complete". */
export const OUTPUT_NAME = isExactly(
  `(?:${ENDS}|return|display|exit|output)(?: .*)?|finish|success|failure|error|abort|(?:.* )?(?:complete|done|ready|${PARTICIPLE})`,
);

// Markers and decisions.

/** As in "Agent start" or "Supervisor end", but not "Front end". */
const MARKER = /^(?!front |back )\S+ (?:start|end)$|^(?:fan ?(?:out|in)|fork|join|idle)$/;
/** As in "Section complete" or "Fan out sections". */
export const MILESTONE = /^fan ?(?:out|in) | (?:complete|done|ready)$/;
/** A function that only directs the flow, as "should_continue" or "search_join". */
export const FLOW_CONTROL =
  /^(?:should|is|has|needs) \S+(?: \S+)?$|^route (?:after|by|on|to) |(?:^| )(?:condition|join|dispatch|fan ?(?:in|out))$/;
export const QUESTION_MARK = /[?？]/;
/** A comparison, or the diamond that LangGraph4j draws for a conditional edge. */
export const TEST_IN_CODE = /[<>≤≥]|[=!]=|^check state$/;
/** A question with one of these words needs a judgement, unless the step before it has made that. */
export const QUALITY_WORD = contains('good (?:ir)?relevant grounded faithful hallucinat\\w+ useful helpful');
export const JUDGE = contains(
  'grad(?:e|er|ing) evaluat\\w+ judge critic critique review(?:er)? verif\\w+ assess\\w* reflect\\w*',
);
export const CHECK = contains('check(?:er)? validat\\w+');
/** The outcome of a decision, drawn as a node. */
const ANSWER = isExactly('yes|no|true|false');
/** A node whose words match one of these does no work, wherever it stands. */
export const NO_WORK_NAMES = [START_WORD, END_WORD, PERSON_NAME, MARKER, QUEUE, ANSWER, FOR_EACH];
/** A fixed reply, or the name of a message. */
export const FIXED_TEXT = /^["'“].*["'”]$|^(?:I (?:don|do not|can)|Sorry)/;

// Hints of whether a model or code does a step.

/** As in "Recruiter" or "Economist". */
export const JOB_TITLE = /^\S+(?:er|or|ist)$/;
/** Names of style classes. */
export const MODEL_STYLE = contains('llms? ai models? agents?');
export const CODE_STYLE = contains(
  'tools? code det deterministic functions? util\\w* io data infra external human',
);

/** Stricter than `MODEL_STYLE`: this class counts as much as a model's name in the label. */
export const LLM_STYLE = contains('llms?');
