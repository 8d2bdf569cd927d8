import { type ReactNode, useState } from 'react';
import { showTrace, type TraceSource } from '../store/library.ts';
import type { GroupReport, GroupSummary, Resource } from '../../groups/report.ts';
import type { Run } from '../../groups/runs.ts';
import type { ChartAxis } from '../../../../app/views/charts/draw/types.ts';
import type { Colour } from '../../../../app/views/drawing/draw/palette.ts';
import { Chart } from '../../../../app/views/charts/Chart.tsx';
import type { FigureProps } from '../../../../app/views/figure/FigureFrame.tsx';
import { ViewTabs } from '../../../../app/common/controls/ViewTabs.tsx';

/** More groups than this cannot be distinguished by colour and symbol. */
const MAX_SERIES = 12;
/** The cost axis reaches this multiple of the largest mean, which leaves room for that point's label. */
const LABEL_ROOM = 1.15;

const AXES: Record<Resource, ChartAxis> = {
  dollars: { label: 'Cost per run', unit: 'US$' },
  tokens: { label: 'Tokens per run' },
  seconds: { label: 'Time per run', unit: 's' },
};

interface RunChartProps extends FigureProps {
  source: TraceSource;
  report: GroupReport;
  groups: readonly GroupSummary[];
}

const isMeasured = ({ dollars, tokens, seconds }: GroupSummary): boolean =>
  Boolean(dollars ?? tokens ?? seconds);

/** The legend says why a group has no points. */
const labelOf = (group: GroupSummary): string =>
  !isMeasured(group) && group.failureRate === 1 ? `${group.name} (all failed)` : group.name;

/** The resources that every group records, with the best measure of cost first. A group whose runs all broke off has none. */
function knownResources(groups: readonly GroupSummary[]): Resource[] {
  const resources = ['dollars', 'tokens', 'seconds'] as const;
  const measured = groups.filter(isMeasured);
  return resources.filter((measure) => measured.length > 0 && measured.every((group) => group[measure]));
}

function SuccessChart({ report, groups, toolbarTarget }: RunChartProps): ReactNode {
  const [measure] = knownResources(groups);
  const { scoreIsShare, scoreKey, scoreDirection } = report.grouping;
  if (!scoreKey)
    return <p className="traces-empty">These traces record no scores. Add a CSV of trace id and score.</p>;
  if (!measure) return <p className="traces-empty">These traces record no cost, tokens or time.</p>;
  // A share becomes a percentage, and a missing score NaN, which is not drawn.
  const toY = (score?: number | null): number => (scoreIsShare ? 100 : 1) * (score ?? Number.NaN);
  const means = groups.map((group) => group[measure]?.mean ?? 0);
  return (
    <Chart
      toolbarTarget={toolbarTarget}
      x={{
        ...AXES[measure],
        label: `Mean ${AXES[measure].label.toLowerCase()}`,
        include: [0, LABEL_ROOM * Math.max(...means)],
      }}
      y={
        scoreIsShare
          ? { label: 'Success', unit: '%', domain: [0, 100] }
          : { label: scoreDirection === 'lower' ? 'Mean score (lower is better)' : 'Mean score' }
      }
      series={groups.map(({ name, score, [measure]: spread }, index) => ({
        label: labelOf(groups[index]),
        mark: 'points',
        x: [means[index]],
        y: [toY(spread && score?.mean)],
        low: [toY(spread && score?.low)],
        high: [toY(spread && score?.high)],
        pointLabels: [name],
      }))}
    />
  );
}

function RunScatter({ source, report, groups, toolbarTarget }: RunChartProps): ReactNode {
  const known = knownResources(groups);
  // Normally cost against time. If too few resources are known, an axis counts calls instead.
  const yResource = known.at(0);
  const xResource = known.length > 1 ? known.at(-1) : undefined;
  const byId = new Map(report.runs.map((run) => [run.row.id, run]));
  const readX = (run: Run): number | null => (xResource ? run[xResource] : run.row.llmCalls);
  const readY = (run: Run): number | null => (yResource ? run[yResource] : run.row.toolCalls);
  const plotted = groups.map((group) => ({
    name: labelOf(group),
    runs: group.traceIds
      .flatMap((id) => byId.get(id) ?? [])
      .filter((run) => readX(run) !== null && readY(run) !== null),
  }));
  // Among its group's points, a run that broke off would pass for a fast and cheap one.
  const crashed = plotted.flatMap(({ runs }) => runs.filter(({ row }) => row.failed));
  const sets: { name: string; runs: Run[]; colour?: Colour }[] = [
    ...plotted.map(({ name, runs }) => ({ name, runs: runs.filter(({ row }) => !row.failed) })),
    ...(crashed.length > 0 ? [{ name: 'Ended in an error', runs: crashed, colour: 'muted' as const }] : []),
  ];
  return (
    <Chart
      toolbarTarget={toolbarTarget}
      x={{ ...(xResource ? AXES[xResource] : { label: 'Model calls per run' }), include: [0] }}
      y={yResource ? AXES[yResource] : { label: 'Tool calls per run' }}
      series={sets.map(({ name, runs, colour }) => ({
        label: name,
        colour,
        mark: 'points',
        x: runs.map((run) => readX(run) ?? 0),
        y: runs.map((run) => readY(run) ?? 0),
        pointLabels: runs.map(({ label }) => label),
      }))}
      onSelect={({ series, index }) => void showTrace(source, sets[series].runs[index].row.id)}
    />
  );
}

/** Success against cost for each group, or every run as a point that opens its trace. */
export function RunCharts({ source, report, groups }: RunChartProps): ReactNode {
  const [toolbarTarget, setToolbarTarget] = useState<HTMLElement | null>(null);
  // Null until the user picks a tab. Until then, scores are shown if there are several groups with scores.
  const [choseRuns, setChoseRuns] = useState<boolean | null>(null);
  const showsRuns = choseRuns ?? !(report.grouping.scoreKey && groups.length > 1);
  const scoreView = report.grouping.scoreDirection === 'lower' ? 'score' : 'success';
  const props = { source, report, groups: groups.slice(0, MAX_SERIES), toolbarTarget };
  return (
    <section className="traces-figure" aria-label="Charts of the runs">
      <div className="traces-tabs">
        <ViewTabs
          views={[scoreView, 'runs']}
          current={showsRuns ? 'runs' : scoreView}
          onChange={(next) => setChoseRuns(next === 'runs')}
        />
        {groups.length > MAX_SERIES && <span className="muted">The first {MAX_SERIES} groups</span>}
        <div ref={setToolbarTarget} />
      </div>
      <div className="traces-view">{showsRuns ? <RunScatter {...props} /> : <SuccessChart {...props} />}</div>
    </section>
  );
}
