/** Plans the study behind a question's table of mitigations, which are called remedies in a scenario. */
import type { Study } from '../../../analysis/studies/study.ts';
import { allDesigns, type MetricLabel } from '../../../analysis/studies/sweep/sweep.ts';
import type { Question, Setting } from '../../../content/questions/question.ts';
import {
  baseScenario,
  type Catalog,
  designsAt,
  selectedDesign,
  settingPatch,
} from '../../../content/questions/setting.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { loadCatalog } from '../../views/sweep/store/workers.ts';
import { nextSlot } from './changes.ts';
import { resolveSetting } from './scenarios.ts';

const SEEDS = 12;

const costs: readonly MetricLabel[] = [
  { id: 'environment.tokens', label: 'Tokens per task', unit: '' },
  { id: 'world.sent', label: 'Messages sent', unit: '' },
  { id: 'world.bytes', label: 'Data sent', unit: 'B' },
  { id: 'environment.seconds', label: 'Time', unit: 's' },
];

/** The current design, another design, or the current one with a mitigation added. */
export interface Alternative {
  id: string;
  label: string;
  setting: Setting;
}

export interface MitigationPlan {
  /** The current design comes first. */
  alternatives: Alternative[];
  costs: MetricLabel[];
  study: Study;
}

/** The setting with each mitigation that can run in it and that no design has yet. */
async function listMitigations(
  catalog: Catalog,
  question: Question,
  setting: Setting,
  scenario: Scenario,
): Promise<Alternative[]> {
  const usedIds = [
    ...(scenario.remedies ?? []).map(({ id }) => id),
    ...allDesigns(question).map(({ patch }) => patch['remedies.0.id']),
  ];
  const path = nextSlot(question, setting, 'remedies');
  const alternatives: Alternative[] = [];
  for (const { id, label } of catalog.find(({ family }) => family === 'remedies')?.parts ?? []) {
    if (usedIds.includes(id)) continue;
    const added = { ...setting, changes: { ...setting.changes, [`${path}.id`]: id } };
    const { problems } = await resolveSetting(question, added);
    if (problems.length === 0) alternatives.push({ id, label, setting: added });
  }
  return alternatives;
}

/** Compares every alternative that can run with the current design, on the same seeds. */
export async function planMitigations(question: Question, setting: Setting): Promise<MitigationPlan> {
  const catalog = await loadCatalog();
  const selected = selectedDesign(question, setting);
  const { scenario, metrics } = await resolveSetting(question, setting);
  const otherDesigns = designsAt(question, setting.at).filter((design) => design !== selected);
  const alternatives: Alternative[] = [
    { id: 'current', label: `${selected.label} (current)`, setting },
    ...otherDesigns.map(({ id, label }) => ({
      id: `design ${id}`,
      label,
      setting: { ...setting, design: id },
    })),
    ...(await listMitigations(catalog, question, setting, scenario)),
  ];
  const measured = costs.filter(
    ({ id }) => id !== question.metric.id && metrics.some((metric) => metric.id === id),
  );
  const byAlternative = <T>(read: (one: Setting) => T) =>
    Object.fromEntries(alternatives.map((one) => [one.id, read(one.setting)]));
  return {
    alternatives,
    costs: measured,
    study: {
      scenario: baseScenario(question, setting),
      vary: {},
      designs: byAlternative((one) => settingPatch(question, one, catalog)),
      // The id that the question's metric has in each alternative.
      called: byAlternative((one) => selectedDesign(question, one).metric ?? question.metric.id),
      measure: [question.metric, ...measured].map(({ id }) => id),
      seeds: SEEDS,
      seconds: question.seconds,
      // Seeds are added until the interval of the difference from `against` is narrower than `until`. With the
      // smallest possible width, only an alternative that changes nothing stops early.
      against: 'current',
      until: Number.MIN_VALUE,
    },
  };
}
