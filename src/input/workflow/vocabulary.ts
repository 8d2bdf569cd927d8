/**
 * The word patterns by which a flowchart import guesses what nodes and arrows mean. Most are matched against
 * `toWords(label)`.
 */

/** A pattern for any of these alternatives, which are separated by spaces. "_" stands for a space within one. */
export const anyOf = (words: string): string =>
  `(?:${words.trim().split(/\s+/).join('|').replaceAll('_', ' ')})`;
export const isExactly = (pattern: string): RegExp => new RegExp(`^(?:${pattern})$`);
/** Matches a text that has one of these alternatives as whole words. */
export const contains = (words: string): RegExp => new RegExp(`(?:^| )${anyOf(words)}(?: |$)`);

/** Lower-case words with single spaces, from "🚀 Start!", "web_search" or "WebSearch". */
export const toWords = (label: string): string =>
  label
    .replace(/(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu}{2})(?=\p{Lu}\p{Ll}{2})/gu, ' ')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
    .toLowerCase();

/** The words of "Fetch pages" in "2. Fetch pages (cached)", or in "Step 2: Fetch pages" above further lines. */
export const toTitle = (label: string): string =>
  toWords(
    label
      .replace(/^[^\p{L}]*(?:(?:step|phase|stage|node|layer|start) ?\d*\s*[:.]\s*)?/iu, '')
      .split(/\n|\s[-–—·]\s|\s\(|[:（]/)[0],
  ).replace(/ node$/, '');

export const STARTS = anyOf('start begin inicio início début начало старт 开始 開始 시작');
export const ENDS = anyOf('end stop done fin fim ende конец 结束 結束 終了 종료');
export const PERSON = anyOf('users? customer client human caller developer operator admin 用户');

export const START_WORD = isExactly(STARTS);
export const END_WORD = isExactly(ENDS);
/** A word in the name of a way for a run to end. */
export const ENDING =
  contains(`${ENDS} exit finish(?:ed)? completed? abort(?:ed)? cancel(?:l?ed)? abandon(?:ed)?
  terminated? halt(?:ed)? fail(?:ed|ure)? rejected`);
export const REPLY_WORD = contains('answer response reply');
/** The number at the end of "Task 2" or "Task N". */
export const NUMBERED = / (?:\d{1,3}|[Nn])$/;
export const PERSON_NAME = isExactly(`(?:(?:end|human) )?${PERSON}|user browser`);
export const REQUEST_WORD = contains('query question request user');

export const ROUTER_NAME = contains(
  'rout(?:e|er|es|ing) classif(?:y|ier|ication) triage switch decide decision select(?:or|ion$)? choose intent gate balancer conditional 路由 判断 分类',
);
/** A step that hands the work to others. */
export const DISPATCHER_NAME = contains(
  'rout(?:e|er|ing) classif\\w+ triage supervisor orchestrator coordinator dispatch(?:er)?',
);
export const CHOOSER_NAME = contains('supervisor agent llm model');
export const COORDINATOR_NAME = contains('orchestrator coordinator');
export const SPLITTER_NAME = contains(
  'split(?:s|ter)? parallel fan_?out fork broadcast map scatter decompose spawns? concurrent(?:ly)? 并行',
);
export const FORK_NAME = contains('dispatch(?:er)? parallel fan_?out fork broadcast scatter');
export const FAN_OUT = /^fan ?out\b|\bfans? ?out (?:per|for each|over|across|by) /;
/** As in "For each topic": a node that does no work itself, and repeats what follows. */
export const FOR_EACH = /^(?:loop )?for ?each(?: \S+)?(?: loop| in \S+)?$/;
/** As in "Per-topic research", the title of a subgraph. */
export const PER_ITEM = /^per /;
/** Words that may or may not stand for copies. */
export const REPEATS_PER_ITEM = contains(
  'each foreach every per fans?_?out map_?reduce (?:map|loop|iterate)s?_over',
);
export const PARALLEL = contains('parallel concurrent(?:ly)? fan_?out');
export const MERGER_NAME =
  contains(`merge[rs]? aggregat(?:e|or|ion) synthesi(?:s|[sz]er?) combiner? join reducer?
  fan_?in gather collect(?:or)? fusion consolidate vote`);
/** A label that says when an arrow is taken, and not what it carries. */
const CONDITION = contains(`yes no y n true false if else otherwise unless when not ok pass(?:es|ed)? valid
  invalid fail(?:s|ed|ures?)? errors? success retry fallback timeout exceeded exhausted optional needed needs? approved?
  reject(?:ed)? hit miss done default accept(?:ed)? denied (?:in)?sufficient (?:ir)?relevant (?:un)?safe 是 否`);
/** A condition that mostly does not hold. Without an arrow for the other case, the run is taken to end. */
export const EXCEPTION = new RegExp(
  `^${anyOf('no not if unless on_(?:error|failure) invalid fail(?:s|ed|ures?)? errors? retry timeout needs? reject(?:ed)? 否')}(?: |$)`,
);
export const RETRY = contains(
  'retry retries again repeat restart loop next rewrite rephrase refine reformulate',
);
/** A label of a detour that some runs take besides the main flow. */
export const OPTIONAL = contains('optional(?:ly)? if_needed as_needed if_enabled');
/** Names of results that exclude each other. */
export const OUTCOME =
  contains(`success(?:ful)? fail(?:ed|ure)? pass(?:ed)? errors? approved? reject(?:ed)? accept(?:ed)?
  allow(?:ed)? deny denied block(?:ed)? fallback abort escalate yes no`);
/** A label that says that its arrow is taken besides the others. */
export const UNCONDITIONAL = new RegExp(
  `^${anyOf('\\d+ w(?:eight)?_\\d+ uses? reads? writes? stores? saves? logs? updates? emits? always calls? fetch(?:es)? quer(?:y|ies) loads? persists? publish(?:es)? records? sends? traces? metrics get post https? sql')}(?: |$)|parallel|concurrent`,
);
/** As in "Worker ×N" or "for each topic". */
export const MANY_COPIES = /(?:×|\bx) ?[NnKk]\b|\b[NnKk] ?×|\b(?:[Ff]or [Ee]ach|FOR EACH)\b/;
/** As in "one writer per section", "Research per topic", "Each task" or "Parallel workers", but not "requests per second". */
export const ONE_PER_ITEM =
  /\b(?:one|1|parallel) (?:\S+ ){0,3}per (?!second|minute|run|turn|request)|\bper \S+ (?:in )?parallel\b|^each |^(?:n|parallel) (?:\S+ )?\S+(?:er|or|agent)s$|\bper (?:sub ?)?(?:topic|task|question|query|section|item|chunk|document|file|source)$/;
/** LangGraph's `Send`, as the label of an arrow. */
export const SEND = /^Send(?:$|\(| API)/;
const LOOP_UNIT = anyOf('steps iterations rounds loops cycles turns times retries attempts tries');
/** As in "retry, max 3" or "attempts < 3". */
export const REPEAT_LIMIT =
  /(?:\b(?:max(?:imum)?(?:[ _](?:retries|attempts|iterations|rounds))?|up to|at most)[ :=]*|(?:retr(?:y|ies)|attempts?|iter(?:ations?)?|rounds?|loops?|revisions?)(?:[ _]count)? ?(?:<=?|≤|>=|≥) ?)(\d{1,2})(?![\d%]|\.\d)/i;
/** As in "max 5 steps", which says what it counts, unlike "max 5" or "up to 5 pages". */
export const LOOP_LIMIT = new RegExp(
  `\\b(?:max(?:imum)?|up to|at most) (?:\\d{1,2} ?x|\\d{1,2} ${LOOP_UNIT}|${LOOP_UNIT} \\d{1,2})\\b`,
);

const PERCENTAGE = /(?<![\d.,])(\d{1,3}(?:[.,]\d{1,6})?)\s?%/;
const COMPARISON = /[<>≤≥]|% ?\+|\d ?%? ?[-–] ?\d/;
/** As in "intent=refund". */
const EQUATION = /[=!]=|= ?["']?\p{L}/u;
const COMPARING_WORD = contains('above below over under least most than exceeds? between threshold');
const MEASURE = contains('confidence confident score accuracy coverage similarity match quality complete');

/** The first percentage in a label as a share, or NaN. */
export const readShare = (label: string): number =>
  Number(PERCENTAGE.exec(label)?.[1].replace(',', '.')) / 100;

export const comparesValue = (label: string): boolean =>
  COMPARISON.test(label) || COMPARING_WORD.test(toWords(label));

export const namesMeasure = (label: string): boolean => MEASURE.test(toWords(label));

/** Whether a label says when its arrow is taken. */
export const isCondition = (label: string): boolean =>
  CONDITION.test(toWords(label.replace(NUMBERED, ''))) ||
  EQUATION.test(label) ||
  comparesValue(label) ||
  readShare(label) >= 0;
