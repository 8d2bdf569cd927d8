/**
 * Lets the user correct which column of their evaluation table has which role, such as the task or the answer. The
 * reader has `found` columns itself, and reports `doubts` where it was unsure. Columns that the user has `chosen`
 * take precedence. A role that spans several columns has their names joined by commas.
 */
import { csvFormatRow } from 'd3-dsv';
import { type ReactNode, useState } from 'react';
import type { Doubt } from '../../../../input/attempts/finder.ts';
import {
  ATTEMPT_ROLES,
  type AttemptColumns,
  type AttemptRole,
  NO_COLUMN,
} from '../../../../input/attempts/names.ts';
import { splitColumnNames } from '../../../../input/delimited.ts';
import { listSome } from '../../../../input/report.ts';
import type { AttemptsResult } from '../../worker/attempts.ts';
import { Picker } from '../../../../app/common/controls/Picker.tsx';
import { TablePreview } from '../../../../app/common/TablePreview.tsx';

const MAX_LISTED_ALTERNATIVES = 4;
/** The roles that can have one column per attempt, and the entry of their menus that offers it. */
const REPEATED_ROLES: readonly AttemptRole[] = ['correct', 'answer'];
const SEVERAL = 'Several columns…';
/** What a menu shows while the reader waits for the user's choice. */
const UNDECIDED = 'Choose…';

const ROLE_LABELS: Record<AttemptRole, string> = {
  task: 'Task',
  correct: 'Correct',
  answer: 'Answer',
  key: 'Right answer',
  group: 'One result per',
  tokens: 'Tokens',
  cost: 'Cost ($)',
  verdict: 'Verdict',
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

interface ColumnListProps {
  label: string;
  names: readonly string[];
  value?: string;
  onChange(value: string): void;
}

function ColumnList({ label, names, value = '', onChange }: ColumnListProps): ReactNode {
  const checked = names.includes(value) ? [value] : splitColumnNames(value);
  function toggle(toggled: string): void {
    const next = names.filter((name) => checked.includes(name) !== (name === toggled));
    onChange(next.length > 1 ? csvFormatRow(next) : (next[0] ?? NO_COLUMN));
  }
  return (
    <fieldset className="report-row attempts-columns">
      <legend>{label}: one column per attempt</legend>
      {names.map((name) => (
        <label key={name}>
          <input type="checkbox" checked={checked.includes(name)} onChange={() => toggle(name)} /> {name}
        </label>
      ))}
    </fieldset>
  );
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
  const { preview, found = {}, doubts = [], written = [], question } = result;
  const [listedRoles, setListedRoles] = useState<readonly AttemptRole[]>([]);
  if (!preview) return null;
  function choose(role: AttemptRole, value: string): void {
    setListedRoles(
      REPEATED_ROLES.filter((other) => (other === role ? value === SEVERAL : listedRoles.includes(other))),
    );
    if (value !== SEVERAL && value !== UNDECIDED) onChange(withChoice(chosen, role, value));
  }
  const roleByColumn = new Map(
    ATTEMPT_ROLES.flatMap((role) =>
      (found[role]?.split(',').concat(found[role]) ?? []).map((name) => [name, ROLE_LABELS[role]]),
    ),
  );
  return (
    <>
      <fieldset className="report-row attempts-columns" aria-label="Columns">
        {ATTEMPT_ROLES.map((role) => {
          const guessed = question?.role === role ? UNDECIDED : (found[role] ?? NO_COLUMN);
          const value = listedRoles.includes(role) ? SEVERAL : (chosen[role] ?? guessed);
          const offered = [question, ...doubts].flatMap((doubt) =>
            doubt?.role === role ? doubt.alternatives : [],
          );
          const several = REPEATED_ROLES.includes(role) ? [SEVERAL] : [];
          // Reshaping drops the columns that seem to sum up a task's attempts, but one of them may be its key.
          const names = [...preview.names, ...(role === 'key' ? written : [])].filter(Boolean);
          const values = new Set([NO_COLUMN, ...several, ...names, value, ...offered]);
          return (
            <Picker
              key={role}
              label={ROLE_LABELS[role]}
              value={value}
              options={[...values].map((one) => ({ value: one, label: labelColumns(one) }))}
              onChange={(name) => choose(role, name)}
            />
          );
        })}
      </fieldset>
      {listedRoles.map((role) => (
        <ColumnList
          key={role}
          label={ROLE_LABELS[role]}
          names={[...new Set(written)].filter(Boolean)}
          value={chosen[role]}
          onChange={(value) => onChange(withChoice(chosen, role, value))}
        />
      ))}
      <details open={showsRows}>
        <summary>First rows</summary>
        <TablePreview preview={preview} roles={roleByColumn} />
      </details>
    </>
  );
}
