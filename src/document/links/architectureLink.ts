/** Links to the architecture question: `architecture?view=explore&parallel=0.6&success=0.5&design=hybrid`. */
import { designScenario } from '../../content/advisor/teamScenario.ts';
import {
  type BaselineId,
  type DesignId,
  designIds,
  designLabels,
  EXPLORER_TOOLS,
  SUCCESS,
} from '../../content/questions/architecture/comparison.ts';
import { benchmarks, type TaskProfile } from '../../content/questions/architecture/paper.ts';
import { architectureEntry } from '../../content/questions/customPages.ts';
import { compareRuns } from '../../content/schema/compareRuns.ts';
import type { PinnedRun, PlaygroundDocument } from '../../content/schema/document.ts';
import { type FieldRule, oneOf } from './fields.ts';
import { splitFragment } from './fragment.ts';
import { parseValue } from './valueText.ts';

const architectureViews = ['run', 'benchmarks', 'explore', 'effects', 'coordination', 'studies'] as const;
const SUCCESS_RANGE = { min: 0.1, max: 0.9 };

export interface ArchitectureState {
  view: (typeof architectureViews)[number];
  /** Decomposability and single-agent success, as fractions. */
  parallel: number;
  success: number;
  baseline: BaselineId;
  /** The design that the command line runs. */
  design: DesignId;
  /** The id of the benchmark that `view=run` plays. Default: the first. */
  benchmark?: string;
  /** Leaves the simulated values out of the benchmarks. */
  only?: 'measured';
}

const defaults: ArchitectureState = {
  view: 'benchmarks',
  parallel: 1,
  success: 0.35,
  baseline: 'single',
  design: 'centralized',
};

const within = ({ min, max }: typeof SUCCESS_RANGE): FieldRule => ({
  accepts: (value) => typeof value === 'number' && value >= min && value <= max,
  expected: `a number from ${min} to ${max}`,
});

const rules = new Map<string, FieldRule>([
  ['view', oneOf(architectureViews)],
  ['parallel', within({ min: 0, max: 1 })],
  ['success', within(SUCCESS_RANGE)],
  ['baseline', oneOf(['single', 'retrying'])],
  ['design', oneOf(designIds)],
  ['benchmark', oneOf(benchmarks.map(({ id }) => id))],
  ['only', oneOf(['measured'])],
]);

/** Invalid keys keep their defaults and are reported. */
export function parseArchitectureLink(link: string): { state: ArchitectureState; problems: string[] } {
  const state = { ...defaults };
  const problems: string[] = [];
  for (const [key, text] of splitFragment(link).query ?? []) {
    const rule = rules.get(key);
    if (!rule)
      problems.push(`${key.slice(0, 40)}: unknown key; expected one of ${[...rules.keys()].join(', ')}.`);
    else if (rule.accepts(parseValue(text))) Object.assign(state, { [key]: parseValue(text) });
    else problems.push(`${key}: ${text.slice(0, 60)}; expected ${rule.expected}.`);
  }
  return { state, problems };
}

export const profileOf = ({ parallel, success }: ArchitectureState): TaskProfile => ({
  parallelShare: parallel,
  singleSuccess: success,
  tools: EXPLORER_TOOLS,
});

/** One design in the Playground, with a comparison pinned and the causes of failure charted. */
export function architectureDocument(
  profile: TaskProfile,
  design: DesignId,
  baseline: BaselineId = 'single',
): PlaygroundDocument {
  const other = design === baseline ? 'centralized' : baseline;
  const runOf = (id: DesignId | BaselineId): PinnedRun => ({
    scenario: designScenario(profile, id),
    commands: [],
    label: designLabels[id],
  });
  const isIndependent = design === 'independent';
  return {
    ...compareRuns(runOf(design), [{ ...runOf(other), own: [] }]),
    view: {
      main: 'environment',
      colour: 'lastResult',
      charts: [
        SUCCESS,
        profile.parallelShare > 0.5 || isIndependent ? 'architecture.overlooked' : 'architecture.stateLost',
        'architecture.onErrors',
      ],
      controls: [
        'agents',
        'environment.parallelShare',
        'architecture.overlook',
        ...(isIndependent ? ['architecture.voting', 'architecture.splitLoss'] : ['architecture.stateLoss']),
      ],
      pace: 8,
      duration: 1000,
    },
  };
}

/** The design that a link selects. Null for other links; throws a RangeError for invalid ones. */
export function readArchitectureLink(link: string): PlaygroundDocument | null {
  if (splitFragment(link).name !== architectureEntry.id) return null;
  const { state, problems } = parseArchitectureLink(link);
  if (problems.length > 0) throw new RangeError(problems.join('\n'));
  return architectureDocument(profileOf(state), state.design, state.baseline);
}
