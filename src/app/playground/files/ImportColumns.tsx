import type { ReactNode } from 'react';
import type { ColumnChoice } from '../../../input/kinds.ts';
import type { ColumnType, FieldReport } from '../../../input/report.ts';
import { Select } from '../../common/controls/Select.tsx';

const TYPE_LABELS: Record<ColumnType, string> = {
  number: 'number',
  category: 'category',
  identifier: 'identifier',
  text: 'free text',
  empty: 'no values',
};

interface DatasetColumnsProps {
  fields: readonly FieldReport[];
  target?: string;
  /** The features that the user chose. Until then, those that the import chose are shown. */
  features?: readonly string[];
  onChange(choice: ColumnChoice): void;
}

/** One row per column of a dataset, with its role and its first values. */
export function DatasetColumns({ fields, target, features, onChange }: DatasetColumnsProps): ReactNode {
  const selected = features ?? fields.filter(({ isFeature }) => isFeature).map(({ name }) => name);
  const toggle = (name: string, isUsed: boolean): void =>
    onChange({ target, columns: isUsed ? [...selected, name] : selected.filter((other) => other !== name) });
  return (
    <div className="table-preview">
      <table aria-label="Columns">
        <thead>
          <tr>
            <th scope="col">Column</th>
            <th scope="col">Target</th>
            <th scope="col">Feature</th>
            <th scope="col">Contents</th>
            <th scope="col">First values</th>
          </tr>
        </thead>
        <tbody>
          {fields.map(({ name, type, exclusion, examples }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>
                <input
                  type="radio"
                  name="import-target"
                  aria-label={`Predict ${name}`}
                  checked={name === target}
                  onChange={() => onChange({ target: name, columns: features })}
                />
              </td>
              <td>
                <input
                  type="checkbox"
                  aria-label={`Use ${name} as a feature`}
                  disabled={name === target}
                  checked={name !== target && selected.includes(name)}
                  onChange={(event) => toggle(name, event.target.checked)}
                />
              </td>
              <td>{exclusion ?? TYPE_LABELS[type]}</td>
              <td className="muted">{examples.map((cell) => cell || '–').join(', ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface EndpointColumnsProps {
  names: readonly string[];
  /** The columns that the import chose. */
  used: readonly string[];
  options: ColumnChoice;
  onChange(columns: string[]): void;
}

/** The two columns of an edge list that hold the endpoints. */
export function EndpointColumns({ names, used, options, onChange }: EndpointColumnsProps): ReactNode {
  const chosen = options.columns ?? used;
  return ['Edges from', 'to'].map((label, end) => (
    <label key={label} className="import-field">
      {label}
      <Select
        value={chosen[end]}
        options={names.map((name) => ({ value: name, label: name }))}
        onChange={(name) => onChange(chosen.with(end, name))}
      />
    </label>
  ));
}
