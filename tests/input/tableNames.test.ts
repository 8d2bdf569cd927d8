/** The words by which the readers know a column or a cell, and the near misses that they must leave alone. */
import { describe, expect, it } from 'vitest';
import { canCompare, isCutOff, isNoAnswerMarker, normalizeAnswer } from '../../src/input/attempts/answers.ts';
import * as kinds from '../../src/input/attempts/columnKinds.ts';
import * as marks from '../../src/input/attempts/marks.ts';
import * as attempts from '../../src/input/attempts/names.ts';
import { maskRunNumbers } from '../../src/input/attempts/runNumbers.ts';
import * as measurements from '../../src/input/measurements/names.ts';
import { classifyUnit, isKnownUnit, parseQuantity, unitInName } from '../../src/input/tables/quantity.ts';

const split = (text: string): string[] => text.split('|');
const suits = (role: attempts.AttemptRole) => (name: string) => attempts.suitsRole(name, role);
const isKind = (kind: string) => (name: string) => measurements.kindFromName(name) === kind;

type Vocabulary = [what: string, test: (text: string) => boolean, accepted: string, refused: string];

it.each<Vocabulary>([
  [
    'a right mark',
    (cell) => marks.parseGrade(cell) === 1,
    'True|Y|correct|correct answer|pass|passed|100%|judgment: yes|judgement: yes|✓|✔️|✅ pass|✓passed|1,0',
    'not correct|correctly|passes|2',
  ],
  [
    'a wrong mark',
    (cell) => marks.parseGrade(cell) === 0,
    'F|wrong|wrong_answer|refused|fail|failure|not attempted|judgment: no|judgement: no|✗|❌ failed|✘fail|failed: 3 tests|0',
    'nobody|piano|it failed: twice|-1|',
  ],
  [
    'partial credit',
    (cell) => marks.parseGrade(cell) === 0.5,
    'partial|partially correct|0.5',
    'impartial|partially',
  ],
  [
    'an error',
    marks.isErrorMark,
    'error|ValueError|runtime error|exception|timeout|time out|timed_out',
    'error free|not an error',
  ],
  ['a verdict', marks.isVerdict, 'correct|incorrect|passed|solved|unsolved|resolved', 'true|yes|bypass'],
  ['no mark', marks.isUnmarked, '|NA|None|skip|skipped|pending|—', 'depending|skipper|-1|0'],
  [
    'no answer',
    isNoAnswerMarker,
    '|none|[invalid]|<invalidanswer>|no answer|no_answer found|unparsable|unparseable|parse error',
    'none of these|terror|0',
  ],
  [
    'a task',
    suits('task'),
    'task_id|Question No|qid|testcase|unique_id|doc.doc_id|query text|eval_case_uuid|scenario|id|meta.id',
    'task_type|model.id|x.run_info.id|judge.config.name|text',
  ],
  [
    'a mark',
    suits('correct'),
    'is_correct|EM|plus_status|scores.match.value|graded_list|all_scores|answer_correct|symbolic_correct|sample_passed|tests passed|pass@1|judgment',
    'correct_answer|toxicity_score|final',
  ],
  [
    'an answer',
    suits('answer'),
    'extracted_answer|llm_answer|predictions|picked|actual_output|final_guess|y_pred|raw_output|subtask.answer|doc.answer_text',
    'gold_answer|task.answer|x.doc.outputs|groundtruth.answer|letter',
  ],
  [
    'a key',
    suits('key'),
    'gold|ground_truth|expected_output|target|y_true|correct letter|solution',
    'prediction|target_language|value',
  ],
  ['a model', suits('group'), 'model|engine|model_name_or_path|llm_used|model slug', 'judge_model|name'],
  [
    'tokens',
    suits('tokens'),
    'usage.total_tokens|num_generated_tokens|toks|tokens spent',
    'max_tokens|total',
  ],
  ['a cost', suits('cost'), 'cost_usd|price|api cost in dollars', 'cost_cents|spent'],
  [
    'a repeat',
    kinds.isRepeatName,
    'run|trial_id|random seed|meta.epoch|sampleIndex|completion_id|response_no|voter',
    'run time|id|run_idea|seed valid',
  ],
  [
    'a setting',
    kinds.isSettingName,
    'temperature|config.top_p|effort|reasoning_effort|shot|n_shots|num_fewshot|prompt_version|model_id',
    'prompt|modelling|screenshot',
  ],
  ['a collection', kinds.isCollectionName, 'dataset|task_name|db_id|meta.subject', 'subtask|tasks done'],
  [
    'a reply',
    kinds.isReplyName,
    'output|raw_response|completions|code_list',
    'output_tokens|exit_code|answer',
  ],
  [
    'a task’s text',
    kinds.isTaskTextName,
    'question|doc.problem|Prompt|input',
    'question_id|subquestion|system prompt|input_tokens',
  ],
  ['an input', kinds.isInputName, 'temperature|user prompt|vars|hint', 'variance|prehint'],
  [
    'a measurement',
    kinds.isMeasurementName,
    'latency_ms|token|sec|logprob|errors|finish_reason|time max',
    'max_tokens|time_limit|answer_format|timer|lifetime',
  ],
  ['an average', kinds.isAverageName, 'acc|pass_rate|exact match', 'accepted|accurate|score'],
  [
    'a tally',
    kinds.isTallyName,
    'votes|vote_count|answer_counts|answers_distribution',
    'upvotes|votes_cast|answers',
  ],
  ['a request’s status', kinds.isRequestStatusName, 'success|http.status', 'plus_status|results|correct'],
  ['an error’s column', kinds.isErrorName, 'error|exception_type', 'std_error|error_rate'],
  ['a crash', kinds.isCrashName, 'failure_mode|exception_info', 'error|no_failure_mode|failure_modes'],
  ['a vague key', kinds.isVagueKeyName, 'Answer|label', 'gold_answer|answer_key'],
  [
    'a model’s name',
    (value) => kinds.namesModels([value]),
    'gpt-4o|Meta-Llama-3|phi3|phi-4|o1|o3-mini',
    `egypt|dolphin|phi-x|o2|o1x|octopus|gpt ${'x'.repeat(97)}`,
  ],
  [
    'a count of agents',
    (name) => measurements.sizeNameScore(name) === 2,
    'threads|numThreads|Number of users|processes|worker_count|world size|param_nodes|parameter_cpus|GPUs (A100)',
    'threads busy|idle threads|n',
  ],
  [
    'some size',
    (name) => measurements.sizeNameScore(name) === 1,
    'N|size|param_depth|Parameter: depth',
    'sizes|resize|my_param_depth|parameters',
  ],
  [
    'a rate',
    isKind('rate'),
    'Throughput|QPS|ops|req/s|jobs per second|items/sec|items_per_secs|items_per_sec|updates/cpu_second|rows/ms|response throughput|gain (×)',
    'hops|loops|drops|error rate|bytes/step|per host',
  ],
  ['a latency', isKind('latency'), 'Latency (ms)|lat|lat_ms|p99|rtt|ttft|wait', 'flat|late|p9|top99'],
  ['a time', isKind('time'), 'Elapsed|wall|real|mean [s]|cost_ms', 'firewall|really|unreal'],
  ['a cost', isKind('cost'), 'tokens|failures|loss (%)|spend ($)|heap (MiB)|heap (B/op)', 'heap|threads'],
  ['a score', isKind('score'), 'success rate|acc|F1|pass@1|percent|hits (%)', 'percentile|accel|f10|bypass'],
  [
    'a label',
    measurements.isLabelName,
    '#|Run|JobID|run no|test number id|start time|Iterations',
    'run time|number|runs done|rerun|start time lag',
  ],
  [
    'a spread',
    measurements.isSpreadName,
    'sd|time_stddev|CI95|Score Error|±',
    'speed|session|highest|z score error',
  ],
  ['a reference', measurements.isReferenceName, 'Ideal|linear speedup', 'nonlinear|fitness'],
  ['a secondary measurement', measurements.isSecondaryName, 'min|CPU time', 'jobs/min|admin|mint'],
  ['a unit', isKnownUnit, 'ms|req/s|kHz|rps|%|USD|B|KiB|B/op|bytes', 'time|users|xs|box|hzz'],
])('knows %s', (_, test, accepted, refused) => {
  expect(split(accepted).filter((text) => !test(text))).toEqual([]);
  expect(split(refused).filter((text) => test(text))).toEqual([]);
});

