/** The inputs of the advisor, in which users describe their own task, and the text that holds them in a link. */
import type { NumberParam } from '../../../engine/contract/params.ts';

type Field = Omit<NumberParam, 'kind' | 'default'>;

const price = { min: 0, max: 1000, scale: 'log' } as const;

/** The advisor's numeric inputs, in the order in which links hold them. */
export const advisorFields = {
  steps: {
    label: 'Steps per task',
    help: 'Number of steps in one task.',
    min: 1,
    max: 200,
    integer: true,
    scale: 'log',
  },
  parallel: {
    label: 'Decomposability',
    help: 'Share of steps that can be done in parallel.',
    min: 0,
    max: 100,
    step: 5,
    unit: '%',
  },
  minutes: {
    label: 'Time per step',
    help: 'Time that one agent needs for one step.',
    min: 0.01,
    max: 1000,
    scale: 'log',
    unit: 'min',
  },
  accuracy: {
    label: 'Step accuracy',
    help: 'Share of attempted steps that one agent gets correct on the first try.',
    min: 20,
    max: 99.95,
    step: 0.05,
    unit: '%',
  },
  deadline: {
    label: 'Deadline (0 = none)',
    help: 'Time allowed for the whole task.',
    min: 0,
    max: 100_000,
    scale: 'log',
    unit: 'min',
  },
  tokens: {
    label: 'Tokens per step',
    help: 'Mean input and output tokens of a single agent’s step. Input grows with the results in its context.',
    min: 10,
    max: 2_000_000,
    scale: 'log',
  },
  inputPrice: { label: 'Input price', help: 'Dollars per million uncached input tokens.', ...price },
  passes: {
    label: 'Token budget',
    help: 'Tokens allowed per task, as a multiple of one pass by a single agent.',
    min: 1,
    max: 10,
    step: 0.1,
    unit: '×',
  },
  outputPrice: { label: 'Output price', help: 'Dollars per million output tokens.', ...price },
  cachePrice: {
    label: 'Cached input price',
    help: 'Dollars per million input tokens read from the prompt cache.',
    ...price,
  },
  outputShare: {
    label: 'Output share',
    help: 'Share of a step’s tokens that are output.',
    min: 0.01,
    max: 100,
    scale: 'log',
    unit: '%',
  },
  cacheHits: {
    label: 'Cache hit rate',
    help: 'Share of input tokens billed at the cached price, assumed equal for all designs.',
    min: 0,
    max: 100,
    step: 5,
    unit: '%',
  },
  spread: {
    label: 'Difficulty spread',
    help: 'How much tasks differ in difficulty, at the same mean accuracy. At 0, errors are independent. Above that, they cluster in hard tasks, so more tasks have none.',
    min: 0,
    max: 0.45,
    step: 0.05,
  },
} satisfies Record<string, Field>;

export type AdvisorField = keyof typeof advisorFields;
export type AdvisorInputs = Record<AdvisorField, number> & { tests: boolean };

/** What the form starts with. */
export const defaultInputs: AdvisorInputs = {
  steps: 12,
  parallel: 100,
  minutes: 10,
  accuracy: 90,
  deadline: 0,
  tokens: 3000,
  inputPrice: 3,
  // Enough for one agent to make several passes, without which it cannot find what it overlooked.
  passes: 3,
  outputPrice: 15,
  cachePrice: 0.3,
  outputShare: 25,
  cacheHits: 50,
  spread: 0,
  tests: true,
};

/** The spread of a link that states none. */
const IMPLIED_SPREAD = 0.45;

/** What a link or command without `task` stands for. */
export const impliedInputs: AdvisorInputs = {
  ...defaultInputs,
  accuracy: 70,
  deadline: 80,
  passes: 1.4,
  spread: IMPLIED_SPREAD,
};

const keys = Object.keys(advisorFields) as AdvisorField[];
/** Where "tests" or "none" stands among a link's numbers. The oldest links, which have a single price, end with it. */
const TESTS_AT = keys.indexOf('outputPrice');
/** How many numbers a link may have: with a single price, without the spread, or all. */
const LINK_LENGTHS = [TESTS_AT, keys.indexOf('spread'), keys.length];

/** The `task` key of a link: "12_100_10_70_80_3000_3_1.4_tests_15_0.3_25_50_0". */
export const formatInputs = (inputs: AdvisorInputs): string =>
  keys
    .map((key) => String(inputs[key]))
    .toSpliced(TESTS_AT, 0, inputs.tests ? 'tests' : 'none')
    .join('_');

/** What older, shorter links mean by the inputs that they omit. */
function assumeOmittedInputs({ inputPrice, steps }: Record<string, number>): Partial<AdvisorInputs> {
  return {
    outputPrice: inputPrice,
    cachePrice: inputPrice,
    // By the engine's defaults, a step writes 400 tokens and on average reads 100 × (steps + 1).
    // The percentage written is therefore 100 × 400 / (400 + 100 × (steps + 1)).
    outputShare: Number((400 / (steps + 5)).toFixed(3)),
    cacheHits: 0,
    spread: IMPLIED_SPREAD,
  };
}

/** Null if the text is malformed or a value is out of range. */
export function parseInputs(text: string): AdvisorInputs | null {
  const parts = text.split('_');
  const [tests] = parts.splice(TESTS_AT, 1);
  if ((tests !== 'tests' && tests !== 'none') || !LINK_LENGTHS.includes(parts.length)) return null;
  const numbers = Object.fromEntries(
    parts.map((part, i) => [keys[i], part === '' ? Number.NaN : Number(part)]),
  );
  const inputs = {
    ...assumeOmittedInputs(numbers),
    ...numbers,
    steps: Math.round(numbers.steps),
    tests: tests === 'tests',
  } as AdvisorInputs;
  const isInRange = (key: AdvisorField): boolean =>
    inputs[key] >= advisorFields[key].min && inputs[key] <= advisorFields[key].max;
  return keys.every(isInRange) ? inputs : null;
}
