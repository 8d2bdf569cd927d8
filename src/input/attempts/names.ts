/**
 * What the name of a column in a table of attempts says about it. The first half finds the columns for a role,
 * such as the task or the mark, with `findCandidates`. The second half has tests for other kinds of column, such
 * as settings. Names are compared as `columnKey` spells them: in lower case, without separators.
 */
import { columnKey } from '../delimited.ts';

export const ATTEMPT_ROLES = ['task', 'correct', 'answer', 'key', 'group', 'tokens', 'cost'] as const;
export type AttemptRole = (typeof ATTEMPT_ROLES)[number];

/**
 * A column's name or position from 1 for each role. "none" leaves a role unused. `group` separates models and
 * settings. It and `task` may list several columns with commas. `key` is the right answer, for a table without marks.
 */
export type AttemptColumns = Partial<Record<AttemptRole, string>>;

export const NO_COLUMN = 'none';

/**
 * The columns that the reader adds: an object's key in JSON, a row's position, a file's path with and without
 * its run number, and how many rows so far have the same text.
 */
export const ADDED = {
  entry: 'entry',
  row: 'row number',
  file: 'source file',
  series: 'file series',
  occurrence: 'occurrence',
};

const TASK_NOUNS = ['task', 'question', 'problem', 'instance', 'doc', 'item', 'example', 'testcase', 'case'];

/** Names that can only mean a task, unlike "id" or "input". */
export const TASK_NAMES = [
  ...['id', 'idx', 'index', 'no', 'number', 'name'].flatMap((suffix) =>
    [...TASK_NOUNS, 'prompt', 'puzzle'].map((noun) => noun + suffix),
  ),
  'qid',
  ...TASK_NOUNS,
];

const splitWords = (words: string): string[] => words.split(' ');

/**
 * The usual names for each role, as `columnKey` spells them, the likeliest first. A plain "answer" comes late,
 * because it often holds the key.
 */
const USUAL_NAMES: Record<AttemptRole, readonly string[]> = {
  task: [...TASK_NAMES, ...splitWords('uniqueid prompt query input sampleid id idx')],
  correct: [
    ...splitWords(
      'correct iscorrect correctness passed pass ispass resolved isresolved solved exactmatch em acc',
    ),
    ...splitWords('success issuccess accuracy ok right score reward grade graded verdict outcome result'),
    ...splitWords('plusstatus basestatus status'),
  ],
  answer: [
    ...splitWords(
      'extractedanswer extractedprediction parsedanswer predictedanswer modelanswer finalanswer extracted filteredresp',
    ),
    ...splitWords('generatedanswer llmanswer predanswer predictedtarget'),
    ...splitWords('prediction predicted pred picked answer choice modeloutput output modelresponse response'),
    ...splitWords('completion actualoutput actualanswer actual'),
  ],
  key: [
    ...splitWords(
      'gold goldanswer groundtruth gt gtanswer expectedanswer correctanswer answerkey referenceanswer',
    ),
    ...splitWords('trueanswer expected expectedoutput target reference truth ideal label key taskanswer'),
  ],
  group: splitWords('model modelname modelid modelnameorpath llm system engine config variant'),
  tokens: [
    ...splitWords('totaltokens tokens tokensused numtokens tokencount outputtokens completiontokens'),
    ...splitWords('numgeneratedtokens totaloutputtokens'),
  ],
  cost: splitWords('cost costusd totalcost totalcostusd usd dollars price'),
};

/** Tried after all other names. */
const FALLBACK_NAMES: Partial<Record<AttemptRole, readonly string[]>> = {
  task: splitWords(
    'testname testid test scenario scenarioid uid uuid pid fixture puzzle exercise challenge instruction name title index entry entry2 entry3 rownumber',
  ),
  correct: splitWords('pass1 judgement judgment'),
  answer: splitWords('generation generatedtext rawoutput rawresponse llmoutput llmresponse reply'),
  key: splitWords('answer correct solution actual'),
};

/**
 * For other names: one of a role's nouns, and besides it only its qualifiers. Any other word may change the meaning,
 * as in "gold_answer" or "cost_cents".
 */
