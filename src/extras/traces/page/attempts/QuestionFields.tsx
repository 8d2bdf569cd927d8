import type { ReactNode } from 'react';
import { parseTypedNumber } from '../../../../app/common/store/typedNumber.ts';
import { type AnalysisOptions, MAX_FORECAST } from '../../../../analysis/attempts/report.ts';
import { DraftInput } from '../../../../app/common/controls/DraftInput.tsx';

const FIELDS = [
  { option: 'at', label: 'Result with', name: 'Attempts to report', suffix: 'attempts' },
  {
    option: 'catches',
    label: 'My checker rejects',
    name: 'Wrong attempts that the checker rejects',
    suffix: '% of wrong attempts',
  },
  {
    option: 'alarms',
    label: 'and',
    name: 'Correct attempts that the checker rejects',
    suffix: '% of correct ones',
  },
] as const;

type Field = (typeof FIELDS)[number];

/** Undefined for an empty field. Throws a RangeError for a value out of range. */
function parseField({ option, name }: Field, text: string): number | undefined {
  if (text.trim() === '') return undefined;
  const value = parseTypedNumber(text.replace('%', ''), { isWhole: option === 'at' });
  if (option === 'at') {
    if (Number.isInteger(value) && value >= 1 && value <= MAX_FORECAST) return value;
    throw new RangeError(`${name}: expected a whole number from 1 to ${MAX_FORECAST}.`);
  }
  if (value >= 0 && value <= 100) return value / 100;
  throw new RangeError(`${name}: expected a percentage from 0 to 100.`);
}

function formatField({ option }: Field, value?: number): string {
  if (value === undefined) return '';
  return String(option === 'at' ? value : Number((100 * value).toPrecision(6)));
}

/** Asks for the result with one number of attempts, and for advice with the user's own checker. */
export function QuestionFields({
  options,
  onChange,
}: {
  options: AnalysisOptions;
  onChange(options: AnalysisOptions): void;
}): ReactNode {
  return (
    <div className="report-row">
      {FIELDS.map((field) => (
        <span key={field.option} className="attempts-field">
          {field.label}
          <DraftInput
            name={field.name}
            text={formatField(field, options[field.option])}
            onCommit={(text) => onChange({ ...options, [field.option]: parseField(field, text) })}
          />
          {field.suffix}
        </span>
      ))}
    </div>
  );
}
