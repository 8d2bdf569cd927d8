import type { ReactNode } from 'react';
import { findRival, isTeam } from '../../../content/advisor/headToHead.ts';
import type { Candidate } from '../../../content/advisor/recommend.ts';
import type { Advice } from './store/advice.ts';
import { BLUE, type Colour, runColour } from '../../views/drawing/draw/palette.ts';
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

/** The series of a plot, of which the first is drawn on top. */
function groupCandidates(visible: readonly Candidate[]): PointGroup[] {
  const groups: PointGroup[] = [
    { label: 'Single agent', colour: runColour(1), members: visible.filter((one) => !isTeam(one)) },
    { label: 'Teams', colour: BLUE, members: visible.filter(isTeam) },
  ];
  return groups.filter(({ members }) => members.length > 0);
}

/** The advisor's scatter plots of each design's success against its cost and against its time. */
export function TradeOffCharts({ advice, selected, onSelect }: TradeOffChartsProps): ReactNode {
  const { all, front } = advice;
  const recommended = advice.recommendation?.design;
  const rival = recommended && findRival(all, recommended);
  // The y-axis covers the Pareto front, the rival and the selection. Far worse designs would flatten their differences.
  const covered = front.length > 0 ? all.filter((one) => [...front, rival, selected].includes(one)) : all;
  const domain = successDomain(covered.map(({ success }) => success));
  const visible = all.filter(({ success }) => success >= domain[0] && success <= domain[1]);
  const hidden = all.length - visible.length;
  const groups = groupCandidates(visible);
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
            markers={recommended && [{ x: recommended[key], label: 'Recommended' }]}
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
