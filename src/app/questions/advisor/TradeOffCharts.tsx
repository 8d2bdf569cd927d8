import type { ReactNode } from 'react';
import type { Candidate } from '../../../content/advisor/recommend.ts';
import type { Advice } from './store/advice.ts';
import type { Colour } from '../../views/drawing/draw/palette.ts';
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

/** The advisor's scatter plots of each design's success against its cost and against its time. */
export function TradeOffCharts({
  advice: { all, front, recommendation },
  selected,
  onSelect,
}: TradeOffChartsProps): ReactNode {
  const recommended = recommendation?.design;
  // Far worse designs would flatten the differences between those worth choosing.
  const fitted = front.length > 0 ? all.filter((one) => front.includes(one) || one === selected) : all;
  const domain = successDomain(fitted.map(({ success }) => success));
  const visible = all.filter(({ success }) => success >= domain[0] && success <= domain[1]);
  const hidden = all.length - visible.length;
  // The first group is drawn on top.
  const allGroups: { label: string; colour: Colour; members: Candidate[] }[] = [
    { label: 'Best in the model', colour: 1, members: recommended ? [recommended] : [] },
    { label: 'Pareto-optimal', colour: 0, members: front.filter((one) => one !== recommended) },
    {
      label: front.length > 0 ? 'Dominated or fails' : 'Fails',
      colour: 'muted',
      members: visible.filter((one) => !front.includes(one)),
    },
  ];
  const groups = allGroups.filter(({ members }) => members.length > 0);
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