it('prefers usual names to composed ones, and guesses none among several composed ones', () => {
  expect(attempts.findCandidates(split('reply|final_guess|a.output|output'), 'answer')).toEqual([3, 2, 1, 0]);
  expect(attempts.findCandidates(split('final_guess|model_guess'), 'answer')).toEqual([]);
  expect(attempts.findCandidates(split('gold_letter|true_value'), 'key')).toEqual([0, 1]);
});

it.each([
  ['a_run1|a_run-27', 1],
  ['shard_1_of_8|shard_12-of-16', 1],
  ['part3|part7', 1],
  ['chunk3/rank5|chunk7/rank9', 1],
  ['x_2025-01-02T03:04:05.678|x_20250304_0506', 1],
  ['x_1700000000|x_1700000999', 1],
  ['out0.json|out1.json', 1],
  ['1/a|2/a', 1],
  ['out2.json|out3.json', 2],
  ['out1.json|out3.json', 2],
  ['temp0.json|temp1.json', 2],
  ['a_v1|a_v2', 2],
  ['shots=0|shots=1', 2],
  ['p0.1|p0.2', 2],
  ['1b|2b', 2],
  ['overrun5|overrun9', 2],
  ['slurm-4812345.out|slurm-4812377.out', 1],
  ['a/52093817441.json|a/52101144870.json|b/52101144871.json', 2],
  ['sonnet-20240620|sonnet-20241022', 2],
  ['step-1000000|step-1200000', 2],
  ['keys-1048576|keys-1572864', 2],
  ['keys-1000003|keys-9000011', 2],
])('the files %s are of %d systems', (names, count) => {
  expect(new Set(maskRunNumbers(split(names))).size).toBe(count);
});

