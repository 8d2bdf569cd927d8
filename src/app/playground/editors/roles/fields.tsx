/** The controls of a row in the table of roles. */
import { type ReactNode, useId } from 'react';
import { DraftInput } from '../../../common/controls/DraftInput.tsx';
import { Select } from '../../../common/controls/Select.tsx';
import type { Edit } from './store/editing.ts';
import type { NodeChoice } from './store/nodeChoices.ts';
import type { NodeField } from './store/nodeEdits.ts';

/** Applies an edit, and announces it as `change`. It rejects if the edit is refused. */
export type Commit = (edit: Edit, change: string) => Promise<void>;

interface ChoiceProps {
  choice: NodeChoice;
  onChoose(option: string): void;
}

type Labelled = Pick<NodeField, 'label' | 'isAssumed'>;

const nameOf = ({ label, isAssumed }: Labelled): string => (isAssumed ? `${label} (assumed)` : label);

const Caption = ({ label, isAssumed }: Labelled): ReactNode => (
  <span aria-hidden>
    {label} {isAssumed && <em>Assumed</em>}
  </span>
);

/** A choice in the row of the node `owner`. */
export function ChoiceSelect({
  owner,
  className,
  choice,
  onChoose,
}: ChoiceProps & { owner: string; className: string }): ReactNode {
  return (
    <Select
      className={`select ${className}${choice.isAssumed ? ' role-assumed' : ''}`}
      aria-label={`${owner}: ${nameOf(choice)}`}
      value={choice.options.find(({ isChosen }) => isChosen)?.label ?? ''}
      options={choice.options.map(({ label }) => ({ value: label, label }))}
      onChange={onChoose}
    />
  );
}

/** Pressing the chosen option confirms a guess, which a drop-down could not. */
export function ChoiceField({ choice, onChoose }: ChoiceProps): ReactNode {
  return (
    <div className="role-field">
      <Caption {...choice} />
      <div className="segments" role="group" aria-label={nameOf(choice)}>
        {choice.options.map(({ label, isChosen }) => (
          <button key={label} type="button" aria-pressed={isChosen} onClick={() => onChoose(label)}>
            {label}
          </button>
        ))}
      </div>
    </div>
  );
}

export function NumberField({
  field,
  onCommit,
}: {
  field: NodeField;
  onCommit(text: string): Promise<void>;
}): ReactNode {
  const unitId = useId();
  return (
    <div className="role-field">
      <Caption {...field} />
      <span>
        <DraftInput
          name={nameOf(field)}
          describedBy={unitId}
          className="input"
          text={field.text}
          onCommit={onCommit}
        />{' '}
        <span id={unitId} className="muted">
          {field.suffix}
        </span>
      </span>
    </div>
  );
}
