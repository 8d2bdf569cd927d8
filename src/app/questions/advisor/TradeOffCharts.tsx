import type { ReactNode } from 'react';
import type { Candidate } from '../../../content/advisor/recommend.ts';
import type { Advice } from './store/advice.ts';
import { BLUE, type Colour, OCHRE } from '../../views/drawing/draw/palette.ts';
import { Chart } from '../../views/charts/Chart.tsx';
import { successDomain } from './successDomain.ts';

const axes = [
  { key: 'dollars', title: 'Success against cost', label: 'Cost per task', unit: '$' },
  { key: 'minutes', title: 'Success against time', label: 'Time per task', unit: 'min' },
] as const;

interface TradeOffChartsProps {
  advice: Advice;
  selected?: Candidate;
  onSelect: (candidate: Candidate) => void;
}

interface PointGroup {
  label: string;
  colour: Colour;
  members: Candidate[];
}

/** The series of a plot, of which the first is drawn on top. `front` is the Pareto front. */
function groupCandidates({ front, recommendation }: Advice, visible: readonly Candidate[]): PointGroup[] {
  const recommended = recommendation?.design;
  const groups: PointGroup[] = [
    { label: 'Best in the model', colour: OCHRE, members: recommended ? [recommended] : [] },
    { label: 'Pareto-optimal', colour: BLUE, members: front.filter((one) => one !== recommended) },
    {
      label: front.length > 0 ? 'Dominated or fails' : 'Fails',
      colour: 'muted',
      members: visible.filter((one) => !front.includes(one)),
    },
  ];
  return groups.filter(({ members }) => members.length > 0);
}

/** The advisor's scatter plots of each design's success against its cost and against its time. */
export function TradeOffCharts({ advice, selected, onSelect }: TradeOffChartsProps): ReactNode {
  const { all, front } = advice;
  const recommended = advice.recommendation?.design;
  // The y-axis covers the Pareto front and the selection. Far worse designs would flatten the differences there.
  const covered = front.length > 0 ? all.filter((one) => front.includes(one) || one === selected) : all;
  const domain = successDomain(covered.map(({ success }) => success));
  const visible = all.filter(({ success }) => success >= domain[0] && success <= domain[1]);
  const hidden = all.length - visible.length;
  const groups = groupCandidates(advice, visible);
  const series = groups.findIndex(({ members }) => selected && members.includes(selected));
  return (
    <div className="report-columns">
      {axes.map(({ key, title, label, unit }) => (
        <div key={key} className="report-figure">
          <Chart
            title={hidden > 0 ? `${title} (${hidden} off scale)` : title}
            caption="Model estimate."
            x={{ label, unit, include: [0] }}
            y={{ label: 'Task success', unit: '%', domain }}
            markers={recommended && [{ x: recommended[key], label: 'Best in the model' }]}
            series={groups.map(({ members, ...style }) => ({
              ...style,
              mark: 'points',
              x: members.map((one) => one[key]),
              y: members.map(({ success }) => success),
              pointLabels: members.map((one) => one.label),
            }))}
            selected={selected && { series, index: groups[series].members.indexOf(selected) }}
            onSelect={(point) => onSelect(groups[point.series].members[point.index])}
          />
        </div>
      ))}
    </div>
  );
}
