import { type ReactNode, useState } from 'react';
import { cacheKey } from '../../content/documents/longTexts.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { selectedDesign } from '../../content/questions/setting.ts';
import { questionStudy } from '../../content/questions/study.ts';
import { scalingService } from '../views/sweep/store/workers.ts';
import { causeMetrics } from '../../analysis/studies/scaling/causes.ts';
import { createCurve } from '../../analysis/studies/scaling/curve.ts';
import { measureLike, measureOfMetric } from '../../analysis/studies/scaling/experiment.ts';
import { deriveSample } from '../../analysis/studies/scaling/quantity.ts';
import { type Comparison, resultsOf } from '../../analysis/studies/sweep/comparison.ts';
import { axisPhrase, formatMetricValue } from '../../analysis/studies/sweep/format.ts';
import { designColour } from '../views/sweep/draw/curve.ts';
import { Answer } from '../playground/scaling/Answer.tsx';
import { sizeAxis } from '../playground/scaling/LawChart.tsx';
import { LawDisplay } from '../playground/scaling/LawDisplay.tsx';
import { explain } from '../playground/scaling/store/explanation.ts';
import { fitOptionsOf, withWeighedFit } from '../playground/scaling/store/fits.ts';
import { SweepStatus } from '../views/sweep/SweepStatus.tsx';
import { useAsync } from '../common/useAsync.ts';
import { useMeasurements } from '../views/sweep/useMeasurements.ts';
import { captionOf } from './caption.ts';
import { useQuestion } from './context.ts';
import '../playground/scaling/scaling.css';

const BREAKDOWN_SEEDS = 6;

/** A question's curves with their fitted laws, and the breakdown of the selected design. */
export function QuestionLaws({
  comparison,
  actions,
}: {
  comparison: Comparison;
  actions: ReactNode;
}): ReactNode {
  const [state, model] = useQuestion();
  const { question, setting, catalog } = state;
  const { axis, metric } = question;
  // A baseline has no curve to explain.
  const { id: selectedId } = selectedDesign(question, setting);
  const design = question.designs.find(({ id }) => id === selectedId) ?? question.designs[0];
  const study = questionStudy(question, setting, catalog);
  const patch = study.designs[design.id];
  const plan = useAsync(cacheKey([study.scenario, patch]), () =>
    scalingService.scalingPlan(study.scenario as Scenario, patch),
  );
  const measure = plan.value ? measureLike(plan.value, metric) : measureOfMetric(metric);
  const { kind } = measure;
  const details = plan.isCurrent && plan.value ? causeMetrics(plan.value.breakdowns, measure) : [];
  const breakdownRuns = useMeasurements(
    [
      {
        ...study,
        designs: { [design.id]: patch },
        seeds: BREAKDOWN_SEEDS,
        measure: [...new Set([study.measure[0], ...details])],
      },
    ],
    details.length > 0,
  );
  const [chosenBreakdown, setWanted] = useState<string>();
  // The selected design's declarations may rule out another design's law, so only the kind and bounds apply.
  const options = { ...fitOptionsOf(measure), laws: undefined };
  const curves = question.designs
    .map(({ id, label }) => {
      const results = resultsOf(comparison, id).filter(({ unfinished }) => unfinished === 0);
      const curve = createCurve(
        label,
        results.flatMap(({ at, values }) => values.map((value) => [at, value] as const)),
      );
      return { ...withWeighedFit(curve, options), id, colour: designColour(question, id) };
    })
    .filter(({ points }) => points.length > 0);
  const selected = curves.findIndex(({ id }) => id === design.id);
  const axes = metric.logScale ? 'log-log' : 'log-x';
  const x = sizeAxis(axis.label, axis.values, axes);
  const subject = {
    label: metric.label,
    better: metric.better,
    format: (value: number) => formatMetricValue(metric, value),
    formatSize: (n: number) => axisPhrase(axis, n),
  };
  const caption = captionOf(state);
  const curve = curves.at(Math.max(0, selected));
  const samples = breakdownRuns.results[0].samples.flatMap((sample) =>
    sample.at === null ? [] : deriveSample(measure, sample, sample.at),
  );
  const runs = { measure, declared: plan.value?.breakdowns ?? [], path: axis.path, samples };
  const explanation =
    selected >= 0 && breakdownRuns.progress === 1
      ? explain({ ...runs, shape: curves[selected].shape }, subject, chosenBreakdown)
      : undefined;
  return (
    <div className="scaling">
      <Answer
        curve={curve}
        subject={subject}
        cause={explanation?.cause}
        named={curves.length > 1}
        kind={kind}
      />
      <LawDisplay
        {...{ curves, x, axes, kind, subject, caption, actions }}
        unit={metric.unit}
        show="value"
        selected={{ curve: selected, n: setting.at }}
        beside={
          explanation?.quantity && {
            quantity: explanation.quantity,
            designs: [{ ...curves[selected], samples }],
          }
        }
        parts={
          explanation?.breakdown && {
            breakdown: explanation.breakdown,
            options: explanation.breakdowns,
            value: metric,
            onChoose: setWanted,
          }
        }
        onSelect={(curve, at = setting.at) => model.select({ at, design: curves[curve].id })}
      />
      <SweepStatus measuring={breakdownRuns} />
    </div>
  );
}
