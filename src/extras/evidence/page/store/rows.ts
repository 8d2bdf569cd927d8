/**
 * The rows of the Evidence page, which compare simulated results with published ones: their wording, order and
 * search.
 */
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import type { Criterion } from '../../judge.ts';
import type { originLabels } from '../../originLabels.ts';
import type { Outcome } from '../../types.ts';

/** One comparison of the engine with a reference, as `npm run evidence -- --rows` writes it. */
export interface EvidenceRow {
  id: string;
  family: string;
  /** Where the reference value comes from. */
  from: keyof typeof originLabels;
  source: string;
  metric: string;
  parameters: Readonly<Record<string, unknown>>;
  expected: unknown;
  /** `se` is the standard error. `reading` says how the source was interpreted, or why the result differs. */
  ours?:
    | (Pick<Outcome, 'se' | 'reading' | 'criteria' | 'readout'> & { value: unknown; scenario?: Scenario })
    | null;
  verdict: keyof typeof verdictLabels;
  criterion?: Criterion;
  note: string;
}

/** In the order in which the rows are sorted. */
const verdictLabels = { fail: 'Mismatch', pass: 'Match', unsupported: 'Not supported' };

const agreementLabels = {
  value: verdictLabels.pass,
  sign: 'Same sign',
  order: 'Same order',
  part: 'Partial match',
};

/** Only values that were compared are called a match. */
export const describeVerdict = ({ verdict, criterion }: EvidenceRow): string =>
  verdict === 'pass' && criterion ? agreementLabels[criterion.compares] : verdictLabels[verdict];

export const familyLabels: Record<string, string> = {
  paper: 'LLM teams: scaling paper',
  prediction: 'LLM teams: other studies',
  calibration: 'LLM teams: calibration',
  handoffs: 'LLM teams: relays and coding agents',
  notebook: 'LLM teams: a shared notebook',
  attempts: 'Repeated attempts',
  teams: 'Voting and incentives',
  tasks: 'Scheduling and coordination',
  average: 'Distributed averaging',
  bandit: 'Bandits',
  consensus: 'Consensus',
  domains: 'Industry models',
  econ: 'Economics and partitions',
  epidemic: 'Epidemics',
  fed: 'Federated learning and trust',
  games: 'Games and reinforcement learning',
  membership: 'Failure detection',
  models: 'Broadcast and replication',
  network: 'Network topology',
  process: 'Your system: steps with limits',
  queue: 'Queueing',
  reliab: 'Reliability',
  rng: 'Random numbers',
  rumour: 'Rumour mongering',
  spread: 'Gossip',
};

/** Case files name these metrics by the symbols of their sources. */
const symbolNames: Record<string, string> = {
  m: 'messages per site',
  residue: 'share of sites never reached',
  t_ave: 'mean cycles until a site is reached',
  t_last: 'cycles until the last site is reached',
  t_quiesce: 'cycles until no site is spreading',
  'E[T]': 'mean rounds until all agents are informed',
  'lambda_2(L)': 'algebraic connectivity',
  lambda_2: 'second-largest eigenvalue',
  'E[V_1/V_0], V=sum_i (s_i - w_i*mean)^2': 'mean factor by which the potential shrinks in one round',
  'mean over runs of log10 max_i|s_i/w_i-mean|': 'mean log₁₀ of the largest error',
  'E[||x(t+1)-mean||^2]/||x(t)-mean||^2': 'mean factor by which the squared error shrinks in one step',
  'decay factor per tick of E[x(t)]': 'decay factor of the expected values per tick',
  'stationary E[mean_i (x_i-xbar)^2]; E[xbar^2]':
    'stationary variance between agents; mean square of their average',
  'spectral gap 1-|lambda_2|': 'spectral gap',
  'epidemic threshold beta/delta = 1/lambda_1': 'epidemic threshold β/δ = 1/λ₁',
  'E[population]; Var': 'mean population; variance',
  'E[max]': 'mean of the maximum',
  'E[max] ms': 'mean of the maximum (ms)',
  'V*(start) / greedy Q-learning path length':
    'optimal value of the start; length of Q-learning’s greedy path',
  '2f+2<n': 'whether 2f + 2 < n',
};

