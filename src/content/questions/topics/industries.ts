/**
 * Questions about healthcare, finance and entertainment.
 * ../question.ts documents a question's fields. Links hold the ids, so they stay when a label changes.
 */
import { plainScenario } from '../../../engine/contract/demo.ts';
import { numberOptions, percentMetric, percentOptions, sizeAxis, SOLE_PARAMETER } from '../common.ts';
import type { Question } from '../question.ts';

const doctors: Question = {
  id: 'doctors',
  title: 'How many doctors should see each patient?',
  subtitle: 'Emergency triage with 1, 3 or 5 pooled opinions',
  keywords: 'healthcare, hospital, second opinion, diagnosis, queueing',
  description: 'Each extra opinion takes a clinician 3 minutes. Patients deteriorate while they wait.',
  notes:
    'Clinicians make independent errors, which favours pooling. By default every opinion comes from any clinician. Referring to specialists adds a second advantage, because the first opinion is not matched to the case.',
  scenario: {
    ...plainScenario,
    agents: 4,
    network: { id: 'constant', meanSeconds: 10 },
    environment: { id: 'triage', perHour: 15, readers: 1, refer: 'anyone' },
    population: { id: 'specialists', kinds: 4 },
  },
  axis: sizeAxis('Clinicians', [4, 6, 8, 10, 12, 16, 20]),
  designs: [
    { id: 'one', label: '1 opinion', patch: { 'environment.readers': 1 } },
    { id: 'three', label: '3 opinions', patch: { 'environment.readers': 3 } },
    { id: 'five', label: '5 opinions', patch: { 'environment.readers': 5 } },
  ],
  parameters: [
    {
      id: 'refer',
      path: 'environment.refer',
      label: 'Extra opinions from',
      options: [
        { value: 'anyone', label: 'Any clinician' },
        { value: 'specialist', label: 'Specialists' },
      ],
    },
    {
      id: 'patients',
      path: 'environment.perHour',
      label: 'Patients per hour',
      options: numberOptions([25, 20, 15, 10, 6]),
    },
  ],
  metric: percentMetric('environment.helped', 'Timely, correct diagnoses'),
  details: [
    { id: 'environment.in-time', label: 'Seen in time', unit: '%' },
    { id: 'environment.correct', label: 'Diagnosed correctly', unit: '%' },
  ],
  guess: {
    kind: 'design',
    at: 8,
    prompt: 'With 8 clinicians and 15 patients per hour, how many opinions are best?',
  },
  startAt: 10,
  run: { pace: 480, start: 30000, view: 'environment' },
  seconds: 86400,
  seeds: 30,
};

const analysts: Question = {
  id: 'analysts',
  title: 'Should analysts hear each other first?',
  subtitle: 'Information cascades: sequential vs. independent forecasts',
  keywords: 'finance, herding, stock market, wisdom of crowds, Bayesian',
  description: 'Each analyst has one noisy private signal about a yes-or-no question.',
  notes:
    'In sequence, the last analyst decides after hearing all earlier forecasts, and soon everyone ignores their own signal. Independent forecasts are combined by a vote.',
  scenario: {
    ...plainScenario,
    agents: 5,
    network: { id: 'constant', meanSeconds: 0.1 },
    environment: { id: 'analysts', thinkSeconds: 0.3, precision: 0.65 },
  },
  axis: sizeAxis('Analysts', [5, 10, 20, 40]),
  designs: [
    { id: '1', label: 'Sequential forecasts', patch: {} },
    { id: '2', label: 'Independent forecasts', patch: { 'environment.order': 'at-once' } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'environment.precision',
      label: 'Signal accuracy',
      options: percentOptions([0.5, 0.65, 0.75, 0.875, 1]),
    },
  ],
  metric: percentMetric('environment.right', 'Correct group decisions', 5),
  details: [],
  guess: { kind: 'design', at: 40, prompt: 'Which group of 40 analysts is right more often?' },
  run: { pace: 3, start: 120, seeds: 6 },
  seconds: 300,
  seeds: 20,
};

const payments: Question = {
  id: 'payments',
  title: 'Which suspicious payment should be reviewed first?',
  subtitle: 'Fraud review: priority by expected loss vs. first in, first out',
  keywords: 'finance, bank, FIFO, priority queue, fraud detection',
  description: 'A classifier flags payments for review. An unreviewed payment settles after 20 s.',
  notes:
    'Cost adds up missed fraud, reviews and wrongly refused payments. Queue order matters only when reviewers cannot keep up.',
  scenario: {
    ...plainScenario,
    agents: 4,
    environment: { id: 'fraud-review', alertFrom: 2, separation: 2.5 },
  },
  axis: sizeAxis('Reviewers', [4, 8, 12, 16]),
  designs: [
    { id: '1', label: 'Largest loss first', patch: {} },
    { id: '2', label: 'Oldest first', patch: { 'environment.order': 'first' } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'environment.separation',
      label: 'Classifier quality (d′)',
      options: numberOptions([0.625, 1.25, 2.5, 5, 10]),
    },
  ],
  metric: {
    id: 'environment.cost',
    label: 'Cost per 1,000 payments',
    unit: '€',
    better: 'less',
  },
  details: [],
  guess: { kind: 'design', at: 4, prompt: 'Which order costs less with 4 reviewers?' },
  startAt: 16,
  run: { pace: 3, start: 200, view: 'environment' },
  seconds: 300,
  seeds: 30,
};

const posts: Question = {
  id: 'posts',
  title: 'How can a feed limit harmful views?',
  subtitle: 'Content moderation: harm-first review, oldest-first review and downranking',
  keywords: 'entertainment, social media, recommender, FIFO, priority queue',
  description: 'A feed ranks posts by clicks. 5% of posts are harmful, and they attract more clicks.',
  notes:
    'Downranking also uses harm-first review, and lowers suspicious posts in the feed until then. One viral post can dominate a run, so results vary widely between seeds.',
  scenario: {
    ...plainScenario,
    agents: 8,
    environment: {
      id: 'moderation',
      visits: 200,
      catalogue: 1000,
      uploads: 4,
      ranking: 'clicks',
      separation: 1.5,
    },
  },
  axis: sizeAxis('Moderators', [8, 12, 16, 24]),
  designs: [
    { id: '1', label: 'Harm-first review', patch: {} },
    { id: '2', label: 'Oldest-first review', patch: { 'environment.order': 'first' } },
    { id: '3', label: 'Review plus downranking', patch: { 'environment.cautious': true } },
  ],
  parameters: [
    {
      id: SOLE_PARAMETER,
      path: 'environment.separation',
      label: 'Classifier quality (d′)',
      options: numberOptions([0.75, 1.5, 3]),
      formerOptions: numberOptions([0.375, 6]),
    },
  ],
  metric: {
    id: 'environment.bad-views',
    label: 'Harmful views',
    unit: '%',
    better: 'less',
    margin: 1,
  },
  details: [],
  guess: {
    kind: 'design',
    at: 24,
    prompt: 'Which design shows the fewest harmful posts with 24 moderators?',
  },
  run: { pace: 4, start: 150, view: 'environment' },
  seconds: 300,
  seeds: 30,
};

export const industryQuestions: readonly Question[] = [doctors, analysts, payments, posts];
