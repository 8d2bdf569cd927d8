import type { ReactNode } from 'react';
import type { NumberParam } from '../../engine/contract/params.ts';
import { formatMetricValue } from '../../analysis/studies/sweep/format.ts';
import { formatSetting } from '../common/store/quantity.ts';
import { previewStudy } from './store/previews.ts';
import type { ScenarioParameter } from '../views/sweep/store/parameters.ts';
import { useMeasurements } from '../views/sweep/useMeasurements.ts';
import { useQuestion } from './context.ts';

interface EffectPreviewProps {
  parameter: ScenarioParameter<NumberParam>;
  /** Only the active preview uses processor time. */
  isActive: boolean;
}

/** NaN if any seed has no outcome. Such a point shows a dash and an empty bar. */
const meanOverSeeds = (outcomes: readonly (number | null)[]): number =>
  outcomes.reduce<number>((sum, value) => sum + (value ?? Number.NaN), 0) / outcomes.length;

/** Labelled bars of the metric at a few values of a parameter. */
export function EffectPreview({ parameter, isActive }: EffectPreviewProps): ReactNode {
  const [state] = useQuestion();
  const { metric } = state.question;
  const [{ samples, error }] = useMeasurements([previewStudy(state, parameter)], isActive).results;
  const points = samples
    .map(({ at, outcomes }) => ({ at: at ?? 0, mean: meanOverSeeds(outcomes) }))
    .toSorted((a, b) => a.at - b.at);
  const max = Math.max(...points.map(({ mean }) => mean || 0));
  const barHeightPercent = (mean: number): number => (100 * mean) / max || 0;
  const hint = isActive ? 'Simulating its effect…' : '';
  return (
    <div
      className="question-preview"
      role="group"
      aria-label={`Effect of ${parameter.param.label}`}
      title={`${metric.label}, estimated from a few seeds`}
    >
      {points.length === 0 && (error ? 'No preview' : hint)}
      {points.map(({ at, mean }) => (
        <span key={at}>
          <strong style={{ backgroundSize: `100% ${barHeightPercent(mean)}%` }}>
            {formatMetricValue(metric, mean, max)}
          </strong>
          {formatSetting(at, parameter.param)}
        </span>
      ))}
    </div>
  );
}
