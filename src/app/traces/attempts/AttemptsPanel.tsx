import { type ReactNode, useState } from 'react';
import { describeEqualCost } from '../../../analysis/attempts/equalCost.ts';
import {
  ATTEMPT_ROLES,
  type AttemptColumns,
  type AttemptRole,
  NO_COLUMN,
} from '../../../input/attempts/columns.ts';
import { Picker } from '../../common/controls/Picker.tsx';
import type { AttemptsRequest } from '../../common/store/dialogs.ts';
import { useAsync } from '../../common/useAsync.ts';
import { callTraceWorker } from '../store/connection.ts';
import { CostChart } from './AttemptCharts.tsx';
import { EvaluationPrompt } from './EvaluationPrompt.tsx';
import { ModelResults } from './ModelResults.tsx';
import './attempts.css';

const ROLE_LABELS: Record<AttemptRole, string> = {
  task: 'Task',
  correct: 'Correct',
  answer: 'Answer',
  group: 'Model column',
  tokens: 'Tokens',
  cost: 'Cost ($)',
};

function Results({ source }: Pick<Required<AttemptsRequest>, 'source'>): ReactNode {
  const [columns, setColumns] = useState<AttemptColumns>({});
  const [needsColumns, setNeedsColumns] = useState(false);
  const [chosen, setChosen] = useState('');
  const { value, error, isCurrent } = useAsync(JSON.stringify(columns), () =>
    callTraceWorker((remote) => remote.reportAttempts(source, columns)),
  );
  const { columnNames = [], found, report } = value ?? {};
  const problem = error ?? value?.error;
  const models = report?.models ?? [];
  const shown = models.find(({ model }) => model === chosen) ?? models.at(0);
  const verdict = report && describeEqualCost(report);
  const asOptions = (names: readonly string[]) => names.map((name) => ({ value: name, label: name }));
  // Once columns were missing, the chooser stays on top, where the optional ones can be chosen too.
  if (value?.error && !needsColumns && Object.keys(columns).length === 0) setNeedsColumns(true);
  const chooser = columnNames.length > 0 && (
    <fieldset className="report-row attempts-columns">
      <legend>Columns</legend>
      {ATTEMPT_ROLES.map((role) => (
        <Picker
          key={role}
          label={ROLE_LABELS[role]}
          value={columns[role] ?? found?.[role] ?? NO_COLUMN}
          options={[{ value: NO_COLUMN, label: 'None' }, ...asOptions(columnNames)]}
          onChange={(name) => setColumns({ ...found, ...columns, [role]: name })}
        />
      ))}
    </fieldset>
  );
  return (
    <div className="report-stack attempts" aria-busy={!isCurrent}>
      {needsColumns && chooser}
      {verdict && <output className="report-answer">{verdict}</output>}
      <div className="report-row">
        {models.length > 1 && shown && (
          <Picker
            inline
            label="Model"
            value={shown.model}
            options={asOptions(models.map(({ model }) => model))}
            onChange={setChosen}
          />
        )}
        {!isCurrent && <output className="muted">Computing…</output>}
      </div>
      {problem && <p role="alert">{problem}</p>}
      {shown && <ModelResults report={shown} beside={<CostChart models={models} />} />}
      {report?.warnings.map((warning) => (
        <p key={warning} className="report-note">
          {warning}
        </p>
      ))}
      {!needsColumns && chooser}
    </div>
  );
}

/** What voting and the best of several attempts achieve on the user's own evaluation. */
export const AttemptsPanel = ({ source }: AttemptsRequest): ReactNode =>
  source ? <Results source={source} /> : <EvaluationPrompt />;