const ROLE_WORDS: Record<AttemptRole, { nouns: readonly string[]; qualifiers: readonly string[] }> = {
  task: {
    nouns: [...TASK_NOUNS, 'query'],
    qualifiers: splitWords('id uid uuid ref key num slug eval test text title statement idx index hash ng'),
  },
  correct: {
    nouns: splitWords(
      'correct correctness ok pass passed success successful solved resolved match matches acc em score reward',
    ),
    qualifiers: [
      ...splitWords(
        'is was graded judged judge marked flag test tests all eval answer final task total overall llm model per each',
      ),
      ...splitWords('sample attempt trial rollout generation'),
      ...splitWords(
        'symbolic exact strict flexible extractive math verify norm prompt level loose execution exec ex binary',
      ),
    ],
  },
  answer: {
    nouns: splitWords('answer ans prediction pred predicted extracted guess'),
    qualifiers: splitWords(
      'final model llm parsed given submitted text generated letter label option choice agent sampled all individual y',
    ),
  },
  key: {
    nouns: splitWords('gold golden gt truth expected reference ref target correct true'),
    qualifiers: splitWords('ground answer ans label letter option choice value final y'),
  },
  group: { nouns: splitWords('model llm'), qualifiers: splitWords('name id ref slug used') },
  tokens: { nouns: splitWords('tokens toks'), qualifiers: splitWords('total n num used spent') },
  cost: { nouns: splitWords('cost usd dollars'), qualifiers: splitWords('total spent spend price api in') },
};

/** The lower-case words of a name such as "task_id" or "taskId". */
export const wordsOf = (name: string): string[] =>
  name
    .split(/[^\p{L}\p{N}]+|(?<=\p{Ll})(?=\p{Lu})/u)
    .map(columnKey)
    .filter(Boolean);

/** "usage.total_tokens" counts as "total_tokens", and "scores.match.value" as "match". */
const leafOf = (name: string): string =>
  name
    .replace(/\.value$/, '')
    .split('.')
    .at(-1) || name;

/** A list is named like its items, so "graded_list" counts as "graded" and "all_predictions" as "prediction". */
const itemKeyOf = (name: string): string =>
  columnKey(leafOf(name))
    .replace(/^all|list$/g, '')
    .replace(/s$/, '');

/** The forms under which a name is looked up. */
const keysOf = (name: string): string[] => [columnKey(name), columnKey(leafOf(name)), itemKeyOf(name)];

/**
 * The columns that have one of the wanted names, in the order of those names. Among equals, the least nested is
 * first.
 */
function findByNames(names: readonly string[], wanted: readonly string[]): number[] {
  const keys = names.map(keysOf);
  const depthOf = (column: number): number => names[column].split('.').length;
  const found = wanted.flatMap((key) =>
    [...keys.keys()].filter((column) => keys[column].includes(key)).sort((a, b) => depthOf(a) - depthOf(b)),
  );
  return [...new Set(found)];
}

/** The columns whose names consist of at least one of the role's nouns, and otherwise only of its qualifiers. */
function findByWords(names: readonly string[], role: AttemptRole): number[] {
  const { nouns, qualifiers } = ROLE_WORDS[role];
  return [...names.keys()].filter((column) => {
    // "answer_correct" is a mark, and "correct_answer" the key.
    if (role === 'correct' && USUAL_NAMES.key.includes(itemKeyOf(names[column]))) return false;
    const words = wordsOf(leafOf(names[column])).filter((word) => word !== 'list');
    const others = words.filter((word) => !nouns.includes(word) && !nouns.includes(word.replace(/s$/, '')));
    return others.length < words.length && others.every((word) => qualifiers.includes(word));
  });
}

/** The "id" or "name" of a model or a run names no task. */
const isOfOtherObject = (name: string): boolean =>
  /(?:^|\.)(?:model|provider|agent|run|response|config|judge|grader)\w{0,12}\.(?:\w{1,30}\.)?(?:id|name|index|uid|uuid)$/i.test(
    name,
  );

/** The "answer" or "outputs" inside a task's own description are what is expected. */
const isExpected = (name: string): boolean =>
  /(?:^|\.)(?:task|question|problem|doc|instance|example|expected|gold|reference|target|ground_?truth)\.(?:answer|output|response)s?$/i.test(
    name,
  );