describe('marks', () => {
  it.each([
    ['1|-1', [1, 0]],
    ['100|50|0', [1, 0.5, 0]],
    ['50|0', [Number.NaN, 0]],
    ['100|150', [Number.NaN, Number.NaN]],
    ['C|P', [1, 0.5]],
    ['I|P', [0, 0.5]],
    ['1|P', [1, Number.NaN]],
    ['correct|made_up|None', [1, 0, Number.NaN]],
    ['true|made_up', [1, Number.NaN]],
    ['wrong|made_up', [0, Number.NaN]],
    ['correct|correct_by_luck|made_up', [1, Number.NaN, Number.NaN]],
    ['correct|what?', [1, Number.NaN]],
  ])('%s are graded %j', (column, grades) => {
    expect(split(column).map(marks.createGrader(split(column)))).toEqual(grades);
  });

  it.each([
    ['1|1|1|1|?!|', { isMarks: true, isBinary: true, isAlwaysRight: true, filled: 5 }],
    ['1|1|1|?!', { isMarks: false, isBinary: false, isAlwaysRight: false, filled: 4 }],
    ['1|0.5', { isMarks: true, isBinary: false, isAlwaysRight: false, filled: 2 }],
    ['|', { isMarks: false, isBinary: false, isAlwaysRight: false, filled: 0 }],
  ])('%s have their profile', (column, profile) => {
    expect(marks.profileMarks(split(column))).toEqual(profile);
  });
});

