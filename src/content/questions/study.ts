import type { Study } from '../../analysis/studies/study.ts';
import { allDesigns, sweptValues } from '../../analysis/studies/sweep/sweep.ts';
import type { Question, Setting } from './question.ts';
import { baseScenario, type Catalog, designPatch } from './setting.ts';

/** The path that chooses a metric's module: "learner.id" for "learner.loss". */
const moduleIdPath = (metric: string): string => metric.replace(/[^.]+$/, 'id');

/** The study behind one Curve: every design at every axis value. */
export function questionStudy(question: Question, setting: Setting, catalog?: Catalog): Study {
  const { axis, metric, details, seeds, seconds } = question;
  const designs = allDesigns(question);
  // Some designs measure the question's metric under another id.
  const metricByDesign = designs.flatMap((design) => (design.metric ? [[design.id, design.metric]] : []));
  // A module that the reader has replaced may not have the secondary metrics of the original.
  const secondary = details.filter(({ id }) => setting.changes?.[moduleIdPath(id)] === undefined);
  return {
    scenario: baseScenario(question, setting),
    vary: { [axis.path]: sweptValues(axis) },
    designs: Object.fromEntries(
      designs.map((design) => [design.id, designPatch(question, design, setting, catalog)]),
    ),
    seeds,
    measure: [metric, ...secondary].map(({ id }) => id),
    ...(metricByDesign.length > 0 && { called: Object.fromEntries(metricByDesign) }),
    ...(seconds !== undefined && { seconds }),
  };
}

/** The same study while a reader waits: a column stops early once its intervals are within the tie margin. */
export function interactiveStudy(question: Question, setting: Setting, catalog?: Catalog): Study {
  return { ...questionStudy(question, setting, catalog), until: question.metric.margin };
}
