import { type ReactNode, useState } from 'react';
import { cacheKey } from '../../content/documents/longTexts.ts';
import type { Question } from '../../content/questions/question.ts';
import { type Lead, measureLead, summarizeSample } from '../../analysis/studies/sweep/comparison.ts';
import {
  axisPhrase,
  formatLead,
  formatResult,
  formatMetricValue,
  listDesigns,
  sharedMagnitude,
} from '../../analysis/studies/sweep/format.ts';
import { type MitigationPlan, planMitigations } from './store/mitigations.ts';
import type { ChartSeries } from '../views/charts/draw/types.ts';
import { BLUE, GREEN, ORANGE } from '../views/drawing/draw/palette.ts';
import { Chart } from '../views/charts/Chart.tsx';
import { Picker } from '../common/controls/Picker.tsx';
import { SweepStatus } from '../views/sweep/SweepStatus.tsx';
import { useAsync } from '../common/useAsync.ts';
import { useMeasurements } from '../views/sweep/useMeasurements.ts';
import { captionOf } from './caption.ts';
import { useQuestion } from './context.ts';

const relations = {
  ahead: { label: 'Better', colour: GREEN },
  behind: { label: 'Worse', colour: ORANGE },
  tied: { label: 'About the same', colour: BLUE },
  unknown: { label: 'Not enough data', colour: 'soft' },
} as const;

const hasNoEffect = ({ first, second }: Lead): boolean =>
  first.sample.outcomes.every((value, seed) => value === second.sample.outcomes[seed]);

type Metric = Question['metric'];
type Cost = MitigationPlan['costs'][number];

/** One series of points for the current design, and one for each way in which alternatives compare with it. */
function benefitSeries(
  metric: Metric,
  cost: Cost,
  current: Lead['second'],
  leads: readonly Lead[],
): ChartSeries[] {
  const groups = [
    { label: 'Current', colour: 'live' as const, results: [current] },
    ...Object.entries(relations).map(([relation, style]) => ({
      ...style,
      results: leads.filter((lead) => lead.relation === relation).map(({ first }) => first),
    })),
  ];
  const ceiling = metric.unit === '%' ? 100 : Infinity;
  return groups
    .filter(({ results }) => results.length > 0)
    .map(({ results, ...style }) => ({
      ...style,
      mark: 'points',
      x: results.map(({ sample }) => sample.means[cost.id]),
      y: results.map(({ mean }) => mean),
      low: results.map(({ mean, half }) => Math.max(0, mean - half)),
      high: results.map(({ mean, half }) => Math.min(ceiling, mean + half)),
      pointLabels: results.map(({ design }) => design.label),
    }));
}

interface AlternativesTableProps {
  metric: Metric;
  cost: Cost;
  leads: readonly Lead[];
  onApply: (id: string) => void;
}

function AlternativesTable({ metric, cost, leads, onApply }: AlternativesTableProps): ReactNode {
  const magnitude = sharedMagnitude(leads.map(({ first }) => first.mean));
  const costMagnitude = sharedMagnitude(leads.map(({ first }) => first.sample.means[cost.id]));
  return (
    <table className="table" aria-label="Alternatives">
      <thead>
        <tr>
          <th>Apply</th>
          <th>{metric.label}</th>
          <th>{cost.label}</th>
          <th>Effect</th>
        </tr>
      </thead>
      <tbody>
        {leads.map((lead) => {
          const { design, sample } = lead.first;
          return (
            <tr key={design.id}>
              <td>
                <button type="button" className="link" onClick={() => onApply(design.id)}>
                  {design.label}
                </button>
              </td>
              <td>{formatResult(metric, lead.first, magnitude)}</td>
              <td>
                {cost.id in sample.means
                  ? formatMetricValue(cost, sample.means[cost.id], costMagnitude)
                  : '–'}
              </td>
              <td title={formatLead(metric, lead)}>{relations[lead.relation].label}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function MitigationResults({ alternatives, costs, study }: MitigationPlan): ReactNode {
  const [state, model] = useQuestion();
  const { question, setting } = state;
  const { metric } = question;
  const measuring = useMeasurements([study]);
  const [costIndex, setCostIndex] = useState(0);
  const cost = costs[costIndex];
  // The first alternative is the current design, unchanged. One that has not been measured yet is undefined.
  const [current, ...others] = alternatives.map((alternative) => {
    const sample = measuring.results[0].samples.find(({ design }) => design === alternative.id);
    return sample && summarizeSample(question, alternative, setting.at, sample);
  });
  if (!current) return <SweepStatus measuring={measuring} />;

  // Each lead compares an alternative, `first`, with the current design, `second`, seed by seed.
  const leads = others.flatMap((result) => (result ? measureLead(metric, result, current) : []));
  const effective = leads.filter((lead) => !hasNoEffect(lead)).toSorted((a, b) => b.mean - a.mean);
  const ineffective = leads.filter(hasNoEffect).map(({ first }) => first);

  function apply(id: string): void {
    const chosen = alternatives.find((alternative) => alternative.id === id)?.setting ?? setting;
    model.update({ panel: null });
    // An alternative either adds a mitigation to the current design, or is another design.
    if (chosen.design === setting.design) void model.editChanges(() => chosen.changes ?? {});
    else model.select({ design: chosen.design });
  }

  return (
    <>
      <SweepStatus measuring={measuring}>
        Each mitigation is added with its default parameters and compared with {current.design.label}, with{' '}
        {axisPhrase(question.axis, setting.at)}, on the same {current.values.length} seeds.
      </SweepStatus>
      <div className="question-mitigations">
        <Chart
          x={cost}
          y={{ label: metric.label, unit: metric.unit, log: metric.logScale }}
          series={benefitSeries(metric, cost, current, effective)}
          caption={captionOf(state)}
          actions={
            <Picker
              inline
              label="Cost"
              value={costIndex}
              options={costs.map(({ label }, value) => ({ value, label }))}
              onChange={setCostIndex}
            />
          }
        />
        <AlternativesTable metric={metric} cost={cost} leads={effective} onApply={apply} />
      </div>
      {ineffective.length > 0 && <p className="muted">No effect: {listDesigns(ineffective)}.</p>}
    </>
  );
}

/** Every mitigation and design at the selected point, as benefit against cost. */
export function Mitigations(): ReactNode {
  const [{ question, setting }] = useQuestion();
  const { value: plan, error } = useAsync(cacheKey(setting), () => planMitigations(question, setting));
  return plan ? <MitigationResults {...plan} /> : <p role="status">{error ?? 'Loading…'}</p>;
}
