import type { ReactNode } from 'react';
import {
  describeAskedSize,
  describeChecker,
  FORECAST_LIMITS,
  listFigures,
  SUSPECT_KEYS_TITLE,
  tabulateGains,
} from '../../../../analysis/attempts/describe.ts';
import type { ModelReport } from '../../../../analysis/attempts/report.ts';
import { quote } from '../../../../input/report.ts';
import { closeDialog } from '../../../../app/common/store/dialogs.ts';
import { showError } from '../../../../app/common/store/errors.ts';
import { storedLink } from '../../../../app/playground/store/scenarioWork.ts';
import { navigate } from '../../../../app/common/store/route.ts';
import { ReportTable } from '../../../../app/common/ReportTable.tsx';
import { GainChart } from './AttemptCharts.tsx';

const MAX_SUSPECT_KEYS = 100;

function SuspectKeys({ suspectKeys }: Pick<ModelReport, 'suspectKeys'>): ReactNode {
  return (
    suspectKeys.length > 0 && (
      <details>
        <summary>
          {SUSPECT_KEYS_TITLE} ({suspectKeys.length})
        </summary>
        <ul>
          {suspectKeys.slice(0, MAX_SUSPECT_KEYS).map(({ task, answer, attempts }) => (
            <li key={task}>
              Task {quote(task)}: {quote(answer)}, {attempts} times
            </li>
          ))}
          {suspectKeys.length > MAX_SUSPECT_KEYS && <li>and {suspectKeys.length - MAX_SUSPECT_KEYS} more</li>}
        </ul>
      </details>
    )
  );
}

function openItem(id: string): void {
  closeDialog();
  navigate(storedLink(id));
}

interface ModelResultsProps {
  report: ModelReport;
  /** Keeps the fitted model in Your work, and gives its item's id. */
  keep(report: ModelReport): Promise<string>;
  /** A second chart. */
  beside: ReactNode;
  /** The fields in which the user asks about a size and a checker. */
  questions: ReactNode;
}

/**
 * One LLM's results in the user's evaluation: its figures, and the forecast for more attempts as charts and a
 * table.
 */
export function ModelResults({ report, keep, beside, questions }: ModelResultsProps): ReactNode {
  const [headers, ...rows] = tabulateGains(report);
  const hasForecast = rows.length > 0;
  return (
    <>
      <div className="report-row">
        <dl className="report-row attempts-figures">
          {listFigures(report).map(([label, value]) => (
            <div key={label}>
              <dt className="report-note">{label}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        {report.parameters.correlation !== null && (
          <button
            type="button"
            className="button primary"
            onClick={() => keep(report).then(openItem, showError)}
          >
            Open in Playground
          </button>
        )}
      </div>
      {report.notes.map((note) => (
        <p key={note}>{note}</p>
      ))}
      {hasForecast && (
        <>
          {questions}
          <output>{`${describeAskedSize(report)} ${describeChecker(report)}`.trim()}</output>
          <div className="report-columns">
            <GainChart report={report} />
            {beside}
          </div>
          <p className="report-note">{FORECAST_LIMITS}</p>
          <SuspectKeys suspectKeys={report.suspectKeys} />
          <ReportTable
            caption="Tasks solved"
            headers={headers}
            rows={rows.map(([header, ...cells]) => ({ key: header, header, cells }))}
          />
        </>
      )}
    </>
  );
}
