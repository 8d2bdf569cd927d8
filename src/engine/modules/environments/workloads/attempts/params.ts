import { choice, integer, number, toggle, type ValuesOf } from '../../../../contract/params.ts';
import type { ModelChoice } from '../../../../contract/task.ts';
import type { AttemptModel } from '../../../tasks/attemptCurves.ts';
import { type PresetId, presets } from './presets.ts';

const MAX_CORRELATION = 0.99;

const share = { min: 0, max: 1, step: 0.01, percent: true, when: { key: 'preset', is: ['custom'] } };
const price = { min: 0.001, max: 10_000, scale: 'log', unit: '¢', live: true } as const;

export const params = {
  preset: choice<PresetId | 'custom'>({
    label: 'Benchmark',
    words: 'preset, GPQA, AIME, CRUXEval, MMLU, real models',
    help: 'The tasks and models whose measured numbers are used.',
    default: 'gpqa',
    options: [
      ...Object.entries(presets).map(([id, { label, help }]) => ({ value: id as PresetId, label, help })),
      { value: 'custom', label: 'Your own numbers' },
    ],
  }),
  model: choice<ModelChoice>({
    label: 'Model',
    words: 'small model, large model, mixed models, ensemble',
    help: 'The model that the agents use. A cascade always uses both.',
    default: 'cheap',
    options: [
      { value: 'cheap', label: 'Cheap' },
      { value: 'strong', label: 'Strong' },
      { value: 'mixed', label: 'Mixed', help: 'Every second agent uses the strong model.' },
    ],
    live: true,
  }),
  accuracy: number({
    label: 'Accuracy',
    words: 'pass@1',
    help: 'Share of single attempts that are correct.',
    default: 0.64,
    ...share,
  }),
  correlation: number({
    label: 'Variation between tasks',
    words: 'error correlation, correlated errors, task difficulty',
    help: 'Correlation between two attempts at one task. At 0% all tasks are equally hard; near 100% each is always or never solved (48% to 75% in the presets).',
    default: 0.5,
    ...share,
    max: MAX_CORRELATION,
  }),
  sameError: number({
    label: 'Identical wrong answers',
    words: 'error agreement',
    help: 'Probability that two wrong answers to a task are identical (14% to 80% in the presets).',
    default: 0.6,
    ...share,
  }),
  noAnswer: number({
    label: 'Missing answers',
    help: 'Share of failed attempts that give no answer, and so cast no vote.',
    default: 0,
    ...share,
  }),
  strongAccuracy: number({
    label: 'Strong model: accuracy',
    help: 'Share of the strong model’s attempts that are correct.',
    default: 0.78,
    ...share,
  }),
  strongCorrelation: number({
    label: 'Strong model: variation between tasks',
    help: 'Correlation between two of the strong model’s attempts at one task.',
    default: 0.65,
    ...share,
    max: MAX_CORRELATION,
  }),
  strongSameError: number({
    label: 'Strong model: identical wrong answers',
    help: 'Probability that two of the strong model’s wrong answers to a task are identical.',
    default: 0.6,
    ...share,
  }),
  strongNoAnswer: number({
    label: 'Strong model: missing answers',
    help: 'Share of the strong model’s failed attempts that give no answer.',
    default: 0,
    ...share,
  }),
  modelCorrelation: number({
    label: 'Shared difficulty',
    help: 'How far both models find the same tasks hard, as a correlation (84% to 100% in the presets).',
    default: 0.8,
    ...share,
  }),
  equalTasks: toggle({
    label: 'Independent errors',
    words: 'Condorcet jury theorem, equally hard tasks',
    help: 'Makes all tasks equally hard at the same accuracy, as the textbook assumes. No recorded model behaves so.',
    default: false,
  }),
  correlationScale: number({
    label: 'Tendency to err together',
    words: 'error correlation, correlated errors, shared mistakes',
    help: 'Multiplies the correlation between two attempts at one task, at the same accuracy. At 1× it is as measured or entered, and at 0× errors are independent.',
    default: 1,
    min: 0,
    max: 2,
    step: 0.05,
    unit: '×',
  }),
  price: number({
    label: 'Price per attempt',
    words: 'cost, money, cents',
    help: 'What one attempt of the cheap model costs. The default is an assumption: enter your own.',
    default: 1,
    ...price,
  }),
  strongPrice: number({
    label: 'Strong model’s price',
    words: 'cost, money, cents, expensive model',
    help: 'What one attempt of the strong model costs. The default is an assumption: enter your own.',
    default: 10,
    ...price,
  }),
  limit: integer({
    label: 'Number of tasks',
    help: 'Tasks in the whole run; 0 is unlimited.',
    zeroLabel: 'No limit',
    default: 0,
    min: 0,
    max: 1_000_000,
  }),
};

export type Values = ValuesOf<typeof params>;

interface Models {
  cheap: AttemptModel;
  strong: AttemptModel;
  modelCorrelation: number;
}

const customModels = (values: Values): Models => ({
  cheap: {
    accuracy: values.accuracy,
    correlation: values.correlation,
    sameError: values.sameError,
    noAnswer: values.noAnswer,
  },
  strong: {
    accuracy: values.strongAccuracy,
    correlation: values.strongCorrelation,
    sameError: values.strongSameError,
    noAnswer: values.strongNoAnswer,
  },
  modelCorrelation: values.modelCorrelation,
});

/** The two models that the parameters describe. A preset with only one has it in both roles. */
export function modelsOf(values: Values): Models {
  const chosen = values.preset === 'custom' ? customModels(values) : presets[values.preset];
  const scale = values.equalTasks ? 0 : values.correlationScale;
  const adjust = (model: AttemptModel): AttemptModel => ({
    ...model,
    correlation: Math.min(MAX_CORRELATION, scale * model.correlation),
  });
  const { cheap, strong = cheap, modelCorrelation } = chosen;
  return { cheap: adjust(cheap), strong: adjust(strong), modelCorrelation };
}