/** The positions of the columns whose names suit a role, the likeliest first. */
export function findCandidates(names: readonly string[], role: AttemptRole): number[] {
  const byWords = findByWords(names, role);
  // Several matches by words are kept only for the roles whose candidates are later checked by their contents.
  const isDecidable = byWords.length === 1 || role === 'correct' || role === 'task' || role === 'key';
  const all = [
    ...findByNames(names, USUAL_NAMES[role]),
    ...(isDecidable ? byWords : []),
    ...findByNames(names, FALLBACK_NAMES[role] ?? []),
  ];
  return [...new Set(all)].filter(
    (column) =>
      !(role === 'task' && isOfOtherObject(names[column])) &&
      !(role === 'answer' && isExpected(names[column])),
  );
}

export const suitsRole = (name: string, role: AttemptRole): boolean =>
  findCandidates([name], role).length > 0;

/** Returns a test of the last part of a dotted name, as `columnKey` spells it. */
const matchesLeaf =
  (pattern: RegExp) =>
  (name: string): boolean =>
    pattern.test(columnKey(leafOf(name)));

/** A column with such a name may only say that the API request worked, and not that the answer was right. */
export const isRequestStatusName = matchesLeaf(/^(?:success|issuccess|successful|ok|status|result|outcome)$/);

/** With fractions in it, such a column holds averages over many attempts. */
export const isAverageName = (name: string): boolean =>
  wordsOf(name).some((word) => /^(?:acc|accuracy|rate|mean|avg|match)$/.test(word));

/** The text of a task, which does not change between its attempts as a prompt may. */
export const isQuestionName = matchesLeaf(
  /^(?:question|problem|query|questiontext|problemstatement|dochash)$/,
);

/** The model's whole reply, and not an answer that was extracted from it. */
export const isReplyName = matchesLeaf(
  /^(?:model|raw|llm|actual)?(?:output|response|completion|generation|generatedtext|reply|solution|code)s?(?:list)?$/,
);

/** The text that a model was given, which several tasks may share. */
export const isTaskTextName = (name: string): boolean =>
  isQuestionName(name) || /^(?:prompt|input)$/i.test(name);

const INPUT_WORD =
  /^(?:prompt|input|instruction|question|query|problem|context|persona|template|hint|paraphrase|var|variable|param|parameter|arg|config|setting|option)s?$/;

/** Something that an attempt was given, and that true repeats share. */
export const isInputName = (name: string): boolean =>
  isSettingName(name) || wordsOf(name).some((word) => INPUT_WORD.test(word));

const MODEL_FAMILY =
  /(?<![a-z])(?:gpt|claude|sonnet|opus|haiku|gemini|gemma|llama|mistral|mixtral|qwen|deepseek|grok|kimi|glm|phi-?\d|o[134](?:-|$))/i;

/** Whether the distinct values of a column are mostly the names of language models. */
export const namesModels = (values: readonly string[]): boolean =>
  values.every(({ length }) => length <= 100) &&
  2 * values.filter((value) => MODEL_FAMILY.test(value)).length > values.length;

/** Names that mean the key in some tables and something else in others. */
export const isVagueKeyName = (name: string): boolean =>
  /^(?:answer|correct|solution|label|actual)$/i.test(name);

/** How often each answer was given, as in `{"18": 3, "14": 1}`. */
export const isTallyName = matchesLeaf(/^(?:votes|(?:vote|answer)s?(?:counts?|dist|distribution))$/);

export const isErrorName = matchesLeaf(
  /^(?:error|errormessage|errortype|exception|exceptioninfo|exceptiontype|failuremode)$/,
);

/** Terminal-Bench and Harbor give a trial that crashed no mark, and count it as failed. */
export const isCrashName = matchesLeaf(/^(?:failuremode|exceptioninfo)$/);

const MEASUREMENT_WORD =
  /^(?:time|timestamp|date|created|started|ended|latency|duration|elapsed|seconds|secs?|ms|tokens?|cost|usage|length|len|chars|steps|turns|calls|count|reason|status|error|score|reward|confidence|logprobs?|feedback|explanation|reasoning|answer|output|response)$/;

