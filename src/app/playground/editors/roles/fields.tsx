/** The controls of a row in the table of roles. */
import { group } from 'd3';
import { type ReactNode, useId } from 'react';
import { DraftInput } from '../../../common/controls/DraftInput.tsx';
import { Select } from '../../../common/controls/Select.tsx';
import type { NodeChoice } from './store/nodeChoices.ts';
import type { NodeField } from './store/nodeEdits.ts';
import type { NodeEditor } from './useNodeEditor.ts';

interface ChoiceProps {
  choice: NodeChoice;
  onChoose(option: string): void;
}

const OPEN = 'Choose…';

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
  const chosen = choice.options.find(({ isChosen }) => isChosen);
  // A question that is still open has no option yet.
  const options = chosen ? choice.options : [{ label: OPEN }, ...choice.options];
  return (
    <Select
      className={`select ${className}${choice.isAssumed ? ' role-assumed' : ''}`}
      aria-label={`${owner}: ${nameOf(choice)}`}
      value={chosen?.label ?? OPEN}
      options={options.map(({ label }) => ({ value: label, label }))}
      onChange={onChoose}
    />
  );
}

/** Pressing the chosen option confirms a guess, which a drop-down could not. */
function ChoiceField({ choice, onChoose }: ChoiceProps): ReactNode {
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

function NumberField({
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

/** Some of a node's settings: its own numbers and choices, and then those of each arrow. */
export function Settings({
  editor,
  choices,
  fields,
}: Pick<NodeEditor, 'choices' | 'fields'> & { editor: NodeEditor }): ReactNode {
  const ofChoice = (choice: NodeChoice): ReactNode => (
    <ChoiceField key={choice.label} choice={choice} onChoose={(option) => editor.choose(choice, option)} />
  );
  const ofField = (field: NodeField): ReactNode => (
    <NumberField key={field.label} field={field} onCommit={(text) => editor.setField(field, text)} />
  );
  const fieldsByTarget = group(fields, ({ targets }) => targets?.[0]);
  const choicesByTarget = group(choices, ({ target }) => target);
  const targets = [...new Set([...choicesByTarget.keys(), ...fieldsByTarget.keys()])].filter(
    (target) => target !== undefined,
  );
  return (
    <>
      {fieldsByTarget.get(undefined)?.map(ofField)}
      {choicesByTarget.get(undefined)?.map(ofChoice)}
      {targets.map((target) => (
        <div key={target} className="role-arrow">
          {choicesByTarget.get(target)?.map(ofChoice)}
          {fieldsByTarget.get(target)?.map(ofField)}
        </div>
      ))}
    </>
  );
}
