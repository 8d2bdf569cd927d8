/**
 * Lets the user correct which column of their evaluation table has which role, such as the task or the answer. The
 * reader has `found` columns itself, and reports `doubts` where it was unsure. Columns that the user has `chosen`
 * take precedence. A role that spans several columns has their names joined by commas.
 */
import type { ReactNode } from 'react';
import type { Doubt } from '../../../input/attempts/finder.ts';
import {
  ATTEMPT_ROLES,
  type AttemptColumns,
  type AttemptRole,
  NO_COLUMN,
} from '../../../input/attempts/names.ts';
import { listSome } from '../../../input/report.ts';
import type { AttemptsResult } from '../../../worker/traces/attempts.ts';
import { Picker } from '../../common/controls/Picker.tsx';
import { TablePreview } from '../../common/TablePreview.tsx';

const MAX_LISTED_ALTERNATIVES = 4;

const ROLE_LABELS: Record<AttemptRole, string> = {
  task: 'Task',
  correct: 'Correct',
  answer: 'Answer',
  key: 'Right answer',
  group: 'One result per',
  tokens: 'Tokens',
  cost: 'Cost ($)',
};

const labelColumns = (value: string): string =>
  value === NO_COLUMN ? 'None' : value.replaceAll(',', ' and ');

export const describeDoubt = ({ reason, role, alternatives }: Doubt): string =>
  alternatives.length > 0
    ? `${reason} The ${ROLE_LABELS[role]} menu also offers: ${listSome(alternatives.map(labelColumns), MAX_LISTED_ALTERNATIVES)}.`
    : reason;

/** Attempts are graded by a Correct column or against a Right answer column, so choosing one clears the other. */
function withChoice(chosen: AttemptColumns, role: AttemptRole, value: string): AttemptColumns {
  const { correct, key, ...others } = chosen;
  const replacesGrading = value !== NO_COLUMN && (role === 'correct' || role === 'key');
  return replacesGrading ? { ...others, [role]: value } : { ...others, correct, key, [role]: value };
}

interface ColumnChooserProps {
  result: AttemptsResult;
  chosen: AttemptColumns;
  /** Whether the first rows are shown at the start. */
  showsRows: boolean;
  onChange(chosen: AttemptColumns): void;
}

/** The role of each column of an evaluation, and its first rows. */
export function ColumnChooser({ result, chosen, showsRows, onChange }: ColumnChooserProps): ReactNode {
  const { preview, found = {}, doubts = [] } = result;
  if (!preview) return null;
  const roleByColumn = new Map(
    ATTEMPT_ROLES.flatMap((role) => (found[role]?.split(',') ?? []).map((name) => [name, ROLE_LABELS[role]])),
  );
  return (
    <>
      <fieldset className="report-row attempts-columns" aria-label="Columns">
        {ATTEMPT_ROLES.map((role) => {
          const value = chosen[role] ?? found[role] ?? NO_COLUMN;
          const offered = doubts.flatMap((doubt) => (doubt.role === role ? doubt.alternatives : []));
          const values = new Set([NO_COLUMN, ...preview.names.filter(Boolean), value, ...offered]);
          return (
            <Picker
              key={role}
              label={ROLE_LABELS[role]}
              value={value}
              options={[...values].map((one) => ({ value: one, label: labelColumns(one) }))}
              onChange={(name) => onChange(withChoice(chosen, role, name))}
            />
          );
        })}
      </fieldset>
      <details open={showsRows}>
        <summary>First rows</summary>
        <TablePreview preview={preview} roles={roleByColumn} />
      </details>
    </>
  );
}