/** The metric in words. "E[x]" becomes "mean x". */
export const metricName = ({ metric }: EvidenceRow): string =>
  symbolNames[metric] ?? metric.replaceAll(/\bE\[([^\]]+)\]/g, 'mean $1');

/** Whether the reference was measured on teams of LLM agents, as it also is in the ARCHPUB cases of other families. */
const isTeamStudy = ({ id, family }: EvidenceRow): boolean =>
  ['paper', 'prediction', 'calibration', 'handoffs'].includes(family) || id.startsWith('ARCHPUB');

/** Sorts by verdict, and within each puts the studies of LLM teams first. */
export function mismatchesFirst(rows: readonly EvidenceRow[]): EvidenceRow[] {
  const rank = ({ verdict }: EvidenceRow): number => Object.keys(verdictLabels).indexOf(verdict);
  return rows.toSorted((a, b) => rank(a) - rank(b) || Number(isTeamStudy(b)) - Number(isTeamStudy(a)));
}

const greekLetters: Record<string, string> = {
  alpha: 'α',
  beta: 'β',
  gamma: 'γ',
  eps: 'ε',
  lam: 'λ',
  mu: 'μ',
  rho: 'ρ',
  sigma: 'σ',
};

export function formatFigure(value: unknown): string {
  if (value === undefined || value === null) return '–';
  if (typeof value === 'number')
    return String(Number.isInteger(value) ? value : Number(value.toPrecision(4)));
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'string') return value;
  if (Array.isArray(value)) return value.map(formatFigure).join(', ');
  return Object.entries(value)
    .map(([key, item]) => `${greekLetters[key] ?? key.replaceAll('_', ' ')}: ${formatFigure(item)}`)
    .join('; ');
}

const MAX_SETUP_LENGTH = 90;

/** The short settings of a case, which tell it from the others with the same metric. */
export function describeSetup({ parameters }: EvidenceRow): string {
  const settings = Object.entries(parameters)
    .filter(([, value]) => typeof value !== 'object')
    .map(([key, value]) => formatFigure({ [key]: value }));
  // Where not all fit, the shortest are kept, because they are usually the ones that vary.
  const kept = new Set<string>();
  let length = 0;
  for (const setting of settings.toSorted((a, b) => a.length - b.length)) {
    length += setting.length;
    if (length <= MAX_SETUP_LENGTH) kept.add(setting);
  }
  return settings.filter((setting) => kept.has(setting)).join('; ');
}

/** The computed value, with its 95% confidence interval if it is a mean over runs. */
export const formatResult = ({ ours }: EvidenceRow): string =>
  formatFigure(ours?.value) + (ours?.se ? ` ± ${Number((1.96 * ours.se).toPrecision(2))}` : '');

/**
 * One of a row's runs, for the Playground. Its headline gives the row's metric as the row has read it. If no metric
 * holds the row's figure, a curve or a measured headline would answer another question, so the headline quotes the row.
 * A row without a single figure to quote leaves the scenario its ordinary headline.
 */
export function documentOfRow(row: EvidenceRow, scenario: Scenario): PlaygroundDocument {
  const { id, ours } = row;
  const opened = { scenario, commands: [], pinned: [] };
  const about = `One of the runs behind the case ${id} in Evidence.`;
  if (!ours?.readout) {
    if (typeof ours?.value !== 'number') return { ...opened, view: { about } };
    const quote = `Evidence has ${formatResult(row)} for “${metricName(row)}”. This run only illustrates that case.`;
    return { ...opened, view: { about, headline: { quote }, scaling: { tile: false } } };
  }
  const { metric, seconds } = ours.readout;
  const { agents } = scenario;
  const scaling = { measure: metric, seconds, seeds: 1, against: 'agents', from: agents, to: agents };
  return { ...opened, view: { about, charts: [metric], scaling } };
}

export function matchesQuery(row: EvidenceRow, query: string): boolean {
  const text = [row.id, metricName(row), row.source, familyLabels[row.family], formatFigure(row.parameters)]
    .join(' ')
    .toLowerCase();
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}