/** Something that is measured or written during an attempt, and so differs between true repeats. */
export const isMeasurementName = (name: string): boolean =>
  wordsOf(name).some(
    (word) => MEASUREMENT_WORD.test(word) || MEASUREMENT_WORD.test(word.replace(/s$/, '')),
  ) && !/^max|limit|budget|format|style/i.test(leafOf(name));

export const REPEAT_WORDS = splitWords(
  'run try trial attempt sample seed rs rep repeat repetition replicate epoch rollout iter iteration generation gen',
);

/** Numbers the attempts at a task. */
export function isRepeatName(name: string): boolean {
  const words = wordsOf(leafOf(name)).filter(
    (word) => !/^(?:id|idx|index|no|nr|num|number|random|i)$/.test(word),
  );
  return words.length === 1 && [...REPEAT_WORDS, 'completion', 'response', 'voter'].includes(words[0]);
}

/** A setting under which a task was attempted. */
export const isSettingName = matchesLeaf(
  /^(?:filter|arm|condition|treatment|variant|config|configuration|setting|setup|method|approach|strategy|technique|mode|system|agent|framework|scaffold|harness|solver|provider|model|llm|engine|checkpoint|experiment|policy|pipeline|temp|temperature|topp|topk|maxtokens|(?:reasoning|thinking)?(?:effort|budget)|(?:n|num)?(?:few)?shots?|prompt(?:type|style|variant|version|template|label)|template|quantization|table|fileseries)(?:name|id)?$/,
);

/** A collection of tasks, within which ids may start again. */
export const isCollectionName = matchesLeaf(
  /^(?:dataset|datasource|benchmark|bench|suite|subset|split|subject|category|domain|topic|env|environment|task|tasktype|source|year|exam|contest|competition|language|lang|level|difficulty|db)(?:name|id)?$/,
);

/** As in "run_3", "seed=42" or "shard-1-of-8". The word is captured. */
const RUN_NUMBER = new RegExp(
  `(?<![a-z])(${[...REPEAT_WORDS, 'shard', 'part', 'chunk', 'rank'].join('|')})[ _=-]?\\d{1,12}(?:[_-]of[_-]\\d{1,6})?`,
  'gi',
);
/** A date with a time, as in "2024-05-01T12-30-00", or Unix seconds. */
const TIMESTAMP =
  /\d{4}-?\d\d-?\d\d[T_ -]{1,2}\d\d[:_-]?\d\d(?:[:_-]?\d\d(?:\.\d{1,9})?)?|(?<!\d)1\d{9}(?!\d)/g;

/** The names without the parts that only count or date runs, so that the runs of one system are equal. */
export function maskRunNumbers(names: readonly string[]): string[] {
  const masked = names.map((name) => name.replace(TIMESTAMP, '*').replace(RUN_NUMBER, '$1*'));
  // Any other number counts runs if it starts from 0 or 1 without gaps. The pattern matches a number at the end of a
  // folder or file name, unless it is a decimal, a version, a temperature or a number of shots.
  const counter = /(?<!\d|\d\.|(?:temp|temperature|\bt|_t|\bv|_v|shots?)[ _=-]?)\d{1,4}(?=$|\/|\.[a-z])/i;
  const numbers = [...new Set(masked.map((name) => Number(counter.exec(name)?.[0])))].filter((n) => n >= 0);
  const lowest = numbers.includes(0) ? 0 : 1;
  const counts = numbers.length > 1 && numbers.every((n) => n < lowest + numbers.length);
  return counts ? masked.map((name) => name.replace(counter, '*')) : masked;
}

/** Whether a column holds a result of an attempt, or a total of a whole run such as "n_resolved". */
export const isOutcomeName = (name: string): boolean =>
  /resolved|correct|passed|failed|accuracy|success|_ids$/i.test(name) ||
  isErrorName(name) ||
  (['correct', 'answer', 'key', 'tokens', 'cost'] as const).some((role) => suitsRole(name, role));

/** Whether a column holds what an attempt produced or used. */
export const isResultName = (name: string): boolean =>
  (['correct', 'answer', 'tokens', 'cost'] as const).some((role) => suitsRole(name, role));
