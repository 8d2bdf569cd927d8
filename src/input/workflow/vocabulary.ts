/** What the words of a label suggest. All of it is a guess, which the import reports. */

const anyOf = (words: string): string => `(?:${words.trim().split(/\s+/).join('|').replaceAll('_', ' ')})`;
const isExactly = (pattern: string): RegExp => new RegExp(`^(?:${pattern})$`);
const contains = (words: string): RegExp => new RegExp(`(?:^| )${anyOf(words)}(?: |$)`);

/** Lower-case words with single spaces, from "🚀 Start!", "web_search" or "WebSearch". */
export const toWords = (label: string): string =>
  label
    .replace(/(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu}{2})(?=\p{Lu}\p{Ll}{2})/gu, ' ')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
    .toLowerCase();

const STARTS = anyOf('start begin inicio início début начало старт 开始 開始 시작');
const ENDS = anyOf('end stop done fin fim ende конец 结束 結束 終了 종료');
const PERSON = anyOf('users? customer client human caller 用户');
const INPUT = anyOf('inputs? query question request prompt message topic task goal');
const OUTPUT = anyOf('outputs? results? response');
const STORE = anyOf(`databases? db store storage cache memory logs? checkpointer knowledge_base
  redis postgres postgre_sql sqlite chroma qdrant pinecone faiss`);

export const START_WORD = isExactly(STARTS);
export const END_WORD = isExactly(ENDS);
/** As in "Agent start" or "Supervisor end", but not "Front end". */
export const MARKER_NAME = /^(?!front |back )\S+ (?:start|end)$/;
export const PERSON_NAME = isExactly(PERSON);
/** Names of what a run begins with, and of what it ends with. */
export const ENTRY_NAME = isExactly(
  `(?:${STARTS}|input|${PERSON})(?: .*)?|(?:(?:incoming|new|raw|initial|research) )?${INPUT}`,
);
export const EXIT_NAME = isExactly(
  `(?:${ENDS}|return|display|exit)(?: .*)?|finish(?:ed)?|completed?|success|fail(?:ed|ure)|error|${PERSON}` +
    `|(?:.* )?(?:reached|exceeded|aborted|completed?)|(?:(?:final|user|output) )?${OUTPUT}(?: to (?:the )?${PERSON})?|final (?:\\S+ )?(?:answer|report|readme|document)`,
);
export const REQUEST_WORD = contains('query question request user');
export const AGENT_NAME = /(?:^| )(?:agent|llm)$/;
export const STORE_NAME = new RegExp(`(?:^| )${STORE}$`);
export const TOOL_NAME = /(?:^| )(?:tools?(?: node| executor| execution| calls?)?|api)$|^mcp server/;
/** "Update the cache" is a step, whereas "Cache" is a store. */
export const ACTION = new RegExp(
  `^${anyOf('add check clear fetch get load persist query read retrieve save search store update write')} `,
);
export const MODEL_WORK = contains(`llms? agents? model gpt claude gemini select choose pick decide plan
  generate summari[sz]e analy[sz]e extract`);

export const ROUTER_NAME = contains(
  'rout(?:e|er|es|ing) classif(?:y|ier) triage switch decide decision select',
);
export const CHOOSER_NAME = contains('supervisor agent llm model');
export const SPLITTER_NAME = contains(
  'split(?:s|ter)? parallel fan_?out fork broadcast map scatter decompose',
);
export const MERGER_NAME =
  contains(`merge[rs]? aggregat(?:e|or|ion) synthesi(?:s|[sz]er?) combiner? join reducer?
  fan_?in gather collect(?:or)? fusion consolidate vote`);
/** A label that says when an arrow is taken, and not what it carries. */
export const CONDITION =
  contains(`yes no y n true false if else otherwise unless when not ok pass(?:es|ed)? valid
  invalid fail(?:s|ed|ures?)? errors? success retry fallback timeout optional needed needs? approved?
  reject(?:ed)? hit miss done default 是 否`);
/** A label that says that its arrow is taken besides the others. */
export const UNCONDITIONAL = new RegExp(
  `^${anyOf('\\d+ uses? reads? writes? stores? saves? logs? updates? emits? always')}(?: |$)|parallel|concurrent`,
);
/** As in "Worker ×N" or "for each topic". */
export const MANY_COPIES = /(?:×|\bx) ?[NnKk]\b|\b[NnKk] ?×|\b[Ff]or each\b/;
/** LangGraph's `Send`, as the label of an arrow. */
export const SEND = /^Send(?:$|\(| API)/;
/** As in "retry, max 3". */
export const REPEAT_LIMIT = /(?:^| )(?:max(?:imum)?|up to|at most) (\d{1,2})(?!\d)/;

const PERCENTAGE = /(?<![\d.,])(\d{1,3}(?:[.,]\d{1,6})?)\s?%/;
const COMPARISON = /[<>≤≥]|% ?\+|\d ?%? ?[-–] ?\d/;
const COMPARING_WORD = contains('above below over under least most than exceeds? between threshold');
const MEASURE = contains('confidence confident score accuracy coverage similarity match quality complete');

/** The first percentage in a label as a share, or NaN. */
export const readShare = (label: string): number =>
  Number(PERCENTAGE.exec(label)?.[1].replace(',', '.')) / 100;

export const comparesValue = (label: string): boolean =>
  COMPARISON.test(label) || COMPARING_WORD.test(toWords(label));

export const namesMeasure = (label: string): boolean => MEASURE.test(toWords(label));
