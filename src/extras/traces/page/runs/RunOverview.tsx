import type { ReactNode } from 'react';
import { measuredDocument } from '../../../../document/links/measuredData.ts';
import { MAX_MEASUREMENT_ROWS } from '../../../../input/measurements/table.ts';
import { formatInteger } from '../../display.ts';
import type { GroupReport, GroupSummary } from '../../groups/report.ts';
import { createScalingTable, hasSeveralSizes } from '../../groups/scaling.ts';
import { navigate } from '../../../../app/common/store/route.ts';
import { keepDocument } from '../../../../app/playground/store/sameContent.ts';
import { storedLink } from '../../../../app/playground/store/scenarioWork.ts';
import { reportError, showTrace, type TraceSource } from '../store/library.ts';
import { describeOutlier, describeScoreSource } from '../../groups/format.ts';
import { AgentKeyPicker } from '../AgentKeyPicker.tsx';
import { AttemptsButton } from '../attempts/AttemptsButton.tsx';
import { PricesButton } from '../PricesButton.tsx';
import { WorkflowButton } from '../workflow/WorkflowDialog.tsx';
import { GroupControls } from './GroupControls.tsx';
import { GroupTable } from './GroupTable.tsx';
import { MergedGraph } from './MergedGraph.tsx';
import { RunCharts } from './RunCharts.tsx';
import './runs.css';

const SHOWN_COMPARISONS = 2;
const MAX_OUTLIERS = 8;

async function openScaling({ connection }: TraceSource, report: GroupReport): Promise<void> {
  const table = createScalingTable(report, await connection.guard(connection.remote.durations()));
  const name = `${formatInteger(table.rows.length)} traces`;
  if (table.rows.length > MAX_MEASUREMENT_ROWS)
    throw new RangeError(`Scaling: ${name}; expected at most ${formatInteger(MAX_MEASUREMENT_ROWS)}.`);
  navigate(storedLink(await keepDocument(measuredDocument({ ...table, name, alone: true }), name)));
}

function ScalingButton({ source, report }: { source: TraceSource; report: GroupReport }): ReactNode {
  return (
    hasSeveralSizes(report) && (
      <button
        type="button"
        className="button"
        title="Plot time, tokens, cost and success against the number of agents"
        onClick={() => void openScaling(source, report).catch(reportError)}
      >
        Open in Scaling
      </button>
    )
  );
}

function Comparisons({ comparisons }: Pick<GroupReport, 'comparisons'>): ReactNode {
  const items = comparisons.map(({ group, text, detail }) => (
    <p key={group}>
      <strong>{text}</strong> <span className="muted">{detail}</span>
    </p>
  ));
  return (
    <div className="traces-verdicts" role="status" aria-label="Comparison of the groups">
      {items.slice(0, SHOWN_COMPARISONS)}
      {items.length > SHOWN_COMPARISONS && (
        <details>
          <summary>{items.length - SHOWN_COMPARISONS} more</summary>
          {items.slice(SHOWN_COMPARISONS)}
        </details>
      )}
    </div>
  );
}

function Outliers({ source, groups }: { source: TraceSource; groups: readonly GroupSummary[] }): ReactNode {
  const outliers = groups.flatMap((group) => group.outliers).toSorted((a, b) => b.factor - a.factor);
  if (outliers.length === 0) return null;
  return (
    <section className="traces-outliers">
      <h2>Outliers</h2>
      <ul>
        {outliers.slice(0, MAX_OUTLIERS).map((outlier) => (
          <li key={outlier.id}>
            <button type="button" className="link" onClick={() => void showTrace(source, outlier.id)}>
              {outlier.label}
            </button>{' '}
            <span className="muted">{describeOutlier(outlier)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Summarizes and compares the runs of one import. */
export function RunOverview({ source, report }: { source: TraceSource; report: GroupReport }): ReactNode {
  const { overall, groups, comparisons, grouping, notes } = report;
  if (!overall) return null;
  const shown = groups.length > 0 ? groups : [overall];
  return (
    <>
      <div className="traces-actions traces-group-controls">
        <GroupControls source={source} report={report} />
        <ScalingButton source={source} report={report} />
        <AttemptsButton report={report} />
        {source.hasWorkflow && <WorkflowButton source={source} />}
      </div>
      {comparisons.length > 0 && <Comparisons comparisons={comparisons} />}
      <div className="traces-figures">
        <RunCharts source={source} report={report} groups={shown} />
        <MergedGraph overall={overall} groups={groups} />
      </div>
      <GroupTable groups={shown} isShare={grouping.scoreIsShare} />
      <div className="traces-notes">
        <p className="muted">
          {overall.tokens || overall.dollars ? (
            <>
              Cost <PricesButton bills={source.rows.map(({ bill }) => bill)} />.{' '}
            </>
          ) : null}
          A run has failed if it ended in an error{grouping.scoreDirection === 'higher' && ' or scored 0'}.{' '}
          {grouping.scoreKey && `${describeScoreSource(grouping)} `}
          {grouping.taskKey && `Tasks are from ${grouping.taskKey}. `}
          {notes.join(' ')}
        </p>
        <AgentKeyPicker source={source} used={source.rows.flatMap(({ agentSources }) => agentSources)} />
      </div>
      <Outliers source={source} groups={shown} />
    </>
  );
}