describe('answers', () => {
  it.each([
    ['\\boxed{1} or \\boxed{\\frac{x^{10}}{20}}', '\\frac{x^{10}}{20}'],
    ['<answer> New York </answer>', 'newyork'],
    ['{"final_answer": "Paris"}', 'paris'],
    ['{"answer":12 } ```', '12'],
    ['So #### 72', '72'],
    ['####72', '72'],
    ['The answer is (B) because', 'b'],
    ['**Answer**: C. It fits', 'c'],
    ['The answer is: $1,250.50 in all', '1250.5'],
    ['The answer is -3 degrees', '-3'],
    ['The answer is 3/4.', '0.75'],
    ['$\\text{Yes}$.', 'yes'],
    ['"Rome."', 'rome'],
    ['**7.0**', '7'],
    ['1,5', '1,5'],
    ['"a" or b', '"a"orb'],
    ['(a) or (b)', '(a)or(b)'],
    ['#### 7 is a heading', '####7isaheading'],
  ])('%s is compared as %s', (cell, answer) => {
    expect(normalizeAnswer(cell)).toBe(answer);
  });

  it('are cut off only if long, unfinished and without a result', () => {
    const long = 'So. '.repeat(100);
    expect([long, `${long}and`, `${long}done.`, `${long}#### 4`].map(isCutOff)).toEqual([
      false,
      true,
      false,
      false,
    ]);
  });

  it.each([
    ['1|2|9', '1|2|3', true],
    ['7|8|9', '1|2|3', false],
    ['||9', '||3', false],
    ['1|2|it must be 3', '1|2|3', false],
    ['1|2|3|it must be 4', '1|2|3|4', true],
    [`1|${'x'.repeat(41)}`, '1|2', false],
    ['1|2', `1|${'x'.repeat(41)}`, false],
  ])('%s can be marked by %s: %s', (answers, keys, isPossible) => {
    expect(canCompare(split(answers), split(keys))).toBe(isPossible);
  });
});

describe('quantities', () => {
  it.each([
    ['850ms', 850, 'ms'],
    ['1.5k/s', 1500, '/s'],
    ['2M req/s', 2e6, 'req/s'],
    ['2 MB', 2, 'MB'],
    ['~ 3.5x', 3.5, '×'],
    ['≈3 xp', 3, 'xp'],
    ['$12', 12, '$'],
    ['-1.5e-10 s', -1.5e-10, 's'],
    ['2e10 s', 2e10, 's'],
    ['12 (best of 3)', 12, ''],
    ['12 ± 0.4 ms', 12, 'ms'],
    ['12+-3%', 12, ''],
    ['12 s +/- 1', 12, 's'],
    ['25:30,25', 1530.25, 's'],
    ['10-12:03:04', 907_384, 's'],
    ['1 day, 0:00:01', 86_401, 's'],
    ['2 days 0:00:01', 172_801, 's'],
    ['1 h 2 min 3.5 s', 3723.5, 's'],
  ])('%s is %d %s', (cell, value, unit) => {
    const quantity = parseQuantity(cell);
    expect([Number(quantity?.digits) * (quantity?.scale ?? 0), quantity?.unit]).toEqual([value, unit]);
  });

  it.each(split('ms|v12|1:75|at 1:30|1:30 pm|1m30q|1m30s!|1.2.3 s|2024-01-02|3~|(a) 3'))(
    '%s is none',
    (cell) => {
      expect(parseQuantity(cell)).toBeNull();
    },
  );

  it('have the unit that ends their column’s name', () => {
    const names = split('Time (ms)|Mean [min]|wall_s|time_min|speedup x|time (total)|(ms) total');
    expect(names.map((name) => unitInName(name))).toEqual(['ms', 'min', 's', 'min', '', '', '']);
    expect(split('ns/op|op / s|Gbps|B/op').map(classifyUnit)).toEqual(['time', 'rate', 'rate', undefined]);
  });
});
