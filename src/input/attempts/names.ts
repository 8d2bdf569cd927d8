/**
 * Finds the columns of a table of attempts by their names. A row is one attempt of a model at a task, and a role is
 * what a column means to the reader. Names are compared as `columnKey` spells them: in lower case, without
 * separators. `columnKinds.ts` recognizes the columns that have no role.
 */
import { columnKey } from '../delimited.ts';

/**
 * `correct` is the mark, which says whether the attempt succeeded. `answer` is what the model gave, and `key` is
 * the right answer, for a table without marks. `group` separates models and settings. `verdict` is a reviewer's.
 */
export const ATTEMPT_ROLES = [
  'task',
  'correct',
  'answer',
  'key',
  'group',
  'tokens',
  'cost',
  'verdict',
] as const;
export type AttemptRole = (typeof ATTEMPT_ROLES)[number];

/**
 * A column's name or position from 1 for each role. "none" leaves a role unused. `group` separates models and
 * settings. It and `task` may list several columns with commas, and `correct` and `answer` one per attempt.
 * `key` is the right answer, for a table without marks.
 */
export type AttemptColumns = Partial<Record<AttemptRole, string>>;

export const NO_COLUMN = 'none';

/** The names of the columns that the reader adds to those in the file. */
export const ADDED = {
  /** An object's key in JSON. */
  entry: 'entry',
  /** A row's position. */
  row: 'row number',
  /** The path of the row's file. */
  file: 'source file',
  /** That path without its run number. */
  series: 'file series',
  /** How many rows so far have the same text. */
  occurrence: 'occurrence',
  /** The mark of a task that may have been retried, counting only its first attempt. */
  firstMark: 'first attempt',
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

export const splitWords = (words: string): string[] => words.split(' ');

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
  verdict: splitWords('verdict review reviewer approved rejected decision'),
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

/** Words that leave tokens or a cost those of the whole attempt. */
const AMOUNT_QUALIFIERS = splitWords(
  'total used spent estimated est approx actual llm model api usage per run instance attempt trial sample rollout',
);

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
  tokens: { nouns: splitWords('tokens toks'), qualifiers: [...AMOUNT_QUALIFIERS, 'n', 'num'] },
  cost: {
    nouns: splitWords('cost usd dollars'),
    qualifiers: [...AMOUNT_QUALIFIERS, ...splitWords('spend price in billed inference agent')],
  },
  verdict: {
    nouns: splitWords('verdict review reviewer critic approved rejected'),
    qualifiers: splitWords('is was by judge check decision result status'),
  },
};

/** The roles whose candidates are later checked by their cells, so that several uncertain ones do no harm. */
const CHECKED_ROLES: readonly AttemptRole[] = ['correct', 'task', 'key'];

/** The positions of the columns whose names suit a role, the likeliest first. */
export function findCandidates(names: readonly string[], role: AttemptRole): number[] {
  const byWords = findByWords(names, role);
  const keepsWordMatches = byWords.length === 1 || CHECKED_ROLES.includes(role);
  const candidates = new Set([
    ...findByNames(names, USUAL_NAMES[role]),
    ...(keepsWordMatches ? byWords : []),
    ...findByNames(names, FALLBACK_NAMES[role] ?? []),
  ]);
  return [...candidates].filter((column) => !isRuledOutByPrefix(names[column], role));
}

export const suitsRole = (name: string, role: AttemptRole): boolean =>
  findCandidates([name], role).length > 0;

/** The lower-case words of a name such as "task_id" or "taskId". */
export const wordsOf = (name: string): string[] =>
  name
    .split(/[^\p{L}\p{N}]+|(?<=\p{Ll})(?=\p{Lu})/u)
    .map(columnKey)
    .filter(Boolean);

/**
 * The last part of a dotted name: "usage.total_tokens" gives "total_tokens", and "scores.match.value" gives
 * "match".
 */
export const leafOf = (name: string): string =>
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

/** As in "model.id" or "judge_config.llm.name", which identify something other than a task. */
const ID_OF_OTHER_OBJECT =
  /(?:^|\.)(?:model|provider|agent|run|response|config|judge|grader)\w{0,12}\.(?:\w{1,30}\.)?(?:id|name|index|uid|uuid)$/i;

/** As in "task.answer" or "example.outputs", which hold the expected answer and not the attempt's. */
const EXPECTED_ANSWER =
  /(?:^|\.)(?:task|question|problem|doc|instance|example|expected|gold|reference|target|ground_?truth)\.(?:answer|output|response)s?$/i;

/** Whether the object in which a field is nested shows that the field does not have the role. */
function isRuledOutByPrefix(name: string, role: AttemptRole): boolean {
  if (role === 'task') return ID_OF_OTHER_OBJECT.test(name);
  return role === 'answer' && EXPECTED_ANSWER.test(name);
}
